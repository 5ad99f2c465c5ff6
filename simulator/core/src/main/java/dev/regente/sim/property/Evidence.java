package dev.regente.sim.property;

import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.SpellingSuggestions;
import dev.regente.sim.scenario.Subject;
import dev.regente.sim.scenario.Units;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The {@link Subject}s that a run or a search has contained, or that its algorithm is known to produce. Not
 * thread-safe.
 *
 * <p>A fault hits nothing if it finds no node, link, message or disk write to act on. A link to a node that is down
 * does not count, nor does a message that is lost anyway. A fault whose {@code when} denies a moment, such as
 * {@code not elected(5)}, counts as idle too, because it waits for nothing. An expectation is not tested if:
 *
 * <ul>
 *   <li>its subject is missing, such as a leader for {@code one-leader-at-a-time}, a follower for {@code one-view}, or
 *       the {@code from} of a {@code leads-to};
 *   <li>the run ends before its deadline, and it could still fail. For a {@code leads-to}, one earlier wait that has
 *       ended is enough; if it waits for an election or a working cluster, that wait must have ended after the last
 *       fault;
 *   <li>it denies an event that the algorithm is not known to produce, as {@code not sent(ELECTON)} does. Of your own
 *       kernel, the simulator knows what it did in the run, and the message records that its Java class declares;
 *   <li>it denies a moment anywhere but under {@code always}, or all expectations are for other levels.
 * </ul>
 */
public final class Evidence {
    private final Set<Subject> subjects = EnumSet.of(Subject.RUNNING_NODE);
    private final Set<String> messageTypes = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> explanations = new TreeSet<>();
    private long calmSinceNanos;
    private long longestCalmNanos;

    /** Creates the evidence of a run in which nothing has happened. */
    public Evidence() {}

    /** Adds subjects. */
    public void add(Subject... more) {
        Collections.addAll(subjects, more);
    }

    /** Adds a type of message that the algorithm can send. */
    public void addMessageType(String type) {
        messageTypes.add(type);
    }

    /** Adds the key of an explanation that the algorithm can give. */
    public void addExplanation(String key) {
        explanations.add(key);
    }

    /** Adds what a published notice shows. */
    public void addNotice(Notice notice) {
        if (notice instanceof ElectionNotice.Elected elected) {
            add(Subject.LEADER, Subject.ELECTION);
            if (elected.token() != 0) {
                add(Subject.TERM);
            }
        } else if (notice instanceof ElectionNotice.LeaderChanged changed && changed.leader() != null) {
            add(Subject.FOLLOWER, Subject.ANNOUNCEMENT);
        } else if (notice instanceof ElectionNotice.Revoked) {
            add(Subject.ENDED_LEADERSHIP);
        } else if (notice instanceof ElectionNotice.Suspected) {
            add(Subject.SUSPICION);
        } else if (notice instanceof ElectionNotice.Trusted) {
            add(Subject.TRUST);
        }
    }

    /** Adds what an event shows, apart from its messages. */
    void addEvent(Occurrence occurrence, World world) {
        occurrence.notices().forEach(this::addNotice);
        occurrence.explanations().forEach(each -> addExplanation(each.key()));
        longestCalmNanos = Math.max(longestCalmNanos, world.now() - calmSinceNanos);
        calmSinceNanos = occurrence.isFaultOrRepair() ? world.now() : calmSinceNanos;
        switch (occurrence.kind()) {
            case CRASHED, PAUSED, NETWORK -> add(Subject.UNREACHABLE_PEER);
            case STARTED -> {
                if (world.incarnation(occurrence.node()) > 1) {
                    add(Subject.RESTART);
                }
            }
            case DISK -> {
                if (occurrence.change() == Occurrence.Change.DISK_LOST) {
                    add(Subject.LOST_DISK);
                }
            }
            default -> {}
        }
    }

    /** Returns why a property that has held was not tested; empty if it was. */
    public Optional<String> explainUntested(Proposition what, Scenario.Cluster cluster) {
        long boundNanos = LibrarySettings.agreementBoundNanos(cluster);
        String name = what.arguments().isEmpty() ? "" : what.arguments().get(0);
        return what.subjects().stream()
                .filter(subject -> !switch (subject) {
                    case MESSAGE -> name.equals("any") || messageTypes.contains(name);
                    case EXPLANATION -> explanations.contains(name);
                    case CALM_PERIOD -> longestCalmNanos > boundNanos;
                    case UNREACHABLE_PEER ->
                        subjects.contains(subject) || !cluster.down().isEmpty();
                    default -> subjects.contains(subject);
                })
                .findFirst()
                .map(subject -> subject.describeAbsence()
                        + switch (subject) {
                            case MESSAGE -> formatUnknown(name, messageTypes);
                            case EXPLANATION -> formatUnknown(name, explanations);
                            case CALM_PERIOD -> " " + Units.formatDuration(boundNanos);
                            default -> "";
                        });
    }

    private static String formatUnknown(String name, Set<String> known) {
        return " " + name + SpellingSuggestions.formatSuggestion(name, List.copyOf(known));
    }
}
