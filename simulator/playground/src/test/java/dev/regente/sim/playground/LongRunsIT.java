package dev.regente.sim.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A change costs the simulator little, however long the run before it is. The tests count work, and measure no time. */
class LongRunsIT extends PlaygroundFixture {
    /** A token circles without a pause. */
    private static final String CIRCLING = """
            until: 3s
            cluster: { algorithm: chang-roberts, safety: classic, ids: [3, 1, 2], heartbeat: off, starters: [3] }
            network: { latency: 1ms }
            faults: [{ when: sent(ELECTION 1->2), crash: 3 }]
            """;

    /** Opens the run, and then notes in {@code asked} each request, and in {@code sent} how many events the simulator sends. */
    private void openCircling() {
        openPlayground();
        browser.executeScript("return playground.page.open({yaml: arguments[0], whole: true})", CIRCLING);
        browser.await("playground.page.run.course.over");
        assertThat(browser.evaluateLong("playground.page.run.film.at.length")).isGreaterThan(2500);
        browser.executeScript("""
                const {page} = playground, {engine} = page.run, {call} = engine;
                page.tick = page.frame = () => {}; // it computes nothing by itself
                Object.assign(window, {asked: [], sent: 0});
                engine.call = async (what, request) => {
                  const state = await call(what, request);
                  asked.push(request.do ?? request.all?.map(each => each.do).join() ?? what);
                  sent += state.trace.split('{"event":').length - 1;
                  return state;
                };""");
    }

    private void change(int millis, String actions) {
        showAt(Integer.toString(millis));
        browser.evaluate("playground.page.actions.change('any', " + actions + ")");
        assertThat(browser.readText("#said")).isEmpty();
    }

    private void assertTraceIsThatOfAWholeReplay() {
        assertThat(browser.evaluate("""
                (async ({run}) => {
                  while (!run.course.over) await run.ahead(0);
                  const {yaml, choices, film} = run.course;
                  run.at = null;
                  return film.text === (await run.engine.open({yaml, choices, at: 3e9, brief: true})).trace;
                })(playground.page)""")).isEqualTo(true);
    }

    @Test
    void changeSendsNoEarlierEventAgain() {
        openCircling();
        change(2000, "[{do: 'cut', what: 1, other: 2}]");
        browser.evaluate("playground.page.actions.undo()");
        change(2500, "waiting => [{do: 'lose', what: waiting.find(each => each.kind === 'message').id}]");
        assertThat(browser.evaluateLong("sent")).isBetween(1L, 10L);
        assertTraceIsThatOfAWholeReplay();

        change(3000, "[{do: 'crash', what: 1}]");
        assertTraceIsThatOfAWholeReplay();
    }

    @Test
    void listOfPendingEventsLeavesTheSimulatorWhereTheChangeBegins() {
        openCircling();
        browser.evaluate("playground.page.run.waiting(2000)");
        change(2000, "[{do: 'crash', what: 1}]");
        assertThat(browser.evaluate("asked")).isEqualTo(List.of("branch", "branch,crash"));
        assertTraceIsThatOfAWholeReplay();
    }

    @Test
    void simulatorPreparesForAChangeOfALongRunOfFewNodes() {
        openCircling();
        assertThat(browser.evaluate("""
                (async ({run}, {LONG}) => {
                  Run.LONG = 2500;
                  try { for (let i = 0; i < 3; i++) await run.ahead(2000); } finally { Run.LONG = LONG; }
                  return [...asked, run.film.events(2000) - 1 === run.course.prepared];
                })(playground.page, Run)""")).isEqualTo(List.of("prepare", true));
        change(2100, "[{do: 'crash', what: 1}]");
        assertTraceIsThatOfAWholeReplay();
    }
}
