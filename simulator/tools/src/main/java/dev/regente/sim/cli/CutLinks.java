package dev.regente.sim.cli;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.NodeLabels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The links that are cut at one moment of a run. Nodes have the numbers that the user sees. */
final class CutLinks {
    static final CutLinks NONE = new CutLinks();

    private static final int MAX_LISTED = 8;

    /** One direction of a link. */
    private record Link(int from, int to) {
        Link reversed() {
            return new Link(to, from);
        }
    }

    private final Set<Link> all = new LinkedHashSet<>();
    private final Set<Link> cut = new LinkedHashSet<>();
    /** The sides of the partition; empty unless the cuts are exactly those of a partition. */
    private List<List<Integer>> sides = List.of();

    private CutLinks() {}

    CutLinks(World world, NodeLabels labels) {
        List<NodeId> nodes = world.nodes().stream()
                .sorted(Comparator.comparingInt(labels::labelOf))
                .toList();
        for (NodeId from : nodes) {
            for (NodeId to : nodes) {
                if (!from.equals(to) && (!(world instanceof Simulation run) || run.hasLink(from, to))) {
                    Link link = new Link(labels.labelOf(from), labels.labelOf(to));
                    all.add(link);
                    if (!world.passes(from, to)) {
                        cut.add(link);
                    }
                }
            }
        }
        // A node that is down joins no sides. At time 0, the nodes may not have started yet.
        findSides(nodes.stream()
                .filter(node -> world.isUp(node)
                        || world.now() == 0
                        || cut.stream().anyMatch(link -> link.from() == labels.labelOf(node)))
                .map(labels::labelOf)
                .toList());
    }

    private void findSides(List<Integer> nodes) {
        List<List<Integer>> groups =
                groupConnected(nodes, (one, other) -> passes(new Link(one, other)) || passes(new Link(other, one)));
        Predicate<Link> isBetweenGroups = link -> cut.contains(link.reversed())
                && groups.stream().noneMatch(group -> group.contains(link.from()) && group.contains(link.to()));
        if (!cut.isEmpty() && cut.stream().allMatch(isBetweenGroups)) {
            sides = groups.stream()
                    .map(group -> group.stream().sorted().toList())
                    .toList();
        }
    }

    private boolean passes(Link link) {
        return all.contains(link) && !cut.contains(link);
    }

    /** Groups the nodes that are connected, directly or through other nodes. */
    static <N> List<List<N>> groupConnected(List<N> nodes, BiPredicate<N, N> areConnected) {
        List<N> rest = new ArrayList<>(nodes);
        List<List<N>> groups = new ArrayList<>();
        while (!rest.isEmpty()) {
            List<N> group = new ArrayList<>(List.of(rest.remove(0)));
            for (int i = 0; i < group.size(); i++) {
                N member = group.get(i);
                List<N> neighbours = rest.stream()
                        .filter(other -> areConnected.test(member, other))
                        .toList();
                group.addAll(neighbours);
                rest.removeAll(neighbours);
            }
            groups.add(group);
        }
        return groups;
    }

    /**
     * Returns the lines that say what has changed since {@code before}; none if the same links are cut.
     *
     * @param cause is appended to the lines about new cuts
     */
    List<String> describeChange(CutLinks before, String cause) {
        Set<Link> added = select(cut, link -> !before.cut.contains(link));
        Set<Link> repaired = select(before.cut, link -> !cut.contains(link));
        if (!added.isEmpty() && !sides.isEmpty()) {
            return List.of("the network splits: " + sides + cause);
        } else if (cut.isEmpty() && !before.sides.isEmpty()) {
            return List.of("the partition heals");
        }
        List<String> lines = new ArrayList<>(describe("links are repaired", repaired, ""));
        lines.addAll(describe("links are cut", added, cause));
        return lines;
    }

    private List<String> describe(String change, Set<Link> links, String cause) {
        Set<Link> bothWays = select(links, link -> links.contains(link.reversed()));
        Set<Link> oneWay = select(links, link -> !bothWays.contains(link));
        List<String> lines = new ArrayList<>();
        if (!bothWays.isEmpty()) {
            lines.add(change + ": " + formatLinks(bothWays, "--") + cause);
        }
        if (!oneWay.isEmpty()) {
            lines.add(change + " in one direction: " + formatLinks(oneWay, "->") + cause);
        }
        return lines;
    }

    /** Writes links as a scenario does: {@code 1--2}, or {@code 5->any} for all that leave one node. */
    private String formatLinks(Set<Link> links, String arrow) {
        Set<Link> rest = new LinkedHashSet<>(links);
        List<String> names = new ArrayList<>();
        for (int node : all.stream().map(Link::from).distinct().toList()) {
            Set<Link> leaving = select(all, link -> link.from() == node);
            Set<Link> arriving = select(all, link -> link.to() == node);
            if (leaving.size() > 1 && (links.containsAll(leaving) || links.containsAll(arriving))) {
                names.add(links.containsAll(leaving) ? node + arrow + "any" : "any" + arrow + node);
                rest.removeAll(links.containsAll(leaving) ? leaving : Set.of());
                rest.removeAll(links.containsAll(arriving) ? arriving : Set.of());
            }
        }
        rest.stream()
                .filter(link -> link.from() < link.to() || !links.contains(link.reversed()))
                .forEach(link -> names.add(link.from() + arrow + link.to()));
        return names.size() > MAX_LISTED
                ? String.join(", ", names.subList(0, MAX_LISTED)) + ", ..."
                : String.join(", ", names);
    }

    private static Set<Link> select(Set<Link> links, Predicate<Link> test) {
        return new LinkedHashSet<>(links.stream().filter(test).toList());
    }
}
