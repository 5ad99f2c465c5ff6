package dev.regente.sim.sales;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.replica.ReplicaNotice;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.sales.history.Outcome;
import dev.regente.sim.sales.history.SaleCall;
import dev.regente.sim.sales.history.SaleCall.Answer;
import dev.regente.sim.sales.history.SaleCall.Request;
import dev.regente.sim.sales.history.SalesHistory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Simulates clients of the sales service, and checks at the end of the run that the history of their requests and
 * answers is linearizable. The clients record, void and read a few shared sales, so that their requests conflict. They
 * also read the total of all sales. Each client has one request in flight. Messages are delayed, and responses may be
 * lost; a client that does not know an outcome usually retries with the same sale id. After the faults have ended, an
 * extra client, the auditor, reads every sale again.
 */
final class ServiceClients implements Checker {
    private static final long MICRO = 1_000;
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final int CLIENTS = 4;
    private static final long TIMEOUT = SECOND;
    /**
     * How long before the end of the run the auditor starts to read. The nodes must have agreed on a leader by then.
     */
    private static final long AUDIT_BEFORE_END =
            SalesNodesSimulation.FAULT_FREE_NANOS - SalesNodesSimulation.AGREED_NANOS;

    private final long untilNanos;
    private final Predicate<NodeId> readsLocally;
    private final SalesHistory history = new SalesHistory();
    private final Map<Long, Attempt> waiting = new TreeMap<>();
    private final Set<String> known = new TreeSet<>();
    private Simulation sim;
    private Choices.Stream draw;
    private long requests;
    private int answers;
    private SalesHistory.Judgement judgement;
    private boolean audited;

    /** A client with one request at a time. */
    private static final class Client {
        final String name;
        final Deque<Operation> planned = new ArrayDeque<>();

        Client(String name) {
            this.name = name;
        }
    }

    /** A request that a client wants to make. */
    private record Operation(Request request, String sale, long cents) {
        boolean isRead() {
            return request == Request.LOOK || request == Request.TOTAL;
        }
    }

    /** A request without an answer yet. */
    private record Attempt(Client client, Operation operation, long startNanos) {}

    /** Creates the clients. Nodes that match {@code readsLocally} answer reads from their own state. */
    ServiceClients(long untilNanos, Predicate<NodeId> readsLocally) {
        this.untilNanos = untilNanos;
        this.readsLocally = readsLocally;
    }

    SalesHistory history() {
        return history;
    }

    /** Returns the result of the linearizability check, or null if the run has not ended yet. */
    SalesHistory.Judgement linearizabilityResult() {
        return judgement;
    }

    int answerCount() {
        return answers;
    }

    void scheduleClients(Simulation simulation) {
        sim = simulation;
        draw = simulation.choices().stream("workload/clients");
        for (int i = 1; i <= CLIENTS; i++) {
            Client client = new Client("client " + i);
            sim.at(draw.between(0, 100) * MILLI, s -> sendNextRequest(client));
        }
        sim.at(untilNanos - AUDIT_BEFORE_END, s -> startAudit());
    }

    /**
     * Returns the id of the sale that the request with the number {@code request} reads, or an empty string if the
     * request reads the total.
     */
    String findSaleReadBy(long request) {
        Attempt attempt = waiting.get(request);
        return attempt == null ? "" : attempt.operation().sale();
    }

    // ---- choosing requests

    private void sendNextRequest(Client client) {
        if (client.planned.isEmpty() && sim.now() >= untilNanos - SalesNodesSimulation.FAULT_FREE_NANOS) {
            return;
        }
        sendAttempt(client, client.planned.isEmpty() ? pickRandomOperation() : client.planned.poll());
    }

    private Operation pickRandomOperation() {
        // In each second all clients use the same three sales, and in the next second they move on to three others.
        String sale = "sale-" + sim.now() / SECOND + "-" + draw.choose(3);
        long cents = 1L + (sale.hashCode() & 0xffff) + (draw.choose(8) == 7 ? 1 : 0);
        return switch (draw.choose(10)) {
            case 0, 1, 2, 3 -> new Operation(Request.RECORD, sale, cents);
            case 4 -> new Operation(Request.VOID, sale, 0);
            case 5, 6, 7 -> new Operation(Request.LOOK, sale, 0);
            default -> new Operation(Request.TOTAL, "", 0);
        };
    }

    private void startAudit() {
        Client auditor = new Client("auditor");
        known.forEach(sale -> auditor.planned.add(new Operation(Request.LOOK, sale, 0)));
        auditor.planned.add(new Operation(Request.TOTAL, "", 0));
        sendNextRequest(auditor);
    }

    // ---- sending requests

    private void sendAttempt(Client client, Operation operation) {
        long request = ++requests;
        waiting.put(request, new Attempt(client, operation, sim.now()));
        if (operation.request() == Request.RECORD) {
            known.add(operation.sale());
        }
        NodeId node = SalesClusterSimulation.chooseNodeForRequest(sim, draw);
        sim.at(sim.now() + pickRandomLatency(), s -> onRequestArrived(request, operation, node));
        sim.at(sim.now() + TIMEOUT, s -> onUnknownOutcome(request));
    }

    private long pickRandomLatency() {
        return draw.between(100, 3_000) * MICRO;
    }

    private void onRequestArrived(long request, Operation operation, NodeId node) {
        boolean taken = (operation.isRead() && readsLocally.test(node))
                ? sim.ask(
                        node,
                        SimulatedSalesApplication.PART,
                        new SimulatedSalesApplication.Look(request, operation.sale()))
                : sim.ask(node, SalesClusterSimulation.REPLICA, toReplicaRequest(request, operation));
        if (!taken) {
            sim.at(sim.now() + pickRandomLatency(), s -> onRequestHadNoEffect(request));
        }
    }

    private static Ask toReplicaRequest(long request, Operation operation) {
        if (operation.isRead()) {
            return new ReplicaRequest.ConfirmRead(request);
        }
        Command command = operation.request() == Request.RECORD
                ? SimulatedSales.createRecordCommand(operation.sale(), operation.cents())
                : SimulatedSales.createVoidCommand(operation.sale());
        return new ReplicaRequest.Propose(request, CommandCodec.encode(command));
    }

    // ---- answers

    @Override
    public void after(Occurrence occurrence, World world) {
        for (Notice notice : occurrence.notices()) {
            if (notice instanceof SimulatedSalesApplication.Decided decided) {
                deliverOrDropResponse(() -> onAnswer(decided.request(), decided.decision()));
            } else if (notice instanceof SimulatedSalesApplication.Shown shown) {
                deliverOrDropResponse(() -> onAnswer(shown.request(), shown.view()));
            } else if (notice instanceof ReplicaNotice.RequestRefused refused) {
                deliverOrDropResponse(
                        refused.surelyNotDone()
                                ? () -> onRequestHadNoEffect(refused.request())
                                : () -> onUnknownOutcome(refused.request()));
            }
        }
    }

    /**
     * Delivers a response later, or loses it. No response is lost after the faults have ended, so that the auditor can
     * finish.
     */
    private void deliverOrDropResponse(Runnable answer) {
        if (sim.now() >= untilNanos - SalesNodesSimulation.FAULT_FREE_NANOS || draw.choose(16) != 15) {
            sim.at(sim.now() + pickRandomLatency(), s -> answer.run());
        }
    }

    private void onAnswer(long request, Decision decision) {
        Attempt attempt = waiting.remove(request);
        if (attempt == null) {
            // The response came too late, and the client no longer waits for it.
            return;
        }
        if (decision instanceof Decision.SaleRecorded recorded) {
            addToHistory(attempt, recorded.repeat() ? Answer.REPEAT : Answer.DONE);
        } else if (decision instanceof Decision.SaleVoided voided) {
            addToHistory(attempt, voided.repeat() ? Answer.REPEAT : Answer.DONE);
        } else if (decision instanceof Decision.Declined declined) {
            addToHistory(
                    attempt,
                    switch (declined.reason()) {
                        case OTHER_CONTENT -> Answer.OTHER_CONTENT;
                        case UNKNOWN_SALE -> Answer.ABSENT;
                        default ->
                            throw new IllegalStateException(
                                    "The request " + attempt + " was declined for an unexpected reason: " + declined);
                    });
        }
        scheduleNextRequest(attempt.client());
    }

    private void onAnswer(long request, SimulatedSales.View view) {
        Attempt attempt = waiting.remove(request);
        if (attempt == null) {
            return;
        }
        Operation operation = attempt.operation();
        answers++;
        if (operation.request() == Request.TOTAL) {
            history.add(SaleCall.ofTotal(
                    attempt.client().name, view.count(), view.cents(), attempt.startNanos(), sim.now()));
        } else {
            Optional<Answer> there = view.sale().map(sale -> sale.voided().isPresent() ? Answer.VOIDED : Answer.STANDS);
            long cents = view.sale().map(sale -> sale.amount().value()).orElse(SaleCall.UNKNOWN_AMOUNT);
            history.add(SaleCall.ofRead(
                    attempt.client().name,
                    operation.sale(),
                    there.orElse(Answer.ABSENT),
                    cents,
                    attempt.startNanos(),
                    sim.now()));
        }
        scheduleNextRequest(attempt.client());
    }

    private void addToHistory(Attempt attempt, Answer answer) {
        Operation operation = attempt.operation();
        String client = attempt.client().name;
        answers += answer == Answer.NONE ? 0 : 1;
        history.add(
                operation.request() == Request.RECORD
                        ? SaleCall.ofRecord(
                                client, operation.sale(), operation.cents(), answer, attempt.startNanos(), sim.now())
                        : SaleCall.ofVoid(client, operation.sale(), answer, attempt.startNanos(), sim.now()));
    }

    /** Repeats a request that certainly had no effect; the history does not contain the failed attempt. */
    private void onRequestHadNoEffect(long request) {
        Attempt attempt = waiting.remove(request);
        if (attempt != null) {
            retry(attempt);
        }
    }

    /** Handles an unknown outcome: most clients repeat the request with the same id, some give up. */
    private void onUnknownOutcome(long request) {
        Attempt attempt = waiting.remove(request);
        if (attempt == null) {
            return;
        }
        if (!attempt.operation().isRead()) {
            addToHistory(attempt, Answer.NONE);
        }
        if (draw.choose(8) == 7 && attempt.client().planned.isEmpty()) {
            scheduleNextRequest(attempt.client());
        } else {
            retry(attempt);
        }
    }

    private void retry(Attempt attempt) {
        sim.at(sim.now() + draw.between(5, 50) * MILLI, s -> sendAttempt(attempt.client(), attempt.operation()));
    }

    private void scheduleNextRequest(Client client) {
        if (client.name.equals("auditor") && client.planned.isEmpty()) {
            audited = true;
        } else {
            sim.at(
                    sim.now() + draw.between(1, client.planned.isEmpty() ? 150 : 5) * MILLI,
                    s -> sendNextRequest(client));
        }
    }

    // ---- the check of the history

    @Override
    public void atEnd(World world) {
        judgement = history.checkLinearizability();
        if (judgement.outcome() == Outcome.VIOLATED) {
            world.violation("Linearizable", null, String.join("\n", judgement.faults()));
        } else if (!audited) {
            world.violation(
                    "Audited",
                    null,
                    "after the faults ended, a client tried to read every sale again, but did not get all answers"
                            + " within " + AUDIT_BEFORE_END / SECOND + " s");
        }
    }
}
