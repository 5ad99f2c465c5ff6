/**
 * Leader election among a few servers: start with {@link dev.regente.election.Election}. What is exported here is what
 * embedding code may use; all other packages are inside and change without notice.
 */
@SuppressWarnings("module") // the simulator is built later
module dev.regente.election {
    requires org.slf4j;
    // each only for what is named after it: without it, the rest works
    requires static transitive java.sql; // JdbcGuard, JdbcSlots
    requires static java.management; // ElectionJmx
    requires static jdk.httpserver; // ElectionHttp
    requires static jdk.jfr; // JfrMetrics
    requires static org.jspecify; // tells compilers and editors where null is allowed

    exports dev.regente.election;
    exports dev.regente.election.clocks;
    exports dev.regente.election.fencing;
    exports dev.regente.election.kernel;
    exports dev.regente.election.lease;
    exports dev.regente.election.observe;
    exports dev.regente.election.schedule;
    exports dev.regente.election.tls;

    // for the simulator, which runs the kernels and reads their state
    opens dev.regente.election.bully to
            dev.regente.sim,
            dev.regente.sim.core;
    opens dev.regente.election.clocks to
            dev.regente.sim,
            dev.regente.sim.core;
    opens dev.regente.election.confirmation to
            dev.regente.sim,
            dev.regente.sim.core;
    opens dev.regente.election.files to
            dev.regente.sim,
            dev.regente.sim.core;
    opens dev.regente.election.kernel to
            dev.regente.sim,
            dev.regente.sim.core;
    opens dev.regente.election.lease.kernel to
            dev.regente.sim,
            dev.regente.sim.core;
    opens dev.regente.election.protocol to
            dev.regente.sim,
            dev.regente.sim.core;
    opens dev.regente.election.random to
            dev.regente.sim,
            dev.regente.sim.core;
    opens dev.regente.election.recording to
            dev.regente.sim,
            dev.regente.sim.core;
    opens dev.regente.election.ring to
            dev.regente.sim,
            dev.regente.sim.core;
}
