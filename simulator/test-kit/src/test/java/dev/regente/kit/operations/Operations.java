package dev.regente.kit.operations;

import dev.regente.election.Eligibility;
import dev.regente.support.FaultyDataSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Performs one {@link Step}: something that an application, an operator or the network does. Each method returns false if
 * its step does not apply now, or would leave the documented assumptions.
 */
final class Operations {
    private final Cluster cluster;
    private final Settings settings;
    private final Judge judge;
    private final Dice dice;
    private final String election;
    /** The machine that the step concerns, which is often the leader. */
    private final Machine machine;

    private final Machine other;

    Operations(Cluster cluster, Dice dice) {
        this.cluster = cluster;
        this.settings = cluster.settings;
        this.judge = cluster.judge;
        this.dice = dice;
        this.election = dice.oneOf(cluster.names);
        this.other = dice.oneOf(cluster.members);
        Machine any = dice.oneOf(cluster.members);
        this.machine = dice.oneIn(3) ? cluster.findLeader(election).orElse(any) : any;
    }

    boolean perform(Step.Kind kind) throws Exception {
        MemberOperations members = new MemberOperations(cluster, dice, machine);
        return switch (kind) {
            case START -> start();
            case STOP -> takeDown(machine::stop);
            case CLOSE -> takeDown(machine::close);
            case CRASH -> takeDown(this::crash);
            case RESTART -> takeDown(this::restart);
            case RACE -> takeDown(this::race);
            case RESTART_ALL -> always(this::restartAll);
            case CHANGE_TIMES -> always(this::changeTimes);
            case STEP_DOWN -> callOnLeader(leader -> leader.stepDown(dice.below(2_400)));
            case HAND_OFF -> callOnLeader(Application::handOff);
            case TRANSFER -> callOnLeader(leader -> leader.handOff(other));
            case GIVE_UP_IN_CALLBACK -> always(() -> cluster.callInNextOnElected.set(this::giveUp));
            case INELIGIBLE -> always(this::makeIneligible);
            case PAUSE -> always(this::pauseLeader);
            case BREAK_LINK -> always(this::breakLink);
            case ISOLATE -> always(() -> breakLinks(Relays.ANY, true));
            case BREAK_DATABASE -> always(this::breakDatabase);
            case CHANGE_CREDENTIALS -> always(() -> cluster.credentials.change(dice));
            case LIST -> always(members::list);
            case ADD -> members.add();
            case PROMOTE -> members.promote();
            case REMOVE -> members.remove();
            case MOVE -> members.move();
            case EDIT -> members.editPeers();
            case LOSE_DISK -> members.loseDisk();
            case BACK_UP -> members.backUp();
            case RESTORE -> members.restore();
            case OPEN_NAME -> machine.isUp && always(() -> cluster.names.forEach(machine::open));
            case CLOSE_NAME -> machine.applications.containsKey(election) && takeDown(this::closeName);
            case NEW_NAME -> cluster.names.size() < 4 && always(this::addName);
            case FAILOVER -> failOver();
            case SETTLE -> always(() -> cluster.settle(dice));
        };
    }

    private static boolean always(Judge.Action action) throws Exception {
        action.run();
        return true;
    }

    // --- starts and stops

    private boolean start() throws Exception {
        List<Machine> down = cluster.members.stream().filter(each -> !each.isUp).toList();
        return !down.isEmpty() && always(dice.oneOf(down)::start);
    }

    /** Volatile nodes go down one at a time, and never all voters. */
    private boolean takeDown(Judge.Action action) throws Exception {
        if (!machine.isUp || (settings.isVolatile() && cluster.countVoters() < 2)) {
            return false;
        } else if (settings.isVolatile()) {
            cluster.settle(dice);
        }
        return always(action);
    }

    /** Nothing that the node says while it closes gets out. */
    private void crash() throws Exception {
        Relays.Kind kind = dice.oneIn(2) ? Relays.Kind.REFUSE : Relays.Kind.FORGET;
        cluster.relays.add(Relays.Fault.once(kind, machine));
        machine.database.setDown(true);
        machine.close();
        if (dice.oneIn(2)) {
            machine.start();
        }
    }

    private void restart() throws Exception {
        stopOrClose(machine);
        // An election that was only stopped accepts requests from other threads while it starts.
        Application stopped = machine.applications.get("");
        AtomicBoolean isStarting = new AtomicBoolean(stopped != null && dice.oneIn(2));
        CompletableFuture<Void> requests = judge.inBackground(() -> {
            while (isStarting.get()) {
                stopped.election.stepDown(Duration.ZERO);
                LockSupport.parkNanos(50_000);
            }
        });
        try {
            machine.start();
        } finally {
            isStarting.set(false);
        }
        judge.awaitEnd("a request during start()", requests);
    }

    private void stopOrClose(Machine target) throws Exception {
        if (dice.oneIn(2)) {
            target.stop();
        } else {
            target.close();
        }
    }

    /** Several threads give up the leadership, stop and close at the same time. */
    private void race() throws Exception {
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (Application each : machine.applications.values()) {
            Runnable end = settings.has("named") || dice.oneIn(3) ? each.election::close : each.election::stop;
            int delay = dice.below(7);
            calls.add(judge.inBackground(() -> giveUp(each)));
            calls.add(judge.inBackground(() -> {
                Time.sleep(delay);
                end.run();
            }));
        }
        Time.sleep(dice.below(5));
        machine.close();
        calls.forEach(call -> judge.awaitEnd("a call beside close()", call));
    }

    private void restartAll() throws Exception {
        List<CompletableFuture<Void>> calls = cluster.members.stream()
                .map(each -> judge.inBackground(() -> stopOrClose(each)))
                .toList();
        calls.forEach(call -> judge.awaitEnd("stop() or close()", call));
        int spreadMillis = 1 + dice.below(1_200);
        for (Machine each : dice.shuffle(cluster.members)) {
            each.start();
            Time.sleep(dice.below(spreadMillis));
        }
    }

    private void changeTimes() throws Exception {
        cluster.leaseMillis = 1000 + 500 * dice.below(4);
        cluster.timeoutMillis = 1000 + 500 * dice.below(3);
        judge.note("lease " + cluster.leaseMillis + ", timeout " + cluster.timeoutMillis);
        new MemberOperations(cluster, dice, machine).restartOneByOne(dice.oneIn(2));
    }

    /** Shows that the nodes that call themselves ready do vote. */
    private boolean failOver() throws Exception {
        if (cluster.countVoters() < (settings.usesDatabase() ? 2 : 3)) {
            return false;
        }
        cluster.settle(dice);
        Machine leader =
                cluster.findLeader(election).filter(cluster::canLeadWithout).orElse(null);
        if (leader == null) {
            return false;
        } else if (dice.oneIn(2)) {
            cluster.relays.add(Relays.Fault.once(Relays.Kind.FORGET, leader));
            leader.database.setDown(true);
        }
        leader.close();
        judge.await(
                "a majority elects a successor",
                () -> cluster.names.stream()
                        .filter(name -> cluster.findLeader(name).isEmpty())
                        .map(name -> "nobody leads '" + name + "' after " + leader)
                        .findFirst());
        return true;
    }

    // --- the application

    private boolean callOnLeader(Consumer<Application> call) {
        Optional<Application> leader = Optional.ofNullable(
                cluster.findLeader(election).orElse(machine).applications.get(election));
        leader.ifPresent(call);
        return leader.isPresent();
    }

    private void giveUp(Application application) {
        if (dice.oneIn(2)) {
            application.handOff();
        } else {
            application.stepDown(dice.below(1_200));
        }
    }

    private void makeIneligible() {
        int millis = dice.below(3_600);
        judge.note(machine + " is ineligible for " + millis + " ms");
        machine.setEligibility(dice.oneIn(2) ? Eligibility.mustNotLead("drawn") : Eligibility.notEligible("drawn"));
        judge.later(millis, () -> machine.setEligibility(Eligibility.eligible()));
    }

    private void pauseLeader() {
        Machine leader = cluster.findLeader(election).orElse(machine);
        int millis = dice.below(2_700);
        judge.note(leader + " pauses for " + millis + " ms");
        leader.nextPauseMillis.set(millis);
    }

    private void closeName() {
        machine.close(election);
        if (dice.oneIn(2)) {
            machine.open(election);
        }
    }

    private void addName() {
        cluster.names.add("name" + cluster.names.size());
        int spreadMillis = 1 + dice.below(1_800);
        for (Machine each : dice.shuffle(cluster.members)) {
            if (each.isUp) {
                cluster.names.forEach(each::open);
                Time.sleep(dice.below(spreadMillis));
            }
        }
    }

    // --- the network and the database

    void breakLink() {
        breakLinks(other.equals(machine) ? Relays.ANY : other.id, !dice.oneIn(4));
    }

    private void breakLinks(int to, boolean bothWays) {
        Relays.Kind kind = dice.oneOf(List.of(Relays.Kind.values()));
        int millis = dice.oneIn(6) ? 0 : 500 + dice.below(7_500);
        cluster.relays.add(new Relays.Fault(kind, machine.id, to, bothWays, dice.below(240), Time.now() + millis));
    }

    private void breakDatabase() {
        List<Machine> hit = dice.oneIn(4) ? List.copyOf(cluster.members) : List.of(machine);
        FaultyDataSource.Fault fault = dice.oneOf(List.of(FaultyDataSource.Fault.values()));
        boolean isDown = dice.oneIn(3);
        int millis = 500 + dice.below(4_000);
        judge.note("the database of " + hit + " fails for " + millis + " ms: " + (isDown ? "it is down" : fault));
        for (Machine each : hit) {
            each.database.setDown(isDown);
            each.database.injectFault(fault, Set.of(dice.below(5), 5 + dice.below(10)));
        }
        judge.later(millis, () -> hit.forEach(Machine::healDatabase));
    }
}
