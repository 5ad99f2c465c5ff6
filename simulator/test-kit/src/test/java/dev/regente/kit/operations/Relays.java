package dev.regente.kit.operations;

import dev.regente.kit.Direction;
import dev.regente.kit.FaultProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The network of an episode, with a {@link FaultProxy} from each dialling machine to each accepting one. Thread-safe. */
final class Relays {
    /** As the target of a fault, all machines. As a dialler, a client of the members, or a node that was not recognised. */
    static final int ANY = 0;

    private static final Pattern SENDER_OF_REPORT = Pattern.compile("\nnode (\\d+)");
    private static final int TLS_HANDSHAKE = 22;

    enum Kind {
        /** Connections are reset. */
        REFUSE,
        /** Bytes arrive after the fault. */
        HOLD,
        /** Bytes are lost, and their connections are reset after the fault. */
        DROP,
        DELAY,
        /** The present connections stay silent for good, while new ones work. */
        FORGET
    }

    record Fault(Kind kind, int from, int to, boolean bothWays, int delayMillis, long untilMillis) {
        /** Returns a fault that hits all present connections of a machine, and no later one. */
        static Fault once(Kind kind, Machine machine) {
            return new Fault(kind, machine.id, ANY, true, 0, Time.now());
        }

        boolean covers(int sender, int receiver) {
            return (sender == from && (to == ANY || receiver == to))
                    || (bothWays && receiver == from && (to == ANY || sender == to));
        }
    }

    private record Link(int dialler, int acceptor) {}

    private static final class Relay {
        final FaultProxy proxy;
        Fault toAcceptor;
        Fault toDialler;

        Relay(FaultProxy proxy) {
            this.proxy = proxy;
        }
    }

    private final String cluster;
    private final Judge judge;
    private final IntUnaryOperator machineOfNumber;
    private final Map<Integer, Switchboard> switchboards = new ConcurrentHashMap<>();
    private final Map<Link, Relay> relays = new HashMap<>();
    /** Also has the proxies of forgotten connections. */
    private final List<FaultProxy> proxies = new ArrayList<>();

    private final List<Fault> faults = new ArrayList<>();
    private final Dice guesses = new Dice(0);
    private boolean isClosed;

    /** {@code machineOfNumber} returns {@link #ANY} for a number that no node has. */
    Relays(String cluster, Judge judge, IntUnaryOperator machineOfNumber) {
        this.cluster = cluster;
        this.judge = judge;
        this.machineOfNumber = machineOfNumber;
    }

    void listen(int machine, int publicPort, int port) throws IOException {
        if (!switchboards.containsKey(machine)) {
            switchboards.put(
                    machine,
                    new Switchboard(publicPort, first -> route(new Link(findDialler(first, machine), machine), port)));
        }
    }

    void stopListening(int machine) throws IOException {
        Switchboard switchboard = switchboards.remove(machine);
        if (switchboard != null) {
            switchboard.close();
        }
    }

    /** A greeting has the sender's number after the cluster's name. TLS hides it, so there the dialler is a guess. */
    private int findDialler(String first, int acceptor) {
        if (first.charAt(0) == TLS_HANDSHAKE) {
            List<Integer> higher =
                    switchboards.keySet().stream().filter(id -> id > acceptor).toList();
            judge.count("diallers", "guessed");
            return higher.isEmpty() ? ANY : guesses.oneOf(higher);
        }
        Matcher report = SENDER_OF_REPORT.matcher(first);
        int at = first.indexOf(cluster) + cluster.length();
        int number = 0;
        if (report.find()) {
            number = Integer.parseInt(report.group(1));
        } else if (first.contains(cluster) && at + 1 < first.length()) {
            number = first.charAt(at) < 128 ? first.charAt(at) : first.charAt(at) - 128 + 128 * first.charAt(at + 1);
        }
        int machine = machineOfNumber.applyAsInt(number);
        judge.count("diallers", machine == ANY ? "no node" : "recognised");
        return machine;
    }

    private synchronized int route(Link link, int port) throws IOException {
        if (isClosed) {
            throw new IOException("the episode is over");
        } else if (!relays.containsKey(link)) {
            FaultProxy proxy = FaultProxy.to(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), port);
            proxies.add(proxy);
            relays.put(link, new Relay(proxy));
            applyFaults();
        }
        return relays.get(link).proxy.port();
    }

    synchronized void add(Fault fault) {
        judge.note(fault.kind() + " from " + fault.from() + " to " + (fault.to() == ANY ? "all" : fault.to())
                + (fault.bothWays() ? " and back" : "") + " for " + (fault.untilMillis() - Time.now()) + " ms");
        judge.count("faults of links", fault.kind());
        faults.add(fault);
        applyFaults();
        if (fault.kind() == Kind.FORGET) {
            faults.remove(fault);
            relays.values().removeIf(relay -> fault.equals(relay.toAcceptor) || fault.equals(relay.toDialler));
        }
        endExpiredFaults();
    }

    synchronized void endExpiredFaults() {
        if (faults.removeIf(fault -> fault.untilMillis() <= Time.now())) {
            applyFaults();
        }
    }

    /** Ends all faults. Forgotten connections stay silent. */
    synchronized void heal() {
        faults.clear();
        applyFaults();
    }

    private void applyFaults() {
        relays.forEach((link, relay) -> {
            relay.toAcceptor = replace(relay.toAcceptor, link.dialler(), link.acceptor(), relay.proxy.toTarget());
            relay.toDialler = replace(relay.toDialler, link.acceptor(), link.dialler(), relay.proxy.toCaller());
            boolean refuses = isRefusal(relay.toAcceptor) || isRefusal(relay.toDialler);
            relay.proxy.refuse(refuses);
            if (refuses) {
                relay.proxy.reset();
            }
        });
    }

    private static boolean isRefusal(Fault fault) {
        return fault != null && fault.kind() == Kind.REFUSE;
    }

    /** Applies the newest fault that covers a direction, and returns that fault; null if there is none. */
    private Fault replace(Fault present, int sender, int receiver, Direction direction) {
        Fault next =
                faults.stream().filter(fault -> fault.covers(sender, receiver)).reduce(null, (older, newer) -> newer);
        if (!Objects.equals(next, present)) {
            direction.heal();
            Kind kind = next == null ? null : next.kind();
            if (kind == Kind.HOLD) {
                direction.cut();
            } else if (kind == Kind.DROP || kind == Kind.FORGET) {
                direction.blackHole();
            } else if (kind == Kind.DELAY) {
                direction.delay(Duration.ofMillis(next.delayMillis()));
            }
        }
        return next;
    }

    /** Lets the end of each connection through, and returns how many are still open. */
    synchronized int countOpenConnections() {
        proxies.forEach(FaultProxy::heal);
        return proxies.stream().mapToInt(FaultProxy::connections).sum();
    }

    void close() throws IOException {
        for (int machine : switchboards.keySet()) {
            stopListening(machine);
        }
        synchronized (this) {
            isClosed = true;
            proxies.forEach(proxy -> judge.awaitDespiteStalls("each proxy closes", () -> tryToClose(proxy)));
        }
    }

    /** A proxy waits only briefly for its thread, which a starved process may not run in time. */
    private static Optional<String> tryToClose(FaultProxy proxy) {
        try {
            proxy.close();
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(e.getMessage());
        }
    }
}
