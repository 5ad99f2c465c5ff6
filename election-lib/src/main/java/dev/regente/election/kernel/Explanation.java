package dev.regente.election.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The reason why something was refused, ignored or done, as a key with named values. {@link #toString} prints it like
 * {@code ignored-vote, term=6, from=n2, barrier=n3, remainingMillis=800}, and {@link #toSentence} translates it into
 * English.
 *
 * @param key what happened, in lower case with hyphens; logs, documents and checkers all use the same key
 * @param details names and values, in the order of printing
 */
public record Explanation(String key, List<Detail> details) {
    /**
     * The key that says that an election was not started yet. Programs can rely on all the key constants of this class.
     */
    public static final String NOT_STARTED = "not-started";
    /** The key that says that an election was stopped or closed, or that its node has failed. */
    public static final String STOPPED = "stopped";
    /** The key that says that a node has left the election because its disk cannot be written. */
    public static final String HALTED = "halted";
    /** The key that says that a node's event loop has not answered within a second. */
    public static final String DOES_NOT_ANSWER = "does-not-answer";
    /**
     * The key that says that a node's application has missed a change of the leadership, because a callback does not
     * return.
     */
    public static final String CALLBACK_STUCK = "callback-stuck";
    /** The key that says that the leader's task was asked to stop, and has not returned within its limit. */
    public static final String TASK_STUCK = "task-stuck";
    /** The key that says that an election is running, but this node knows no leader. */
    public static final String NO_LEADER = "no-leader";
    /**
     * The key that says that a voter may not vote at present. The same string is also the name of a detail: in an
     * explanation of an election's state, that detail gives the reason why the node may not vote.
     */
    public static final String NON_VOTING = "mute";
    /** The name of a detail that says in plain English why the node may not vote. A running node adds it to {@link #NON_VOTING}. */
    public static final String NON_VOTING_IN_WORDS = "inWords";
    /**
     * The key that says that this node has stopped for good, because its data directory is older than the cluster's
     * current list of members.
     */
    public static final String STALE_DISK = "stale-disk";
    /** The key that says that this node ignores a peer whose history of membership changes conflicts with its own. */
    public static final String OTHER_HISTORY = "other-history";
    /**
     * The key that says that a node was asked to replace a lost data directory, although it can already vote with its
     * directory.
     */
    public static final String NOTHING_TO_REPLACE = "nothing-to-replace";
    /**
     * The name of a detail that says for how many milliseconds a voter still honours an earlier lease, and so cannot
     * support the leader that it knows. The node is not ready meanwhile.
     */
    public static final String EARLIER_LEASE_MILLIS = "earlierLeaseMillis";
    /**
     * The name of a detail of a named election that waits for other voters to open it. The detail lists these voters,
     * which are connected. Such an election does not make the node unready.
     */
    public static final String NOT_OPEN_ON = "notOpenOn";
    /**
     * The name of a detail of a voter that gets nothing from the leader, and knows it only through other nodes. The detail
     * names the leader.
     */
    public static final String HEARSAY = "hearsay";
    /**
     * The name of a detail of a node whose lease store has failed for a whole lease. The detail describes the failure.
     * The node is no candidate, and is not ready.
     */
    public static final String STORE_OUTAGE = "storeOutage";
    /** The name of a detail that lists the voters that ignore this one, because they know another data directory of it. */
    public static final String IGNORED_BY = "ignoredBy";

    /** One named value. If the value is a duration, the name ends in its unit, as in {@code remainingMillis}. */
    public record Detail(String name, String value) {
        @Override
        public String toString() {
            return name + "=" + value;
        }
    }

    /** Copies the list. */
    public Explanation {
        details = List.copyOf(details);
    }

    /** Creates an explanation without details. */
    public static Explanation of(String key) {
        return new Explanation(key, List.of());
    }

    /**
     * Creates an explanation with details, which are given as alternating names and values: {@code of("refused-vote",
     * "term", 6, "from", from)}.
     *
     * @throws IllegalArgumentException if a value is missing
     */
    public static Explanation of(String key, @Nullable Object... details) {
        if (details.length % 2 != 0) {
            throw new IllegalArgumentException("details must be pairs of name and value, but there is no value for "
                    + details[details.length - 1]);
        }
        List<Detail> all = new ArrayList<>();
        for (int i = 0; i < details.length; i += 2) {
            all.add(new Detail((String) details[i], String.valueOf(details[i + 1])));
        }
        return new Explanation(key, all);
    }

    /** Returns this explanation with one more value, printed by {@code String.valueOf}. */
    public Explanation with(String name, @Nullable Object value) {
        List<Detail> more = new ArrayList<>(details);
        more.add(new Detail(name, String.valueOf(value)));
        return new Explanation(key, more);
    }

    /** Returns the value of the first detail with this name; empty if there is none. */
    public Optional<String> detail(String name) {
        return details.stream()
                .filter(each -> each.name().equals(name))
                .map(Detail::value)
                .findFirst();
    }

    /**
     * Returns this explanation in plain English, for a log line or a status page: "No leader: 1 of 3 voters is
     * reachable, and 2 are needed." The result is one line of one or more sentences. Its wording may change in any
     * release, so programs should read {@link #key} and {@link #detail} instead.
     */
    public String toSentence() {
        return new ExplanationSentences(this).formatText();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(key);
        details.forEach(detail -> text.append(", ").append(detail));
        return text.toString();
    }
}
