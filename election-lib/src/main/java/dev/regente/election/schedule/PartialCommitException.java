package dev.regente.election.schedule;

import java.sql.SQLException;
import java.time.Instant;

/**
 * Thrown when a failed attempt of an exactly-once job has committed some of its writes. A retry would repeat those
 * writes, so the job stops.
 */
final class PartialCommitException extends SQLException {
    private static final long serialVersionUID = 1L;

    PartialCommitException(Instant slot) {
        super("the run scheduled for " + slot
                + " committed some of its writes before it failed. A statement such as TRUNCATE or CREATE"
                + " TABLE commits implicitly on MySQL, MariaDB, H2 and Oracle. This instance has stopped"
                + " the job, because a retry would repeat those writes. Undo them, remove the statement"
                + " (use DELETE for TRUNCATE), and restart; the run is then retried");
    }
}
