/**
 * Leader election among a few servers: start with {@link dev.regente.election.Election}. Applications may use the
 * exported packages; all other packages are internal and change without notice. The module is open, because the test
 * kit's simulator runs its kernels and reads their state, also from the class path.
 */
@SuppressWarnings("NotJavadoc") // Error Prone does not expect the word "open" after it
open module dev.regente.election {
    requires org.slf4j;
    // These modules are optional. Each is needed only by the classes that are named beside it.
    requires static transitive java.sql; // JdbcGuard, JdbcSlots
    requires static java.management; // ElectionJmx
    requires static jdk.httpserver; // ElectionHttp
    requires static jdk.jfr; // JfrMetrics
    requires static org.jspecify; // tells compilers and editors where null is allowed

    exports dev.regente.election;
    exports dev.regente.election.fencing;
    exports dev.regente.election.kernel;
    exports dev.regente.election.lease;
    exports dev.regente.election.observe;
    exports dev.regente.election.schedule;
    exports dev.regente.election.tls;
}
