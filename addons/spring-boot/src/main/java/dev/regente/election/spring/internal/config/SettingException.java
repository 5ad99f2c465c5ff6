package dev.regente.election.spring.internal.config;

/**
 * Thrown at startup if a setting or a bean is missing or wrong. It keeps the problem and the remedy apart, for Spring
 * Boot's failure report.
 */
public final class SettingException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    public SettingException(String problem, String remedy) {
        super(problem + ": " + remedy);
        this.problem = problem;
        this.remedy = remedy;
    }

    /** Creates the exception for leader-only work in an application that has no election. */
    public static SettingException noElection(String work) {
        return new SettingException(
                "the application has " + work + ", but no election",
                "set regente.database=true or regente.peers, or give a LeaderElection bean, such as a FakeElection in tests");
    }

    /** Creates the exception for a job whose {@code exactlyOnce} guarantee cannot be given. */
    public static SettingException exactlyOnceImpossible(String job, String reason, String remedy) {
        return new SettingException(
                "@LeaderOnly(exactlyOnce = true) cannot be guaranteed for " + job + ": " + reason, remedy);
    }

    String problem() {
        return problem;
    }

    /** Returns what the user should do to fix the problem. */
    String remedy() {
        return remedy;
    }
}
