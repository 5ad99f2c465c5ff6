package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.loop.ClockRate;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.tcp.Mesh;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Composes the log messages about a node's elections: the leader; the missing voters if there is none; and risks for the next
 * failover. The same event in many elections makes one line. Neither reads a clock nor logs. Used on the event loop only.
 */
final class LeaderLog {
    private static final long SECOND = 1_000_000_000L;
    private static final long MINUTE = 60 * SECOND;
    private static final long DAY = 1_440 * MINUTE;
    private static final long WARN_AFTER = 10 * SECOND;
    private static final int MAX_NAMED = 5;
    private static final double PPM_OF_A_PERCENT = 10_000;

    /** The present state of the node. */
    interface View {
        /** Returns the link state of each peer: {@link Mesh#CONNECTED}, or in a few words why it cannot vote. */
        Map<NodeId, String> links();

        /** Returns why this node cannot vote although it is a voter; null if it can. */
        String whyMute();

        /** Says which wall clocks are off, and by how much; empty if none is. */
        Optional<String> clockProblem();

        /** Says why the lease store cannot be used; empty if it can, or there is none. */
        Optional<String> storeProblem();

        /** Says why the lease store has not renewed a lease; empty if there is no lease store. */
        Optional<String> whyNotRenewed();

        /** Says which links or disk are too slow for the settings; empty if none is. */
        Optional<String> slowness();

        /** Describes the state of an election that has no leader. */
        String state(String election);
    }

    private final NodeId self;
    private Roster roster;
    /** Whether this node was removed, or not added yet. */
    private boolean isOutside;

    private final long driftPpm;
    private final View view;
    private final Consumer<String> info;
    private final Consumer<String> warn;

    /** Notices for the next {@link #write}: during an election the loop has no time to log. */
    private final List<Heard> queuedNotices = new ArrayList<>();

    private final Map<String, LoggedEvent> events = new LinkedHashMap<>();
    /** The leader and term that were logged last, by election. */
    private final Map<String, String> leaders = new TreeMap<>();
    /** The time since which no leader is known, by election. */
    private final Map<String, Long> leaderlessSince = new TreeMap<>();

    private final Reminder leaderReminder = new Reminder(0, MINUTE, 10 * MINUTE, 60 * MINUTE);
    private final Reminder voteReminder = new Reminder(WARN_AFTER, DAY);
    private final Map<NodeId, Reminder> peerReminders = new TreeMap<>();
    private final Map<NodeId, ClockRate> clockRates = new TreeMap<>();
    /** Waits for a second measurement, because one slow answer or write may have been a pause. */
    private final Reminder slownessReminder = new Reminder(12 * SECOND, 60 * MINUTE);

    private final Reminder clockReminder = new Reminder(0, 60 * MINUTE);
    private final Reminder wallClockReminder = new Reminder(0, 60 * MINUTE);
    private final Reminder storeReminder = new Reminder(SECOND, MINUTE);

    private record Heard(String election, ElectionNotice notice, long nanos) {}

    /** An event that happened in one or more elections. The number is the token or term of the last one. */
    private static final class LoggedEvent {
        private final String event;
        private final String reason;
        private final List<String> elections = new ArrayList<>();
        private String number;

        LoggedEvent(String event, String reason) {
            this.event = event;
            this.reason = reason;
        }

        @Override
        public String toString() {
            return event + inElections(elections) + reason + (elections.size() == 1 ? ", " + number : "");
        }
    }

    /**
     * Creates a log without elections.
     *
     * @param driftPpm the permitted drift of a clock in parts per million; a larger difference between two nodes is logged too. 0
     *     if nothing depends on clocks
     */
    LeaderLog(NodeId self, Roster roster, long driftPpm, View view, Consumer<String> info, Consumer<String> warn) {
        this.self = self;
        this.roster = roster;
        this.driftPpm = driftPpm;
        this.view = view;
        this.info = info;
        this.warn = warn;
        watchVoters();
    }

    private void watchVoters() {
        peerReminders.keySet().retainAll(roster.voters());
        for (NodeId voter : roster.voters()) {
            if (!voter.equals(self)) {
                peerReminders.computeIfAbsent(voter, any -> new Reminder(MINUTE, DAY));
            }
        }
    }

    /** The members are others from now on; {@code isMember} says whether this node is one of them. */
    void changeMembers(Roster members, boolean isMember) {
        isOutside = !isMember;
        if (isOutside) {
            warn.accept("is no member of the cluster, in which " + members.voters() + " vote: add it, or stop it");
        } else if (!members.voters().equals(roster.voters())) {
            info.accept("the voters are " + members.voters() + " now");
        }
        roster = members;
        watchVoters();
    }

    /** An election was opened. Its name is empty if it is the node's only one. */
    void opened(String election, long now) {
        leaderlessSince.put(election, now);
    }

    /** An election was closed on this node, after its last notices. */
    void closed(String election) {
        write();
        leaderlessSince.remove(election);
        leaders.remove(election);
    }

    /** Queues a notice for {@link #write}. Returns true if the caller must schedule that call. */
    boolean add(String election, ElectionNotice notice, long now) {
        boolean isLogged = notice instanceof ElectionNotice.Elected
                || notice instanceof ElectionNotice.Revoked
                || notice instanceof ElectionNotice.LeaderChanged
                || notice instanceof ElectionNotice.DiskReturned;
        return isLogged && queuedNotices.add(new Heard(election, notice, now)) && queuedNotices.size() == 1;
    }

    /** A heartbeat of a leader has arrived; {@code sentNanos} is the time of sending on the leader's clock. */
    void heartbeat(NodeId leader, long sentNanos, long now) {
        if (driftPpm == 0) {
            return;
        }
        long slower = clockRates
                .computeIfAbsent(leader, any -> new ClockRate(2 * driftPpm))
                .slowerPpm(sentNanos, now);
        if (slower != 0 && clockReminder.isDue(true, now)) {
            warn.accept("the clock of " + leader + " has run " + percent(Math.abs(slower)) + " % "
                    + (slower > 0 ? "slower" : "faster") + " than the one here for some seconds. At more than "
                    + percent(2 * driftPpm) + " % two nodes may lead at once for a moment: limit how fast clocks are"
                    + " corrected (operations.md says how)");
        }
    }

    private static String percent(long ppm) {
        return String.format(Locale.ROOT, "%.1f", ppm / PPM_OF_A_PERCENT);
    }

    private void process(String election, ElectionNotice notice, long now) {
        if (notice instanceof ElectionNotice.Elected it) {
            addEvent("leads", "", election, "token " + it.token());
        } else if (notice instanceof ElectionNotice.Revoked it) {
            String reason = it.reason().name().toLowerCase(Locale.ROOT).replace('_', '-');
            String cause = it.reason() == ElectionNotice.Reason.QUORUM_LOST
                    ? view.whyNotRenewed().orElse("of " + reason)
                    : "of " + reason;
            addEvent("leads no more", ", because " + cause, election, "token " + it.token());
        } else if (notice instanceof ElectionNotice.DiskReturned it) {
            warn.accept(
                    "hears that the disk of " + it.peer() + " returned from an older copy, or may have: " + it.peer()
                            + " has no vote" + (election.isEmpty() ? "" : " in '" + election + "'")
                            + " until all other voters have told it how they voted");
        } else if (notice instanceof ElectionNotice.LeaderChanged it && it.leader() == null) {
            leaderlessSince.putIfAbsent(election, now);
        } else if (notice instanceof ElectionNotice.LeaderChanged it) {
            leaderlessSince.remove(election);
            String leader = it.leader() + " " + it.term();
            if (!leader.equals(leaders.put(election, leader)) && !it.leader().equals(self)) {
                addEvent("follows " + it.leader(), "", election, "term " + it.term());
            }
        }
    }

    private void addEvent(String event, String reason, String election, String number) {
        LoggedEvent same = events.computeIfAbsent(event + reason, any -> new LoggedEvent(event, reason));
        same.elections.add(election);
        same.number = number;
    }

    /** Writes lines for all notices since the last call. */
    void write() {
        queuedNotices.forEach(each -> process(each.election(), each.notice(), each.nanos()));
        queuedNotices.clear();
        events.values().forEach(each -> info.accept(each.toString()));
        events.clear();
    }

    private static String inElections(List<String> elections) {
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
    void checkProblems(long now) {
        write();
        if (isOutside) {
            return;
        }
        Map<NodeId, String> links = view.links();
        String whyMute = view.whyMute();
        List<String> leaderless = leaderlessSince.entrySet().stream()
                .filter(each -> now - each.getValue() >= WARN_AFTER)
                .map(Map.Entry::getKey)
                .toList();
        Optional<String> slowness = view.slowness();
        if (leaderReminder.isDue(!leaderless.isEmpty(), now)) {
            long since =
                    leaderless.stream().mapToLong(leaderlessSince::get).min().orElse(now);
            warn.accept("has known no leader" + inElections(leaderless) + " for " + formatDuration(now - since) + ": "
                    + slowness.map(text -> text + "; ").orElse("")
                    + describeVotes(links, whyMute, leaderless.get(0)));
        }
        if (slownessReminder.isDue(slowness.isPresent(), now)) {
            warn.accept("may fail to become or stay the leader: " + slowness.get());
        }
        Optional<String> clockProblem = view.clockProblem();
        if (clockProblem.isEmpty() && wallClockReminder.hasWarned()) {
            info.accept("the wall clocks of the nodes agree again");
        }
        if (wallClockReminder.isDue(clockProblem.isPresent(), now)) {
            warn.accept(clockProblem.get() + ": check the time service (NTP)");
        }
        Optional<String> storeProblem = view.storeProblem();
        if (storeProblem.isEmpty() && storeReminder.hasWarned()) {
            info.accept("the lease store answers again");
        }
        if (storeReminder.isDue(storeProblem.isPresent(), now)) {
            warn.accept(storeProblem.get());
        }
        // without a leader, the warning above includes this
        boolean hasLeaders = leaderlessSince.isEmpty();
        if (voteReminder.isDue(hasLeaders && whyMute != null, now)) {
            warn.accept("has no vote, so that the cluster survives one failure less: " + whyMute);
        }
        peerReminders.forEach((peer, reminder) -> {
            String link = links.getOrDefault(peer, Mesh.CONNECTED);
            boolean connected = link.equals(Mesh.CONNECTED);
            if (connected && reminder.hasWarned()) {
                info.accept(peer + " is back");
            }
            if (reminder.isDue(hasLeaders && !connected, now)) {
                warn.accept(
                        peer + " has been missing for " + formatDuration(now - reminder.sinceNanos()) + ": " + link);
            }
        });
    }

    private String describeVotes(Map<NodeId, String> links, String whyMute, String election) {
        if (peerReminders.isEmpty() && whyMute == null) {
            return view.state(election);
        }
        List<String> missing = new ArrayList<>();
        for (NodeId voter : peerReminders.keySet()) {
            String link = links.getOrDefault(voter, Mesh.CONNECTED);
            if (!link.equals(Mesh.CONNECTED)) {
                missing.add(voter + " (" + link + ")");
            }
        }
        String text = roster.quorum() + " of " + roster.voters().size() + " votes are needed, ";
        int available = peerReminders.size() - missing.size() + (roster.votes(self) ? 1 : 0);
        if (whyMute != null) {
            text += "and this node has none: " + whyMute;
        } else {
            text += "and " + available + (available == 1 ? " is here" : " are here");
        }
        if (!missing.isEmpty()) {
            text += "; missing: " + String.join(", ", missing);
        }
        return whyMute != null || available < roster.quorum() ? text : text + "; " + view.state(election);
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
