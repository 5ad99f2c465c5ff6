package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Groups nodes into regions, such as data centres, and gives the latency between each pair of regions. Within a region
 * the network's default latency applies, unless {@code latencies} has an entry for that region.
 */
public record Regions(List<Region> regions, List<Route> latencies) {
    /** No regions, so every link has the network's default latency. */
    public static final Regions NONE = new Regions(List.of(), List.of());

    /** A named region and the nodes that are located in it. */
    public record Region(String name, List<NodeId> nodes) {
        /** Makes a defensive copy. */
        public Region {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * The latency from one region to another.
     *
     * @param bothWays whether the latency also applies in the opposite direction
     */
    public record Route(String from, String to, boolean bothWays, Latency latency) {
        private boolean connects(String start, String end) {
            return (from.equals(start) && to.equals(end)) || (bothWays && from.equals(end) && to.equals(start));
        }
    }

    /**
     * Validates the regions. Rejects a node that is in two regions, a route that names an unknown region, and a pair of
     * regions that has no latency or more than one.
     */
    public Regions {
        regions = List.copyOf(regions);
        latencies = List.copyOf(latencies);
        List<String> names = regions.stream().map(Region::name).toList();
        Set<NodeId> seen = new HashSet<>(); // never iterated: its order is undefined
        for (Region region : regions) {
            for (NodeId node : region.nodes()) {
                if (!seen.add(node)) {
                    throw new IllegalArgumentException("node " + node.number() + " is in two regions");
                }
            }
        }
        for (Route route : latencies) {
            for (String name : List.of(route.from(), route.to())) {
                if (!names.contains(name)) {
                    throw new IllegalArgumentException(
                            "network.between names the unknown region \"" + name + "\"; the regions are " + names);
                }
            }
        }
        for (String from : names) {
            for (String to : names) {
                long found = latencies.stream()
                        .filter(route -> route.connects(from, to))
                        .count();
                if (found > 1 || (found == 0 && !from.equals(to))) {
                    throw new IllegalArgumentException(
                            (found == 0 ? "there is no latency" : "there are " + found + " latencies") + " from " + from
                                    + " to " + to + "; network.between needs exactly one, like { " + from + "--" + to
                                    + ": 40ms }");
                }
            }
        }
    }

    /** Returns whether there are no regions. */
    boolean isEmpty() {
        return regions.isEmpty();
    }

    /**
     * Returns the latency from the region {@code start} to the region {@code end}. If no route is listed for them, as
     * is usual within one region, returns the default latency {@code within}.
     */
    Latency latencyBetween(String start, String end, Latency within) {
        return latencies.stream()
                .filter(route -> route.connects(start, end))
                .findFirst()
                .map(Route::latency)
                .orElse(within);
    }

    /** Returns the name of the region of a node, or an empty string if the node is in no region. */
    String findRegionOf(NodeId node) {
        return regions.stream()
                .filter(region -> region.nodes().contains(node))
                .findFirst()
                .map(Region::name)
                .orElse("");
    }

    /** Returns a copy in which each node id is replaced by the result of {@code newId}. */
    public Regions renamed(UnaryOperator<NodeId> newId) {
        return new Regions(
                regions.stream()
                        .map(region -> new Region(
                                region.name(),
                                region.nodes().stream().map(newId).toList()))
                        .toList(),
                latencies);
    }
}
