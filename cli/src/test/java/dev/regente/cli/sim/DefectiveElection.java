package dev.regente.cli.sim;

import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

/** The system {@code election} with its own checks, and with a defect that no fault or missing rule can cause. */
public abstract class DefectiveElection implements SystemUnderTest {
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

    /** Changes the notices of one event before the checks see them. */
    abstract void damage(List<Notice> notices);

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
        checkers.add(0, (occurrence, world) -> damage(occurrence.notices()));
        return (SystemRun) Proxy.newProxyInstance(
                SystemRun.class.getClassLoader(),
                new Class<?>[] {SystemRun.class},
                (proxy, method, arguments) ->
                        method.getName().equals("checkers") ? checkers : method.invoke(sound, arguments));
    }
}
