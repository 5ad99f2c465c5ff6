package dev.regente.cli.sim;

import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.Nominator;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Program;
import dev.regente.sim.election.ElectionProgram;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** The system {@code election} with its own checks, and with a defect that no fault or missing rule can cause. */
public abstract class DefectiveElection implements SystemUnderTest {
    private static final long SECOND = 1_000_000_000;

    /** A leader does not warn before it loses its leadership. */
    public static final class NeverWarns extends DefectiveElection {
        @Override
        void damage(List<Notice> notices) {
            notices.removeIf(ElectionNotice.AtRisk.class::isInstance);
        }
    }

    /** A leader reports the end of its leadership before the beginning. */
    public static final class RevokesFirst extends DefectiveElection {
        @Override
        void damage(List<Notice> notices) {
            for (Notice notice : List.copyOf(notices)) {
                if (notice instanceof ElectionNotice.Elected elected) {
                    notices.add(0, new ElectionNotice.Revoked(elected.token(), ElectionNotice.Reason.STEPPED_DOWN));
                }
            }
        }
    }

    /** A node reports a short leadership of its own when it learns of another leader. */
    public static final class ElectsFollowers extends DefectiveElection {
        @Override
        void damage(List<Notice> notices) {
            if (notices.stream().anyMatch(ElectionNotice.LeaderChanged.class::isInstance)
                    && notices.stream().noneMatch(ElectionNotice.Elected.class::isInstance)) {
                notices.add(new ElectionNotice.Elected(0));
                notices.add(new ElectionNotice.Revoked(0, ElectionNotice.Reason.STEPPED_DOWN));
            }
        }
    }

    /** A node whose election would begin does nothing, and sets no timer. */
    public static final class NeverBegins extends DefectiveElection {
        @Override
        Program damage(Program program) {
            ElectionProgram real = (ElectionProgram) program;
            return new Program() {
                @Override
                public List<Part<?>> parts(NodeId node) {
                    return List.of(new Part<>(
                            ElectionProgram.PART,
                            new ElectionKernel(
                                    real.settings().apply(node),
                                    confirmation -> mock(Nominator.class, RETURNS_MOCKS),
                                    Set.of())));
                }
            };
        }
    }

    /** A node drops the messages of the ring. */
    public static final class DropsLaps extends DefectiveElection {
        @Override
        void damage(Occurrence occurrence) {
            if (occurrence.message() instanceof ElectionMessage message
                    && message.body() instanceof ElectionMessage.Nominate) {
                occurrence.sent().clear();
                occurrence.explanations().clear();
            }
        }
    }

    /** Each message that is sent after 2 s counts ten thousand times. */
    public static final class Floods extends DefectiveElection {
        @Override
        void damage(Occurrence occurrence) {
            if (occurrence.atNanos() > 2 * SECOND && !occurrence.sent().isEmpty()) {
                occurrence
                        .sent()
                        .addAll(Collections.nCopies(10_000, occurrence.sent().getFirst()));
            }
        }
    }

    /** The heartbeats of each round seem to answer the acknowledgements of the round before. */
    public static final class Echoes extends DefectiveElection {
        @Override
        void damage(Occurrence occurrence) {
            if (occurrence.kind() == Occurrence.Kind.RECEIVED
                    && occurrence.messageType().equals("ACK")) {
                for (int ahead = 1; ahead <= 4; ahead++) {
                    occurrence
                            .sent()
                            .add(new Occurrence.Sent(
                                    occurrence.from(),
                                    "echo",
                                    "ECHO",
                                    Occurrence.Fate.LOST,
                                    occurrence.messageNumber() + ahead));
                }
            }
        }
    }

    /** Changes the notices of one event before the checks see them. */
    void damage(List<Notice> notices) {}

    /** Changes one event before the checks see it. */
    void damage(Occurrence occurrence) {
        damage(occurrence.notices());
    }

    /** Returns the program that the nodes run. */
    Program damage(Program program) {
        return program;
    }

    @Override
    public String name() {
        return getClass().getSimpleName();
    }

    @Override
    public String description() {
        return "an election with a planted defect";
    }

    @Override
    public SystemRun open(Scenario scenario) {
        SystemRun sound = new ElectionSystem().open(scenario);
        List<Checker> checkers = new ArrayList<>(sound.checkers());
        checkers.add(0, (occurrence, world) -> damage(occurrence));
        Program program = damage(sound.program());
        return (SystemRun) Proxy.newProxyInstance(
                SystemRun.class.getClassLoader(),
                new Class<?>[] {SystemRun.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "checkers" -> checkers;
                    case "program" -> program;
                    default -> method.invoke(sound, arguments);
                });
    }
}
