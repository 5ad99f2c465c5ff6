package dev.regente.drill;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * One step of a drill. It hits the instance that runs the job, or that ran it last.
 *
 * <p>A fault counts as "during a run" only if PostgreSQL shows the run's transaction as open after the process has been
 * stopped. Otherwise the drill tries the next run.
 *
 * @param moment from 0 to 1: how late in the run, or in the time between two runs, the fault begins
 */
record Fault(Kind kind, double moment) {
    enum Kind {
        KILL_IN_RUN("kill during a run", true),
        KILL_BETWEEN_RUNS("kill between runs", false),
        SHORT_PAUSE_IN_RUN("short pause during a run", true),
        LONG_PAUSE_IN_RUN("long pause during a run", true),
        LONG_PAUSE_BETWEEN_RUNS("long pause between runs", false),
        DEPLOYMENT("rolling deployment, begun during a run", true);

        final String title;
        final boolean isInRun;

        Kind(String title, boolean isInRun) {
            this.title = title;
            this.isInRun = isInRun;
        }
    }

    /** Returns each of these kinds once per round. The seed decides their order and their moments. */
    static List<Fault> sequence(long seed, int rounds, Kind... kinds) {
        Random random = new Random(seed);
        List<Fault> faults = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            for (Kind kind : kinds) {
                faults.add(new Fault(kind, random.nextDouble()));
            }
        }
        Collections.shuffle(faults, random);
        return faults;
    }
}
