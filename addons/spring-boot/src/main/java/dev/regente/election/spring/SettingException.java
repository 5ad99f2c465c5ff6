package dev.regente.election.spring;

/**
 * Thrown at startup if a setting or a bean is missing or wrong. It keeps the problem and the remedy apart, for Spring
 * Boot's failure report.
 */
final class SettingException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    SettingException(String problem, String remedy) {
        super(problem + ": " + remedy);
        this.problem = problem;
        this.remedy = remedy;
    }

    /** Returns the exception for leader-only work in an application that has no election. */
    static SettingException noElection(String work) {
        return new SettingException(
                "the application has " + work + ", but no election",
                "set regente.database=true or regente.peers, or give a LeaderElection bean, such as a FakeElection in tests");
    }

    String problem() {
        return problem;
    }

    /** Returns what to do. */
    String remedy() {
        return remedy;
    }
}
