package dev.regente.election.schedule;

import dev.regente.election.platform.Log;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.schedule.kernel.DueSlots;
import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
import dev.regente.election.schedule.kernel.JobStateRow.ScheduleVersion;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * A job's schedule in the time zone that the store remembers. If a schedule {@linkplain Schedule#inDefaultZone depends
 * on the default zone}, the first node stores its own zone, and all others use that one, so that all have the same
 * slots. Any thread may call {@link #next}.
 */
final class SharedZoneSchedule implements Schedule {
    private static final Log LOG = Log.of(ScheduledJob.class);
    private static final String ZONE = "/zone";

    private final Schedule given;
    private final JobRows rows;
    private final ZoneId ownZone = ZoneId.systemDefault();

    private volatile Schedule inForce;
    private boolean isSettled;

    SharedZoneSchedule(Schedule given, JobRows rows) {
        this.given = given;
        this.rows = rows;
        this.inForce = given;
        this.isSettled = given.equals(given.inDefaultZone(ZoneOffset.UTC));
    }

    @Override
    public @Nullable Instant next(Instant after) {
        return inForce.next(after);
    }

    /** Reads the zone from the store, or stores this node's. Returns false while the zone is not known. */
    boolean trySettle(boolean leads) throws IOException, SQLException {
        if (isSettled) {
            return true;
        }
        Slot stored = rows.readNote(ZONE).orElse(null);
        if (stored == null && (leads || agreesWithLastLeader())) {
            stored = rows.replaceNote(ZONE, null, encode(ownZone))
                    ? encode(ownZone)
                    : rows.readNote(ZONE).orElse(null);
        }
        if (stored == null) {
            return false;
        }
        ZoneId zone = decode(stored);
        inForce = given.inDefaultZone(zone);
        isSettled = true;
        if (!stored.equals(encode(ownZone)) && computeFingerprint(inForce) != computeFingerprint(given)) {
            LOG.warn(
                    "{} runs in the time zone {}, in which it was first scheduled, although this instance has {}. To"
                            + " choose the zone, name it in the schedule, as in @Scheduled(zone = \"{}\")",
                    rows.job(),
                    zone,
                    ownZone,
                    ownZone);
        }
        return true;
    }

    /** A leader whose schedule names its zone stores none. A follower must not move the slots of that leader's job. */
    private boolean agreesWithLastLeader() throws IOException, SQLException {
        return !(rows.read(RowKey.SCHEDULE) instanceof ScheduleVersion stored)
                || stored.fingerprint() == computeFingerprint(given);
    }

    private static long computeFingerprint(Schedule schedule) {
        return new DueSlots(schedule::next).computeFingerprint();
    }

    private static Slot encode(ZoneId zone) {
        return zone.normalized() instanceof ZoneOffset fixed
                ? new Slot(Instant.ofEpochSecond(fixed.getTotalSeconds()), 0, true)
                : new Slot(Instant.EPOCH, JobRows.hash(zone.getId()), true);
    }

    private static ZoneId decode(Slot row) throws IOException {
        if (row.token() == 0) {
            return ZoneOffset.ofTotalSeconds((int) row.time().getEpochSecond());
        }
        return ZoneId.getAvailableZoneIds().stream()
                .filter(name -> JobRows.hash(name) == row.token())
                .findFirst()
                .map(ZoneId::of)
                .orElseThrow(() -> new IOException("the job's stored time zone is unknown to this Java version. Update"
                        + " Java, or name the zone in the schedule"));
    }
}
