package dev.regente.election.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.SlotStore;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@linkplain Schedule slots} of jobs in Kubernetes Leases. Each job has two Leases, so that its data
 * survives the deletion of either. The data is a set of named <em>rows</em>, such as {@code report} for the last run of
 * that job and {@code report/running} for its lock. Thread-safe.
 *
 * <p>Both Leases hold a copy of the same data. A change gets the next sequence number, and is written to the first copy
 * and then to the second. The second write commits the change. Each operation begins by making the copies equal. If the
 * first copy has the higher number, it overwrites the second; that completes an interrupted change, or restores a
 * deleted second copy. Otherwise the second overwrites the first. If the first copy is deleted, two changes may get the
 * same number, but they never both succeed.
 */
record KubernetesSlotStore(LeaseApiClient leases, LeaseNames names) implements SlotStore {
    private static final String SLOTS = "slots";

    /** The two Leases that store a job's runs, after they have been made equal. */
    private record Copies(Lease first, Lease second) {
        JsonNode getRow(String name) {
            return second.readAnnotation(SLOTS).path("rows").path(name);
        }
    }

    /** Returns true, because this store can also hold the lock rows that keep two runs of a job from overlapping. */
    @Override
    public boolean keepsRunsApart() {
        return true;
    }

    @Override
    public Optional<Slot> read(String job) throws IOException {
        return Optional.ofNullable(parseSlot(synchronizeCopies(job).getRow(job)));
    }

    @Override
    public boolean replace(String job, @Nullable Slot expected, Slot slot) throws IOException {
        String writer = UUID.randomUUID().toString();
        boolean isProposed = false;
        for (int attempt = 0; attempt < LeaseApiClient.ATTEMPTS; attempt++) {
            Copies copies = synchronizeCopies(job);
            JsonNode row = copies.getRow(job);
            if (row.path("writer").asText().equals(writer)) {
                return true; // another node has completed this change
            }
            if (!Objects.equals(parseSlot(row), expected)) {
                if (isProposed) {
                    throw new IOException("409 Conflict: another node updated the last run of the job " + job
                            + " at the same time, so it is unknown whether this node's update took effect");
                }
                return false;
            }
            JsonNode next = withSlot(copies.second().readAnnotation(SLOTS), job, slot, writer);
            if (leases.write(copies.first().withAnnotation(SLOTS, next)) != null) {
                isProposed = true;
                if (leases.write(copies.second().withAnnotation(SLOTS, next)) != null) {
                    return true;
                }
            }
        }
        throw leases.createTooManyConflictsException(names.slotsLeaseName(extractJobName(job), 1));
    }

    private Copies synchronizeCopies(String row) throws IOException {
        String job = extractJobName(row);
        for (int attempt = 0; attempt < LeaseApiClient.ATTEMPTS; attempt++) {
            Lease first = leases.get(names.slotsLeaseName(job, 1));
            Lease second = leases.get(names.slotsLeaseName(job, 2));
            JsonNode inFirst = first.readAnnotation(SLOTS);
            JsonNode inSecond = second.readAnnotation(SLOTS);
            if (inFirst.equals(inSecond)) {
                return new Copies(first, second);
            }
            boolean isAhead = readSequenceNumber(inFirst) > readSequenceNumber(inSecond);
            leases.write(isAhead ? second.withAnnotation(SLOTS, inFirst) : first.withAnnotation(SLOTS, inSecond));
        }
        throw leases.createTooManyConflictsException(names.slotsLeaseName(job, 1));
    }

    /** Returns the job of a row such as {@code report/running}. All rows of a job are stored in the same Leases. */
    private static String extractJobName(String row) {
        return row.split("/", 2)[0];
    }

    private static long readSequenceNumber(JsonNode content) {
        return content.path("sequence").asLong();
    }

    private static JsonNode withSlot(JsonNode content, String row, Slot slot, String writer) {
        ObjectNode next = LeaseApiClient.JSON.createObjectNode().put("sequence", readSequenceNumber(content) + 1);
        ObjectNode rows = next.putObject("rows");
        if (content.path("rows") instanceof ObjectNode before) {
            rows.setAll(before);
        }
        rows.putObject(row)
                .put("millis", slot.time().toEpochMilli())
                .put("token", slot.token())
                .put("done", slot.done())
                .put("writer", writer);
        return next;
    }

    private static @Nullable Slot parseSlot(JsonNode row) {
        return row.isMissingNode()
                ? null
                : new Slot(
                        Instant.ofEpochMilli(row.path("millis").asLong()),
                        row.path("token").asLong(),
                        row.path("done").asBoolean());
    }
}
