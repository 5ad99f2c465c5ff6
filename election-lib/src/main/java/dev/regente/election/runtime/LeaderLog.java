package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.Mesh;
import dev.regente.election.platform.ClockDriftDetector;
import dev.regente.election.platform.InstanceNames;
import dev.regente.election.platform.LogPhrases;
import dev.regente.election.protocol.ElectionNotice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Writes the log lines about a node's elections: who leads, why there is no leader, and which problems could make the
 * next failover fail. The same event in many elections is merged into one line. The caller supplies the time and the
 * log. Used on the event loop only.
 *
 * <p>The lines come from the {@linkplain Notice notices} of an election's kernel.
 */
final class LeaderLog {
    private static final long SECOND = 1_000_000_000L;
    private static final long MINUTE = 60 * SECOND;
    private static final long DAY = 1_440 * MINUTE;
    private static final long WARN_AFTER_NANOS = 10 * SECOND;
    private static final int MAX_NAMED = 5;
    private static final double PPM_OF_A_PERCENT = 10_000;

    /** Gives the log read access to the current state of the node. */
    interface NodeStateView {
        /**
         * Describes the connection to each peer: either {@link Mesh#CONNECTED}, or a few words on why the peer is
         * unavailable.
         */
        Map<NodeId, String> describeLinks();

        /** Returns the instance name of a node; empty if it is unknown. */
        default String findName(NodeId id) {
            return "";
        }

        /** Returns why this node cannot vote although it is a voter; null if it can. */
        String nonVotingReason();

        /** Returns the leader that this voter knows only through other nodes; empty also with a lease store. */
        default Optional<NodeId> findLeaderKnownByHearsay() {
            return Optional.empty();
        }

        /** Returns the length of a pause of this process that ended at about the given time; 0 if there was none. */
        default long findPauseNanos(long endedNanos) {
            return 0;
        }

        /** Returns the recent pauses of this process, if it is starved. */
        default Optional<PauseLimits.Starvation> findStarvation() {
            return Optional.empty();
        }

        /** See {@link PauseLimits#describeShortLease}. */
        default Optional<String> describeShortLease() {
            return Optional.empty();
        }

        /** Describes which wall clocks are wrong, and by how much; empty if none is. */
        Optional<String> describeClockProblem();

        /** Says why the lease store cannot be used; empty if the store works, or if the node has no lease store. */
        Optional<String> describeStoreProblem();

        /** Says why the lease store has not renewed a lease; empty if there is no lease store. */
        Optional<String> describeRenewalFailure();

        /** Describes how the network or the disk is too slow for the settings; empty if both are fast enough. */
        Optional<String> describeTimingProblem();

        /**
         * Returns whether this node could become the leader, but must first wait for a lease to expire, and does not
         * know which node holds that lease.
         */
        boolean waitsForUnknownHolder(String election);

        /**
         * Returns a sentence that explains why the election has no leader. The sentence may begin with "No leader: ".
         */
        String describeState(String election);
    }

    private final NodeId self;
    private Roster roster;
    /** Whether this node is not a member of the cluster, because it was removed or has not been added yet. */
    private boolean isOutside;

    /** Whether this node has known a leader since it started. */
    private boolean hasKnownLeader;
    /** When an election last lost its leader; null if none has. */
    private Long leaderLostNanos;

    private boolean hasExplainedLease;

    private final long driftPpm;
    private final NodeStateView view;
    /**
     * Logs a line at INFO. The given text is prefixed with this node's name, such as "Node 1". {@link #warn} does the
     * same at WARN.
     */
    private final Consumer<String> info;

    private final Consumer<String> warn;

    /** The notices that the next {@link #flush} will log. Logging them at once would slow down the election. */
    private final List<QueuedNotice> queuedNotices = new ArrayList<>();

    private final Map<String, LoggedEvent> events = new LinkedHashMap<>();
    /** The leader and term that were logged last, by election. */
    private final Map<String, String> leaders = new TreeMap<>();
    /** The time since which no leader is known, by election. */
    private final Map<String, Long> leaderlessSince = new TreeMap<>();

    private final WarningSchedule leaderReminder = new WarningSchedule(0, MINUTE, 10 * MINUTE, 60 * MINUTE);
    private final WarningSchedule voteReminder = new WarningSchedule(WARN_AFTER_NANOS, DAY);
    private final WarningSchedule hearsayReminder = new WarningSchedule(SECOND, 60 * MINUTE);
    private final Map<NodeId, WarningSchedule> peerReminders = new TreeMap<>();
    private final Map<NodeId, ClockDriftDetector> clockRates = new TreeMap<>();
    /** Warns only after a second measurement, because a single slow answer or write may have been caused by a pause. */
    private final WarningSchedule slownessReminder = new WarningSchedule(12 * SECOND, 60 * MINUTE);

    private final WarningSchedule starvationReminder = new WarningSchedule(0, 60 * MINUTE);
    private final WarningSchedule clockReminder = new WarningSchedule(0, 60 * MINUTE);
    private final WarningSchedule wallClockReminder = new WarningSchedule(0, 60 * MINUTE);
    private final WarningSchedule storeReminder = new WarningSchedule(SECOND, MINUTE);

    private record QueuedNotice(String election, ElectionNotice notice, long nanos, long pauseNanos) {}

    /** One log line about an event that happened in one or more elections. */
    private static final class LoggedEvent {
        private final String event;
        private final String reason;
        private final List<String> elections = new ArrayList<>();
        /** The token or term, such as "token 4". It is shown only if the event happened in a single election. */
        private String number;

        LoggedEvent(String event, String reason) {
            this.event = event;
            this.reason = reason;
        }

        @Override
        public String toString() {
            return event + formatElectionNames(elections) + (elections.size() == 1 ? " (" + number + ")" : "") + reason
                    + ".";
        }
    }

    /**
     * Creates a log that watches no election yet.
     *
     * @param driftPpm the permitted drift of a clock in parts per million; a warning is logged if two nodes' clock
     *     rates differ by more than twice this. Pass 0 to turn that check off
     */
    LeaderLog(
            NodeId self,
            Roster roster,
            long driftPpm,
            NodeStateView view,
            Consumer<String> info,
            Consumer<String> warn) {
        this.self = self;
        this.roster = roster;
        this.driftPpm = driftPpm;
        this.view = view;
        this.info = text -> info.accept("Node " + self.number() + text);
        this.warn = text -> warn.accept("Node " + self.number() + text);
        updatePeerReminders();
    }

    private void updatePeerReminders() {
        peerReminders.keySet().retainAll(roster.voters());
        for (NodeId voter : roster.voters()) {
            if (!voter.equals(self)) {
                peerReminders.computeIfAbsent(voter, any -> new WarningSchedule(MINUTE, DAY));
            }
        }
    }

    /** Switches to a new list of members. {@code isMember} says whether this node is one of them. */
    void changeMembers(Roster members, boolean isMember) {
        isOutside = !isMember;
        if (!members.voters().equals(roster.voters())) {
            info.accept(": the voters are now " + LogPhrases.formatNodes(members.voters()) + ".");
        }
        roster = members;
        updatePeerReminders();
    }

    /** Logs which peers this node needs for a majority, unless it needs none. Called when the node starts. */
    void logWaitingForPeers() {
        Set<NodeId> others = peerReminders.keySet();
        int needed = roster.quorum() - (roster.votes(self) ? 1 : 0);
        if (needed == 0) {
            return;
        }
        String peers;
        if (needed == others.size()) {
            peers = LogPhrases.formatNodes(others);
        } else {
            peers = needed == 1
                    ? "node " + LogPhrases.formatNumbers(others, "or")
                    : needed + " of " + LogPhrases.formatNodes(others);
        }
        int voters = roster.voters().size();
        info.accept(" has started, and is waiting for " + peers + ". An election needs " + roster.quorum() + " of "
                + voters + " voters" + (roster.quorum() < voters ? ", and a new cluster needs all." : "."));
    }

    /** Starts to watch an election. The name {@code election} is empty if the node has only one election. */
    void onElectionOpened(String election, long now) {
        leaderlessSince.put(election, now);
    }

    /** Logs the last notices of an election that was closed, and stops watching it. */
    void onElectionClosed(String election) {
        flush();
        leaderlessSince.remove(election);
        leaders.remove(election);
    }

    /**
     * Queues a notice to be logged by {@link #flush}, unless notices of its kind are not logged. Returns true if the
     * notice is the first in the queue, in which case the caller must schedule a call of {@code flush}.
     */
    boolean queueNotice(String election, ElectionNotice notice, long now) {
        boolean isLogged = notice instanceof ElectionNotice.Elected
                || notice instanceof ElectionNotice.Revoked
                || notice instanceof ElectionNotice.LeaderChanged
                || notice instanceof ElectionNotice.HandOffEnded
                || notice instanceof ElectionNotice.DiskReturned;
        return isLogged
                && queuedNotices.add(new QueuedNotice(election, notice, now, view.findPauseNanos(now)))
                && queuedNotices.size() == 1;
    }

    /**
     * Compares the speed of the leader's clock with that of this node's clock, and warns if they differ too much.
     * {@code sentNanos} is the time on the leader's clock when it sent the heartbeat.
     */
    void onHeartbeat(NodeId leader, long sentNanos, long now) {
        if (driftPpm == 0) {
            return;
        }
        long slower = clockRates
                .computeIfAbsent(leader, any -> new ClockDriftDetector(2 * driftPpm))
                .recordAndMeasureDriftPpm(sentNanos, now);
        if (slower != 0 && clockReminder.updateAndCheckDue(true, now)) {
            warn.accept(": the clock of " + formatNode(leader) + " has been running "
                    + formatPercent(Math.abs(slower))
                    + " % "
                    + (slower > 0 ? "slower" : "faster") + " than this node's clock. A difference above "
                    + formatPercent(2 * driftPpm) + " % can briefly cause two leaders. Limit how fast your time service"
                    + " corrects the clocks, or raise maxClockDriftPpm.");
        }
    }

    private String formatNode(NodeId id) {
        return LogPhrases.formatNode(id) + formatName(id);
    }

    private String formatName(NodeId id) {
        return InstanceNames.formatSuffix(view.findName(id));
    }

    private static String formatPercent(long ppm) {
        return String.format(Locale.ROOT, "%.1f", ppm / PPM_OF_A_PERCENT);
    }

    private void collectLogEvents(String election, ElectionNotice notice, long now, long pauseNanos) {
        if (notice instanceof ElectionNotice.Elected it) {
            addEvent(formatName(self) + " is now the leader", "", election, "token " + it.token());
        } else if (notice instanceof ElectionNotice.Revoked it) {
            addEvent(
                    formatName(self) + " is no longer the leader",
                    ": " + describeRevocation(election, it, pauseNanos),
                    election,
                    "token " + it.token());
        } else if (notice instanceof ElectionNotice.DiskReturned it) {
            // A planned move looks the same. That node warns if it has to wait for long.
            info.accept(": the data directory of " + formatNode(it.peer())
                    + " may have been restored from an older copy. That node votes again"
                    + formatElectionNames(List.of(election)) + " once it has heard from all other voters.");
        } else if (notice instanceof ElectionNotice.LeaderChanged it && it.leader() == null) {
            leaderlessSince.putIfAbsent(election, now);
            leaderLostNanos = now;
        } else if (notice instanceof ElectionNotice.LeaderChanged it) {
            leaderlessSince.remove(election);
            hasKnownLeader = true;
            String leader = it.leader() + " " + it.term();
            if (!leader.equals(leaders.put(election, leader)) && !it.leader().equals(self)) {
                addEvent(" follows " + formatNode(it.leader()), "", election, "term " + it.term());
            }
        }
    }

    private String describeRevocation(String election, ElectionNotice.Revoked revoked, long pauseNanos) {
        String general = LogPhrases.describeRevokeReason(
                revoked.reason().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        long pauseMillis = pauseNanos / 1_000_000;
        boolean isLost = revoked.reason() == ElectionNotice.Reason.QUORUM_LOST
                || revoked.reason() == ElectionNotice.Reason.SUPERSEDED;
        if (isLost && pauseMillis > 0) {
            return "its own process was paused for about " + pauseMillis + " ms, as by a garbage collection, an"
                    + " overloaded machine or a blocked event loop";
        }
        return switch (revoked.reason()) {
            case QUORUM_LOST -> view.describeRenewalFailure().orElse(general);
            case HANDED_OFF ->
                findTransferTarget(election)
                        .map(target -> "it transferred leadership to " + formatNode(target))
                        .orElse(general);
            case CLOSED -> election.isEmpty() ? general : "it has left that election";
            default -> general;
        };
    }

    /**
     * Returns the node to which this node has transferred the leadership, or empty if it is not known. The target is
     * taken from a queued notice, which the election publishes just after the notice that the leadership has ended.
     */
    private Optional<NodeId> findTransferTarget(String election) {
        for (QueuedNotice each : queuedNotices) {
            if (each.election().equals(election)
                    && each.notice() instanceof ElectionNotice.HandOffEnded it
                    && it.done()) {
                return Optional.ofNullable(it.target());
            }
        }
        return Optional.empty();
    }

    private void addEvent(String event, String reason, String election, String number) {
        LoggedEvent same = events.computeIfAbsent(event + reason, any -> new LoggedEvent(event, reason));
        same.elections.add(election);
        same.number = number;
    }

    /** Writes lines for all notices since the last call. */
    void flush() {
        queuedNotices.forEach(
                each -> collectLogEvents(each.election(), each.notice(), each.nanos(), each.pauseNanos()));
        boolean hasLostLease = queuedNotices.stream()
                .anyMatch(each -> each.notice() instanceof ElectionNotice.Revoked it
                        && it.reason() == ElectionNotice.Reason.QUORUM_LOST);
        queuedNotices.clear();
        events.values().forEach(each -> info.accept(each.toString()));
        events.clear();
        if (hasLostLease && !hasExplainedLease) {
            hasExplainedLease = true;
            view.describeShortLease().ifPresent(text -> warn.accept(" has lost its lease: " + text + "."));
        }
    }

    private static String formatElectionNames(List<String> elections) {
        if (elections.get(0).isEmpty()) {
            return "";
        }
        String first = elections.stream()
                .limit(MAX_NAMED)
                .map(name -> "'" + name + "'")
                .collect(Collectors.joining(", "));
        int more = elections.size() - MAX_NAMED;
        return " in " + first + (more > 0 ? " and " + more + " more" : "");
    }

    /** Warns of lasting problems. Called about once a second. */
    void warnOfLastingProblems(long now) {
        flush();
        if (isOutside) {
            return;
        }
        Map<NodeId, String> links = view.describeLinks();
        String nonVotingReason = view.nonVotingReason();
        List<String> leaderless = leaderlessSince.entrySet().stream()
                .filter(each -> now - each.getValue() >= WARN_AFTER_NANOS)
                .map(Map.Entry::getKey)
                .toList();
        if (leaderReminder.updateAndCheckDue(!leaderless.isEmpty(), now)) {
            long since =
                    leaderless.stream().mapToLong(leaderlessSince::get).min().orElse(now);
            // During the first minute, missing peers are logged only at INFO, because the nodes of a cluster are seldom
            // all started within ten seconds. A quorum is not enough, because new nodes may wait for all voters.
            boolean waitsForPeers = now - since < MINUTE
                    && countReachable(links) < roster.voters().size();
            // A Kubernetes Lease object that never existed cannot be told from one that was deleted while in use. So it
            // is normal that the first leader waits for a whole lease duration.
            boolean waitsForLease = leaderless.stream().allMatch(view::waitsForUnknownHolder);
            boolean isStarting = !hasKnownLeader && (waitsForPeers || waitsForLease);
            (isStarting ? info : warn)
                    .accept(" has had no leader" + formatElectionNames(leaderless) + " for "
                            + formatDuration(now - since) + ": " + describeWhyNoLeader(leaderless.get(0)));
        }
        warnOfSlowness(now);
        Optional<String> clockProblem = view.describeClockProblem();
        if (clockProblem.isEmpty() && wallClockReminder.hasWarned()) {
            info.accept(": the wall clocks of all nodes agree again.");
        }
        if (wallClockReminder.updateAndCheckDue(clockProblem.isPresent(), now)) {
            warn.accept(": " + clockProblem.get() + ". Check the time service (NTP).");
        }
        Optional<String> storeProblem = view.describeStoreProblem();
        if (storeProblem.isEmpty() && storeReminder.hasWarned()) {
            info.accept(": the lease store is available again.");
        }
        if (storeReminder.updateAndCheckDue(storeProblem.isPresent(), now)) {
            warn.accept(": " + storeProblem.get());
        }
        // Give the next two warnings only while every election has a leader. Otherwise the line about the missing
        // leader already names these problems.
        boolean hasLeaders = leaderlessSince.isEmpty();
        if (voteReminder.updateAndCheckDue(hasLeaders && nonVotingReason != null && roster.votes(self), now)) {
            warn.accept(" cannot vote, so the cluster tolerates one failure fewer: " + nonVotingReason + ".");
        }
        peerReminders.forEach((peer, reminder) -> {
            String link = links.getOrDefault(peer, Mesh.CONNECTED);
            boolean connected = link.equals(Mesh.CONNECTED);
            if (connected && reminder.hasWarned()) {
                info.accept(" is connected to " + formatNode(peer) + " again.");
            }
            if (reminder.updateAndCheckDue(hasLeaders && !connected, now)) {
                warn.accept(": " + formatNode(peer) + " has been unavailable for "
                        + formatDuration(now - reminder.sinceNanos()) + " (" + link
                        + "). The cluster tolerates one failure fewer until that node or the link to it is back.");
            }
        });
    }

    /** Warns of a link, a disk or a process that is too slow. A starved process cannot judge its links. */
    private void warnOfSlowness(long now) {
        Optional<PauseLimits.Starvation> starvation = view.findStarvation();
        Optional<String> unheard = view.findLeaderKnownByHearsay().map(this::formatNode);
        if (hearsayReminder.updateAndCheckDue(
                unheard.isPresent()
                        && starvation
                                .filter(it -> hasLostLeaderSince(it.sinceNanos()))
                                .isEmpty(),
                now)) {
            warn.accept(" gets nothing from " + unheard.get() + ", and knows that leader only through other nodes (by"
                    + " hearsay). Check the link between this node and " + unheard.get() + ".");
        }
        Optional<String> slowness =
                view.describeTimingProblem().or(() -> starvation.map(PauseLimits.Starvation::description));
        boolean hasSlowLinkOrDisk = !slowness.equals(starvation.map(PauseLimits.Starvation::description));
        if (slownessReminder.updateAndCheckDue(hasSlowLinkOrDisk, now)
                || (starvation.filter(this::costsLeaders).isPresent()
                        && starvationReminder.updateAndCheckDue(true, now))) {
            warn.accept(" may fail to become or stay the leader: " + slowness.get() + ".");
        }
    }

    private boolean hasLostLeaderSince(long nanos) {
        return leaderLostNanos != null && leaderLostNanos - nanos >= 0;
    }

    /** Returns whether pauses and losses of the leader have both gone on for longer than in a slow start. */
    private boolean costsLeaders(PauseLimits.Starvation starvation) {
        return hasLostLeaderSince(starvation.sinceNanos() + WARN_AFTER_NANOS)
                && starvation.untilNanos() - starvation.sinceNanos() >= WARN_AFTER_NANOS;
    }

    /** Counts the voters that are connected to this node, including this node itself. */
    private long countReachable(Map<NodeId, String> links) {
        return roster.voters().stream()
                .filter(voter -> links.getOrDefault(voter, Mesh.CONNECTED).equals(Mesh.CONNECTED))
                .count();
    }

    /** Returns the sentences that follow "Node 1 has had no leader for 10 s: ". */
    private String describeWhyNoLeader(String election) {
        String sentence = view.describeState(election);
        String prefix = "No leader: ";
        return sentence.startsWith(prefix) ? sentence.substring(prefix.length()) : sentence;
    }

    private static String formatDuration(long nanos) {
        long minutes = nanos / MINUTE;
        if (minutes < 2) {
            return nanos / SECOND + " s";
        } else if (minutes < 120) {
            return minutes + " min";
        } else {
            return minutes < 2_880 ? minutes / 60 + " h" : minutes / 1_440 + " days";
        }
    }
}
