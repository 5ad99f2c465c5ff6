package dev.regente.sim.files;

import dev.regente.sim.core.Topology;
import dev.regente.sim.scenario.DataFiles;
import dev.regente.sim.scenario.ScenarioException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the data files that a scenario refers to, such as measured latencies or a list of links. A file is looked up in
 * the scenario's folder first, and then in the working directory. Each file is read only once, so that all runs of the
 * scenario use the same data. Thread-safe.
 */
public final class ScenarioDataFolder implements DataFiles {
    private static final int MAX_BYTES = 25_000_000;

    /** This many times still fit into a scenario, which holds them when it is recorded. */
    private static final int MAX_LINES = 250_000;

    private static final int LONGEST_LINE = 10_000;

    private final Path folder;
    private final Map<String, String> texts = new ConcurrentHashMap<>();
    private final Map<List<String>, List<Long>> times = new ConcurrentHashMap<>();
    private final Map<String, List<Topology.Link>> links = new ConcurrentHashMap<>();
    private final Map<String, String> notes = new ConcurrentHashMap<>();

    ScenarioDataFolder(Path folder) {
        this.folder = folder;
    }

    /** Returns the latencies in a file, in nanoseconds. */
    @Override
    public List<Long> times(String file, String column, String unit) {
        return times.computeIfAbsent(List.of(file, "" + column, "" + unit), key -> {
            LatencyFileParser reader = new LatencyFileParser(file, column, unit);
            List<Long> nanos = reader.parse(readCached(file));
            notes.put(key.toString(), file + ": " + reader.summarize(nanos));
            return nanos;
        });
    }

    @Override
    public List<Topology.Link> links(String file) {
        return links.computeIfAbsent(file, name -> {
            LinkListParser reader = new LinkListParser(name);
            List<Topology.Link> read = reader.parse(readCached(name));
            notes.put(name, name + ": " + reader.summarize(read));
            return read;
        });
    }

    /** Returns a summary of what was read from each file, so that the user can notice a wrong unit or column. */
    public List<String> notes() {
        return notes.values().stream().sorted().toList();
    }

    /** Returns the text of each file that was read, by its name. */
    public SortedMap<String, String> texts() {
        return new TreeMap<>(texts);
    }

    private String readCached(String name) {
        return texts.computeIfAbsent(name, this::load);
    }

    private String load(String name) {
        try {
            Path beside = folder.resolve(name);
            Path file = Files.exists(beside) ? beside : Path.of(name);
            if (!Files.isRegularFile(file)) {
                throw new ScenarioException("there is no file \"" + name + "\" in " + folder.toAbsolutePath()
                        + " or in the working directory");
            }
            try (InputStream in = Files.newInputStream(file)) {
                byte[] bytes = in.readNBytes(MAX_BYTES + 1);
                if (bytes.length > MAX_BYTES) {
                    throw new ScenarioException(name + " has more than " + MAX_BYTES / 1_000_000
                            + " MB; keep every tenth line, or only the column that you need");
                }
                return checkSize(name, UnicodeText.decode("it", bytes));
            }
        } catch (InvalidPathException e) {
            throw new ScenarioException("\"" + name + "\" is not a valid file name");
        } catch (IOException e) {
            throw new ScenarioException(name + " cannot be read: " + e.getMessage());
        }
    }

    /**
     * Returns the text unchanged, or rejects it if it has so many or such long lines that parsing would need too much
     * memory.
     */
    static String checkSize(String name, String text) {
        int number = 0;
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            if (++number > MAX_LINES) {
                throw new ScenarioException(name + " has more than " + MAX_LINES + " lines; keep every tenth line");
            }
            if (lines.next().length() > LONGEST_LINE) {
                throw ScenarioException.at(
                        name,
                        number,
                        0,
                        "this line has more than " + LONGEST_LINE + " characters; write one latency or link on"
                                + " each line");
            }
        }
        return text;
    }
}
