/**
 * Leader election among a few servers: start with {@link dev.regente.election.Election}. What is exported here is what
 * embedding code may use; all other packages are inside and change without notice. The module is open, because the test kit's
 * simulator runs its kernels and reads their state, also from the class path.
 */
@SuppressWarnings("NotJavadoc") // Error Prone does not expect the word "open" after it
open module dev.regente.election {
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
}
