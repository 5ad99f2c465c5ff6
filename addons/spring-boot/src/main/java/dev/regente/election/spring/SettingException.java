package dev.regente.election.spring;

/** Thrown at the start if a setting or a bean of the application is missing. */
final class SettingException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    SettingException(String problem, String remedy) {
        super(problem + ": " + remedy);
        this.problem = problem;
        this.remedy = remedy;
    }

    /** Returns the refusal of work that would run on all nodes. */
    static SettingException noElection(String work) {
        return new SettingException(
                "there are " + work + " and no election",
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
