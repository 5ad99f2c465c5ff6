package dev.regente.sim.scenario;

import dev.regente.sim.core.Topology;
import java.util.List;

/**
 * Reads the data files that a scenario refers to, such as measured latencies. Their content is copied into the
 * scenario.
 */
public interface DataFiles {

    /**
     * Reads measured durations from a file, and returns them in nanoseconds.
     *
     * @param column the name or number of the column; null if the file has only one column
     * @param unit the unit of the numbers; null if the file states the unit
     * @throws ScenarioException if the file has no valid entries; the message names the file and the line
     */
    List<Long> times(String file, String column, String unit);

    /**
     * Reads a network topology from a file, as a list of the links between nodes.
     *
     * @throws ScenarioException if the file has no valid entries; the message names the file and the line
     */
    List<Topology.Link> links(String file);
}
