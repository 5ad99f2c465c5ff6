package dev.regente.kit;

import dev.regente.election.Election;
import dev.regente.sim.run.ScenarioRun;

/** The simulator runs the library's kernels, whose packages the library's module opens only to the simulator's modules. */
final class LibraryAccess {
    private LibraryAccess() {}

    /** Fails with advice where a simulation would fail with an {@link IllegalAccessError}. */
    static void require() {
        if (!Election.class.getModule().isExported("dev.regente.election.protocol", ScenarioRun.class.getModule())) {
            throw new IllegalStateException(
                    "election-lib is on the module path and the test kit on the class path, where"
                            + " it cannot simulate the library: put both on one path, in Maven with"
                            + " <useModulePath>false</useModulePath> for Surefire");
        }
    }
}
