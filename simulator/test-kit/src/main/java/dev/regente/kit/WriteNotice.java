package dev.regente.kit;

import dev.regente.election.kernel.Notice;
import java.util.ArrayList;
import java.util.List;

/** A stage of a {@link SimulatedNode#write} or {@link SimulatedNode#call}, which a counterexample shows and at which faults are aimed. */
record WriteNotice(Stage stage, int node, long begunNanos, String value) implements Notice {

    enum Stage {
        BEGUN("WriteBegun", ""),
        DONE("WriteDone", "done"),
        REFUSED("WriteRefused", "refused"),
        CALL_BEGUN("CallBegun", ""),
        CALL_DONE("CallDone", "done"),
        CALL_REFUSED("CallRefused", "refused"),
        CALL_LOST("CallFailedBeforeEffect", "failed before its effect"),
        ANSWER_LOST("CallFailedAfterEffect", "failed after its effect");

        private final String label;
        final String outcome;

        Stage(String label, String outcome) {
            this.label = label;
            this.outcome = outcome;
        }

        boolean isBeginning() {
            return this == BEGUN || this == CALL_BEGUN;
        }

        boolean hasEffect() {
            return this == DONE || this == CALL_DONE || this == ANSWER_LOST;
        }
    }

    boolean isSameWrite(WriteNotice other) {
        return equals(other.at(stage));
    }

    WriteNotice at(Stage next) {
        return new WriteNotice(next, node, begunNanos, value);
    }

    /**
     * Returns the beginning and the end of the writes that usually explain a failure: the last two that took effect, and
     * the one that the last repeats.
     */
    static List<Notice> findLastWrites(List<Notice> published) {
        List<WriteNotice> all = published.stream()
                .filter(WriteNotice.class::isInstance)
                .map(WriteNotice.class::cast)
                .toList();
        List<WriteNotice> done =
                all.stream().filter(write -> write.stage().hasEffect()).toList();
        List<WriteNotice> last = new ArrayList<>(done.subList(Math.max(0, done.size() - 2), done.size()));
        List<WriteNotice> alike = done.stream()
                .filter(write -> write.value().equals(done.get(done.size() - 1).value()))
                .toList();
        if (alike.size() == 2) {
            last.addAll(alike);
        }
        return all.stream()
                .filter(write -> last.stream().anyMatch(write::isSameWrite))
                .map(Notice.class::cast)
                .toList();
    }

    @Override
    public String toString() {
        return stage.label + "[" + value + "]";
    }
}
