package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.platform.ManualTimers;
import dev.regente.election.protocol.ElectionAsk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class EligibilityCombinerTest {
    private static final long S = 1_000_000_000L;

    private final ManualTimers timers = new ManualTimers();
    private final List<ElectionAsk> asked = new ArrayList<>();
    private boolean leads;
    private LeadershipObjection node = LeadershipObjection.NONE;
    private LeadershipObjection own = LeadershipObjection.NONE;
    private final EligibilityCombiner objections =
            new EligibilityCombiner(List.of(check(() -> node), check(() -> own)), () -> leads, asked::add);

    /** A check that answers at once. */
    private EligibilityWatch check(Callable<LeadershipObjection> question) {
        EligibilityWatch.Check check =
                new EligibilityWatch.Check(question, Duration.ofSeconds(1), Duration.ofSeconds(5));
        return new EligibilityWatch("n1", check, timers, Runnable::run, Runnable::run);
    }

    private ElectionAsk last() {
        return asked.get(asked.size() - 1);
    }

    @Test
    void oneObjectionMakesNodeIneligible() {
        objections.start();
        assertThat(last()).isEqualTo(new ElectionAsk.Eligible(true, ""));
        node = new LeadershipObjection("no database", false);
        timers.advance(S);
        assertThat(last()).isEqualTo(new ElectionAsk.Eligible(false, "no database"));
        assertThat(objections.applyRequest(new ElectionAsk.Eligible(false, "cold cache")))
                .isEqualTo(new ElectionAsk.Eligible(false, "cold cache; no database"));
        node = LeadershipObjection.NONE;
        timers.advance(S);
        assertThat(last()).isEqualTo(new ElectionAsk.Eligible(false, "cold cache"));
        assertThat(objections.applyRequest(new ElectionAsk.Eligible(true, "warm")))
                .isEqualTo(new ElectionAsk.Eligible(true, "warm"));
    }

    @Test
    void leaderStepsDownOnlyIfItMustNotLead() {
        objections.start();
        leads = true;
        own = new LeadershipObjection("cold cache", false);
        timers.advance(S);
        assertThat(last()).isEqualTo(new ElectionAsk.Eligible(false, "cold cache"));
        own = new LeadershipObjection("no database", true);
        timers.advance(S);
        assertThat(asked.subList(asked.size() - 2, asked.size()))
                .containsExactly(
                        new ElectionAsk.Eligible(false, "no database"), new ElectionAsk.StepDown(0, "no database"));
    }

    /** It would shorten a step-down that the application asked for. */
    @Test
    void followerIsNotAskedToStepDown() {
        own = new LeadershipObjection("no database", true);
        objections.start();
        assertThat(asked).noneMatch(ElectionAsk.StepDown.class::isInstance);
        // it won before the check failed, and was confirmed afterwards
        leads = true;
        objections.onElected();
        assertThat(last()).isEqualTo(new ElectionAsk.StepDown(0, "no database"));
    }

    @Test
    void stoppedElectionGetsNoRequests() {
        objections.start();
        objections.stop();
        asked.clear();
        own = new LeadershipObjection("no database", true);
        timers.advance(10 * S);
        assertThat(asked).isEmpty();
    }
}
