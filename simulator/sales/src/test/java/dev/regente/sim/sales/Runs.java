package dev.regente.sim.sales;

/** The number of runs in the long variant of the tests. */
final class Runs {
    private Runs() {}

    /** Returns the number of schedules in the long form, 0 in a usual build: {@code -Dregente.long=2000}, or 2000 if empty. */
    static int longRuns() {
        String value = System.getProperty("regente.long");
        if (value == null || value.equals("false")) {
            return 0;
        }
        return value.isEmpty() || value.equals("true") ? 2_000 : Integer.parseInt(value);
    }
}
