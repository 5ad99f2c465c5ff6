package dev.regente.kit;

import dev.regente.election.kernel.Notice;
import java.util.List;

/** A stage of a {@link SimulatedNode#write}, which a counterexample shows and at which faults are aimed. */
record WriteNotice(Stage stage, int node, long begunNanos, String value) implements Notice {

    enum Stage {
        BEGUN,
        DONE,
        REFUSED
    }

    WriteNotice at(Stage next) {
        return new WriteNotice(next, node, begunNanos, value);
    }

    /** Returns the beginning and the end of the last two writes that took effect, which usually explain a failure. */
    static List<Notice> findLastWrites(List<Notice> published) {
        List<WriteNotice> all = published.stream()
                .filter(WriteNotice.class::isInstance)
                .map(WriteNotice.class::cast)
                .toList();
        List<WriteNotice> done =
                all.stream().filter(write -> write.stage() == Stage.DONE).toList();
        List<WriteNotice> last = done.subList(Math.max(0, done.size() - 2), done.size());
        return all.stream()
                .filter(write -> last.contains(write.at(Stage.DONE)))
                .map(Notice.class::cast)
                .toList();
    }

    @Override
    public String toString() {
        return switch (stage) {
            case BEGUN -> "WriteBegun[" + value + "]";
            case DONE -> "WriteDone[" + value + "]";
            case REFUSED -> "WriteRefused[" + value + "]";
        };
    }
}
