package dev.regente.election.register;

import dev.regente.election.jdbc.Borrowed;
import dev.regente.election.jdbc.TablePlace;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.RegisterRow;
import dev.regente.election.security.CredentialSource;
import dev.regente.election.security.SharedKeys;
import dev.regente.election.tcp.Address;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process as a candidate of a register: its number, its row among the candidates, and its access to the rows of the elections.
 * While it cannot be a candidate beside the others, it has no row and only reads: it follows their leader. Methods block for as long as the database does. Used by one thread at a time.
 */
public final class Membership {
    /** The most candidates of a cluster. */
    public static final int MOST_CANDIDATES = 64;

    /** The id under which kernels send messages to the register. No candidate has it. */
    public static final NodeId REGISTER = NodeId.of(Integer.MAX_VALUE);

    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    /** A candidate that gives no sign of life for this many intervals has ended. */
    private static final int SIGNS_UNTIL_ENDED = 6;

    private static final int SECRET_BYTES = 32;
    /** A process that waits reads the list this many times in an interval: nobody may lead meanwhile. */
    private static final int READS_WHILE_WAITING = 10;

    private final RegisterSettings settings;
    private final RegisterTables tables;
    private final SignsOfLife signsOfLife;
    private ListedCandidate self;
    /** Why this process is not a candidate; null if it is one. */
    private volatile @Nullable String obstacle;

    private Membership(RegisterSettings settings, RegisterTables tables, ListedCandidate self) {
        this.settings = settings;
        this.tables = tables;
        this.signsOfLife = new SignsOfLife(settings.interval().toNanos() * SIGNS_UNTIL_ENDED);
        this.self = self;
    }

    /** Returns the statements that create the tables. */
    public static List<String> tableDefinitions(TablePlace place) {
        return RegisterTables.definitions(place);
    }

    /**
     * Becomes a candidate, with the smallest free number. If all numbers are taken, or others run with other settings, returns all the
     * same, and becomes one in a later call of {@link #sign}.
     *
     * @param identity a {@link HolderIdentity} of this process
     * @param facts what must be equal for all candidates, and the lease
     * @throws RegisterException if the database cannot be used
     */
    public static Membership join(RegisterSettings settings, String cluster, long identity, String facts)
            throws RegisterException {
        try {
            RegisterTables tables = new RegisterTables(settings.database(), settings.place(), cluster);
            tables.checkCluster(Borrowed.call(settings.database(), tables::clusters));
            Membership membership =
                    new Membership(settings, tables, new ListedCandidate(NodeId.of(1), identity, null, 0, facts, ""));
            Borrowed.call(settings.database(), membership::join);
            return membership;
        } catch (SQLException e) {
            throw new RegisterException("the database of the election cannot be used: " + e.getMessage(), e);
        }
    }

    private ListedCandidate join(Connection connection) throws SQLException {
        while (true) {
            List<ListedCandidate> present = removeEnded(connection);
            noteObstacle(present);
            // a process that waits cannot reserve its number, and picks one that others are unlikely to take
            int first = obstacle == null ? 1 : MOST_CANDIDATES / 2 + new SecureRandom().nextInt(MOST_CANDIDATES / 2);
            String secret = present.isEmpty() ? newSecret() : present.get(0).secret();
            self = new ListedCandidate(freeNumber(present, first), self.identity(), null, 0, self.settings(), secret);
            if (obstacle != null || tables.add(connection, self)) {
                return self;
            }
        }
    }

    private void noteObstacle(List<ListedCandidate> present) {
        String now = present.size() < MOST_CANDIDATES
                ? null
                : "there are " + MOST_CANDIDATES + " candidates already, which is the most";
        for (ListedCandidate other : present) {
            if (!other.fits(self)) {
                now = "candidate " + other + " runs with other settings (" + other.settings() + ") than this one ("
                        + self.settings() + "), which cannot lead until all such candidates have stopped";
            }
        }
        if (now != null && obstacle == null) {
            LOG.warn("waits as a follower: {}", now);
        } else if (now == null && obstacle != null) {
            LOG.info("{} waits no longer, and is a candidate", self.id());
        }
        obstacle = now;
    }

    private List<ListedCandidate> removeEnded(Connection connection) throws SQLException {
        List<ListedCandidate> present = tables.candidates(connection);
        List<ListedCandidate> ended = signsOfLife.findEnded(present, NanoClock.nanos());
        for (ListedCandidate candidate : ended) {
            if (!candidate.isSame(self)) {
                tables.remove(connection, candidate);
            }
        }
        return ended.isEmpty()
                ? present
                : present.stream().filter(each -> !ended.contains(each)).toList();
    }

    private static NodeId freeNumber(List<ListedCandidate> present, int first) {
        for (int number = first; ; number++) {
            NodeId id = NodeId.of(number);
            if (present.stream().noneMatch(each -> each.id().equals(id))) {
                return id;
            }
        }
    }

    private static String newSecret() {
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the number of this node. */
    public NodeId id() {
        return self.id();
    }

    /** Returns the key with which candidates prove who they are. */
    public CredentialSource key() {
        return SharedKeys.source("register", HexFormat.of().parseHex(self.secret()));
    }

    /** Whether this node listens, and connects to the others. */
    public boolean hasPort() {
        return settings.hasPort();
    }

    /** Returns the time until the next call of {@link #sign}. */
    public Duration interval() {
        return obstacle == null ? settings.interval() : settings.interval().dividedBy(READS_WHILE_WAITING);
    }

    /** Returns why this process only follows; null if it is a candidate. Thread-safe. */
    public @Nullable String obstacle() {
        return obstacle;
    }

    /**
     * Shows the others that this node lives, or becomes a candidate if that is possible by now.
     *
     * @param listensAt returns where it listens for them
     * @return the addresses of the others to connect to
     * @throws RegisterException if another process has the place of this one, so that it must join again
     */
    public Map<NodeId, Address> sign(Supplier<Address> listensAt) throws SQLException, RegisterException {
        Address address = !hasPort() ? null : settings.address() == null ? listensAt.get() : settings.address();
        self = new ListedCandidate(
                self.id(),
                self.identity(),
                address == null ? null : address.toString(),
                self.signs() + 1,
                self.settings(),
                self.secret());
        List<ListedCandidate> present = Borrowed.callOnOwnThread(settings.database(), this::signAndRead);
        if (obstacle != null) {
            return Map.of();
        }
        // the one with the lowest number decides, if two have created a key at the same time
        boolean isListed = present.stream().anyMatch(self::isSame)
                && present.get(0).secret().equals(self.secret());
        if (!isListed) {
            throw new RegisterException("the database has another candidate in the place of " + self.id(), null);
        }
        Map<NodeId, Address> others = new TreeMap<>();
        for (ListedCandidate other : present) {
            if (hasPort() && !other.isSame(self) && other.address() != null) {
                others.put(other.id(), Address.parse(other.address()));
            }
        }
        return others;
    }

    private List<ListedCandidate> signAndRead(Connection connection) throws SQLException {
        if (obstacle != null || !tables.sign(connection, self)) {
            noteObstacle(removeEnded(connection));
            if (obstacle != null) {
                return List.of();
            }
            if (self.id().number() <= MOST_CANDIDATES) {
                tables.add(connection, self);
            }
        }
        List<ListedCandidate> present = removeEnded(connection);
        // two that do not fit may have joined at the same moment: the higher number yields, and release 0.3 never does
        List<ListedCandidate> before = present.stream()
                .filter(other -> other.id().compareTo(self.id()) < 0 || HolderIdentity.ignoresLeases(other.identity()))
                .toList();
        if (before.stream().anyMatch(other -> !other.fits(self))) {
            noteObstacle(before);
            tables.remove(connection, self);
        }
        return present;
    }

    /**
     * Carries out a request of an election's kernel. Returns the row after that. While this process is no candidate, it only reads or
     * releases.
     *
     * @throws RegisterException if the election cannot have a row, because of its name
     */
    public RegisterRow change(Connection connection, String election, ChangeRow request)
            throws SQLException, RegisterException {
        RegisterRow next = request.next();
        boolean isBarred = obstacle != null && next != null && next.holder() != null;
        return tables.change(connection, election, request.expected(), isBarred ? null : next);
    }

    /** Does work with a connection of its own, on a thread of the library. */
    public void call(Borrowed.Work<@Nullable Void> work) throws SQLException {
        Borrowed.callOnOwnThread(settings.database(), work);
    }

    /** Removes this node's row, so that its number is free. */
    public void leave() {
        try {
            Borrowed.call(settings.database(), connection -> {
                tables.remove(connection, self);
                return null;
            });
        } catch (SQLException e) {
            LOG.debug("{} cannot leave the list of candidates, from which others will remove it", self.id(), e);
        }
    }
}
