package dev.regente.labs.check;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Simulates the clients of a replicated log during one run: sends their sales (the log entries), and checks what the
 * nodes record. A node records a sale by reporting it as committed.
 */
public final class SimulatedSalesClients implements Checker {
    private static final long RETRY_NANOS = 500_000_000;

    private final List<ScheduledSale> orders;
    private final List<String> sold = new ArrayList<>();
    private RecordedSalesLedger ledger = RecordedSalesLedger.EMPTY;
    private World world;

    /**
     * A sale that a test schedules. In a {@code lab.yaml} it is written as a time ({@code 2s}), or as a time and the
     * node that receives the sale ({@code 2s to 3}).
     *
     * @param node the node to which the sale is sent, exactly once; null if the client looks for the leader itself and
     *     retries
     */
    public record ScheduledSale(long atNanos, NodeId node) {
        private static final Pattern FORM = Pattern.compile("(\\S+)(?: to (\\d{1,9}))?");

        public static ScheduledSale parse(String text) {
            Matcher parts = FORM.matcher(text);
            if (!parts.matches()) {
                throw new IllegalArgumentException(
                        "an entry of sales must be a time like \"2s\", or \"2s to 3\" to send the sale to node 3 at"
                                + " that time; not \"" + text + "\"");
            }
            return new ScheduledSale(
                    Units.parseNanos(parts.group(1)),
                    parts.group(2) == null ? null : NodeId.of(Integer.parseInt(parts.group(2))));
        }
    }

    public SimulatedSalesClients(List<String> sales) {
        this.orders = sales.stream().map(ScheduledSale::parse).toList();
    }

    /** Schedules the first request of each client. */
    public void scheduleRequests(Simulation simulation, LeaderView view) {
        world = simulation;
        for (int i = 0; i < orders.size(); i++) {
            ScheduledSale order = orders.get(i);
            Sale sale = new Sale(RecordedSalesLedger.formatSaleId(i + 1));
            Choices.Stream random = simulation.choices().stream("workload/" + sale.id());
            simulation.at(order.atNanos(), now -> {
                sold.add(sale.id());
                if (order.node() == null) {
                    sendUntilRecorded(sale, now, view, random);
                } else {
                    now.ask(order.node(), LeaderView.PART, sale);
                }
            });
        }
    }

    /**
     * Sends a sale to a leader and to a random node, and repeats this at intervals. The last attempt is the one that
     * finds that the leader has already recorded the sale. That leader thus receives a duplicate, as it would if its
     * acknowledgement to the client had been lost.
     */
    private void sendUntilRecorded(Sale sale, Simulation simulation, LeaderView view, Choices.Stream random) {
        List<NodeId> leaders = view.leaders(simulation);
        NodeId leader = leaders.isEmpty() ? null : leaders.get(random.choose(leaders.size()));
        NodeId any = simulation.nodes().get(random.choose(simulation.nodes().size()));
        if (leader != null) {
            simulation.ask(leader, LeaderView.PART, sale);
        }
        if (!any.equals(leader)) {
            simulation.ask(any, LeaderView.PART, sale);
        }
        if (leader == null
                || !ledger.order().subList(0, ledger.recordedCount(leader)).contains(sale.id())) {
            simulation.at(simulation.now() + RETRY_NANOS, later -> sendUntilRecorded(sale, later, view, random));
        }
    }

    /** Called after each simulated event. Checks the sales that the node reported as recorded. */
    @Override
    public void after(Occurrence occurrence, World now) {
        NodeId node = occurrence.node();
        if (occurrence.kind() == Occurrence.Kind.CRASHED) {
            ledger = ledger.withCrashedNode(node);
        }
        for (Notice notice : occurrence.notices()) {
            if (notice instanceof Sale.Recorded recorded && !orders.isEmpty()) {
                String violation = ledger.findViolation(node, recorded.id(), sold);
                if (violation == null
                        && ledger.recordedCount(node) == ledger.order().size()) {
                    violation = findDurabilityViolation(recorded.id());
                }
                if (violation != null) {
                    now.violation(RecordedSalesLedger.PROPERTY, node, violation);
                    return;
                }
                ledger = ledger.withRecordedSale(node, recorded.id());
            }
        }
    }

    private String findDurabilityViolation(String sale) {
        long disks = world.nodes().stream()
                .map(node -> world.disk(node).restored(LeaderView.PART).stores())
                .filter(stores -> RecordedSalesLedger.isOnDisk(sale, stores))
                .count();
        return RecordedSalesLedger.findDurabilityViolation(
                sale, disks, world.nodes().size());
    }

    /**
     * Describes a sale that is missing at the end of the run, or returns null if all running nodes have recorded all
     * sales.
     */
    public String findMissingSale() {
        for (int i = 0; i < orders.size(); i++) {
            if (orders.get(i).node() == null && !ledger.order().contains(RecordedSalesLedger.formatSaleId(i + 1))) {
                return "no node has recorded " + RecordedSalesLedger.formatSaleId(i + 1) + " by the end of the run";
            }
        }
        for (NodeId node : world.nodes()) {
            if (world.isUp(node) && ledger.recordedCount(node) < ledger.order().size()) {
                return ledger.order().get(ledger.recordedCount(node)) + " was recorded, but node " + node.number()
                        + " does not have it at the end of the run";
            }
        }
        return null;
    }
}
