package dev.regente.election.schedule;

import java.sql.SQLException;
import java.time.Instant;

/** An attempt of an exactly-once job has committed some of its writes without its slot, so another attempt would repeat them. */
final class PartialCommitException extends SQLException {
    private static final long serialVersionUID = 1L;

    PartialCommitException(Instant slot) {
        super(
                "the slot " + slot
                        + " committed some of its writes before its end. A statement such as TRUNCATE or CREATE TABLE does that"
                        + " on MySQL, MariaDB, H2 and Oracle. This instance does not run the job again, because that would repeat those"
                        + " writes. Undo them, remove the statement (use DELETE for TRUNCATE), and restart; the slot then runs again");
    }
}
