package dev.regente.sim.cli;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Observes a run and summarizes it in a few lines, which show leader changes and the failures of nodes and links. If
 * the run ends without a leader, the summary also explains why.
 */
final class RunTimeline implements Checker {
    private static final int MAX_LINES = 14;
    /** The number of nodes up to which network partitions are shown. With more nodes, the lines would be unreadable. */
    private static final int MAX_NODES = 30;

    private record Line(long atNanos, String text) {}

    private final boolean majority;
    private final NodeLabels labels;
    private final List<Line> lines = new ArrayList<>();
    private final Set<NodeId> leaders = new TreeSet<>();
    // When each node's lease expires, measured on that node's own clock.
    private final Map<NodeId, Long> leases = new TreeMap<>();
    private List<List<NodeId>> groups;
    private int voters;
    private int omitted;

    RunTimeline(Scenario scenario) {
        labels = NodeLabels.of(scenario);
        String algorithm = scenario.cluster().algorithm();
        majority = algorithm.equals("raft-like")
                || algorithm.equals("view-change")
                || (Set.of("bully", "ring", "random").contains(algorithm)
                        && !scenario.cluster().safety().equals("classic"));
    }

    @Override
    public void after(Occurrence o, World world) {
        switch (o.kind()) {
            case CRASHED -> {
                leaders.remove(o.node());
                leases.remove(o.node());
                addLine(o, formatNode(o.node()) + " crashes");
                updatePartitions(o, world);
            }
            case STARTED -> {
                if (o.atNanos() > 0) {
                    addLine(o, formatNode(o.node()) + " starts again");
                }
                updatePartitions(o, world);
            }
            case PAUSED -> addLine(o, formatNode(o.node()) + " is paused");
            case RESUMED -> {
                String leading = isActiveLeader(o.node(), world) ? " and leads" + describeOtherLeaders(o, world) : "";
                addLine(o, formatNode(o.node()) + " resumes" + leading);
            }
            case NETWORK -> updatePartitions(o, world);
            case DISK -> {
                if (o.detail().startsWith("disk returns")) {
                    addLine(o, formatNode(o.node()) + ": " + o.detail());
                }
            }
            default -> {}
        }
        List<Notice> notices = o.notices();
        for (int i = 0; i < notices.size(); i++) {
            onNotice(o, notices.get(i), world);
        }
    }

    /** A paused node neither reports that its lease has expired, nor helps to form a majority. */
    @Override
    public void atEnd(World world) {
        leaders.removeIf(node -> hasLeaseExpired(node, world));
        if (groups != null) {
            groups.forEach(group -> group.removeIf(world::isPaused));
        }
    }

    private void onNotice(Occurrence o, Notice notice, World world) {
        if (notice instanceof ElectionNotice.LeadUntil until) {
            leases.put(o.node(), until.untilNanos());
        } else if (notice instanceof ElectionNotice.Elected && leaders.add(o.node())) {
            addLine(o, formatNode(o.node()) + " leads" + describeOtherLeaders(o, world));
        } else if (notice instanceof ElectionNotice.Revoked && leaders.remove(o.node())) {
            leases.remove(o.node());
            addLine(o, formatNode(o.node()) + " steps down");
        }
    }

    /** Returns true if the node is a leader and can act as one: it is not paused, and its lease has not expired. */
    private boolean isActiveLeader(NodeId node, World world) {
        return leaders.contains(node) && !world.isPaused(node) && !hasLeaseExpired(node, world);
    }

    private boolean hasLeaseExpired(NodeId node, World world) {
        Long until = leases.get(node);
        return until != null && until < world.localNanos(node, world.now());
    }

    private String describeOtherLeaders(Occurrence o, World world) {
        List<String> others = leaders.stream()
                .filter(each -> !each.equals(o.node()) && isActiveLeader(each, world))
                .map(this::formatNode)
                .toList();
        return others.isEmpty() ? "" : ", at the same time as " + String.join(" and ", others);
    }

    private String formatNode(NodeId node) {
        return "node " + labels.labelOf(node);
    }

    private void addLine(Occurrence o, String text) {
        if (lines.size() == MAX_LINES) {
            omitted++;
        } else {
            lines.add(new Line(o.atNanos(), text));
        }
    }

    /** Finds the groups of connected running nodes, and adds a line if the network splits or heals. */
    private void updatePartitions(Occurrence o, World world) {
        if (world.nodes().size() > MAX_NODES) {
            return;
        }
        List<NodeId> rest =
                new ArrayList<>(world.nodes().stream().filter(world::isUp).toList());
        voters = world.nodes().size();
        List<List<NodeId>> now = new ArrayList<>();
        while (!rest.isEmpty()) {
            List<NodeId> group = new ArrayList<>(List.of(rest.remove(0)));
            for (int i = 0; i < group.size(); i++) {
                NodeId member = group.get(i);
                List<NodeId> neighbours = rest.stream()
                        .filter(other -> world.passes(member, other) && world.passes(other, member))
                        .toList();
                group.addAll(neighbours);
                rest.removeAll(neighbours);
            }
            now.add(group);
        }
        boolean split = now.size() > 1;
        if (groups != null && split != groups.size() > 1) {
            addLine(
                    o,
                    split
                            ? "the network splits: "
                                    + now.stream().map(this::toNodeNumbers).toList()
                            : "the partition heals");
        }
        groups = now;
    }

    private List<Integer> toNodeNumbers(List<NodeId> nodes) {
        return nodes.stream().map(labels::labelOf).sorted().toList();
    }

    void print(RunPrinter printer) {
        PrintWriter out = printer.out();
        for (Line line : lines) {
            out.printf("%9s s  %s%n", printer.formatSeconds(line.atNanos()), printer.translate(line.text()));
        }
        if (omitted > 0) {
            out.println("             " + printer.translate("and so on: " + omitted + " more"));
        }
        if (leaders.isEmpty()) {
            out.println("   " + printer.translate("at the end  nobody leads" + describeMissingMajority()));
        }
    }

    /** Replays a recorded run and explains why it ends without a leader. Returns empty if it ends with a leader. */
    static Optional<String> explainMissingLeader(RunFile recorded) {
        RunTimeline timeline = new RunTimeline(recorded.scenario());
        Replay.replayAndCompare(new ScenarioRun(recorded.scenario()), recorded, List.of(timeline));
        return timeline.leaders.isEmpty()
                ? Optional.of("nobody leads at the end" + timeline.describeMissingMajority())
                : Optional.empty();
    }

    /**
     * Explains why no majority can be formed. Returns an empty string if a majority is connected or the algorithm does
     * not need a majority.
     */
    private String describeMissingMajority() {
        if (!majority || groups == null) {
            return "";
        }
        int needed = voters / 2 + 1;
        int running = groups.stream().mapToInt(List::size).sum();
        int largest = groups.stream().mapToInt(List::size).max().orElse(0);
        if (largest >= needed) {
            return "";
        }
        if (running == 0) {
            return ": no node is running";
        }
        String need = ": " + needed + " of " + voters + " nodes are needed, ";
        if (running < needed) {
            return need + "but only " + running + (running == 1 ? " is" : " are") + " running";
        }
        return need + running + " are running, and "
                + (largest == 1 ? "none can reach another" : "at most " + largest + " of them can reach each other");
    }
}
