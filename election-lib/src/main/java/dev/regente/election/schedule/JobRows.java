package dev.regente.election.schedule;

/** The names under which a job keeps more than its last slot in a {@link SlotStore}. */
final class JobRows {
    private JobRows() {}

    /** Returns the name of a job, or refuses it. */
    static String checkName(String job) {
        if (job.isEmpty() || job.length() > SlotStore.LONGEST_NAME) {
            throw new IllegalArgumentException(
                    "the name of a job has 1 to " + SlotStore.LONGEST_NAME + " characters, not " + job.length());
        }
        return job;
    }

    /** Returns the name of a row of this job. A name that would be too long is shortened, and stays unique. */
    static String name(String job, String row) {
        String full = job + "/" + row;
        if (full.length() <= SlotStore.LONGEST_NAME) {
            return full;
        }
        String end = "~" + Integer.toHexString(job.hashCode()) + "/" + row;
        return job.substring(0, SlotStore.LONGEST_NAME - end.length()) + end;
    }
}
