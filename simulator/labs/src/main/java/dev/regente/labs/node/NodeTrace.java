package dev.regente.labs.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.TraceLog;
import dev.regente.election.protocol.JsonLine;
import dev.regente.election.protocol.RecordingKernel;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.trace.TraceRelabeler;
import dev.regente.sim.view.TraceFile;
import java.io.IOException;
import java.nio.file.Path;

/** Writes the trace of a lab's node as {@code regente node} does, for {@code sim view}. */
public final class NodeTrace implements AutoCloseable {
    private static final long FILE_BYTES = 20_000_000;
    private static final int OLDER_FILES = 2;

    private final TraceLog log;
    private String lastLine;
    private long startNanos;
    private int unfinishedEvents;

    /** Opens the file, or records nothing if it is null. */
    public NodeTrace(Path file, LocalizedTexts texts) {
        try {
            log = file == null ? null : TraceLog.open(file, FILE_BYTES, OLDER_FILES);
        } catch (IOException e) {
            throw new IllegalArgumentException(texts.format("node-trace", file, e.getMessage()), e);
        }
    }

    /** Returns the kernel to run in place of the given one; {@code className} is the class that the lab asks for. */
    public Kernel<Object> record(Kernel<Object> kernel, String className, LabPeers peers) {
        if (log == null) {
            return kernel;
        }
        RecordingKernel.Subject subject = new RecordingKernel.Subject(
                className,
                peers.self().number(),
                peers.ring().stream().map(NodeId::number).toList(),
                "lab",
                "class:" + className,
                "");
        return new RecordingKernel<>(
                kernel,
                subject,
                StudentMessageCodec::typeOf,
                System::currentTimeMillis,
                line -> write(TraceRelabeler.relabel(line, peers.labels(), true)));
    }

    private synchronized void write(String line) {
        if (lastLine == null) {
            startNanos = System.nanoTime();
        }
        lastLine = line;
        log.accept(line);
    }

    /** Leaves a gap for an event whose handler does not return, so that its message is not taken for lost. */
    public synchronized void countUnfinishedEvent() {
        unfinishedEvents++;
    }

    /** Records that the node stops, which no other trace shows if it is the last one, and closes the file. */
    @Override
    public synchronized void close() {
        JsonNode last = lastLine == null ? null : TraceFile.parseLine(lastLine);
        if (last != null && last.has("event")) {
            log.accept(new JsonLine()
                    .with("event", last.path("event").asLong() + unfinishedEvents + 1)
                    .with("at", Math.max(last.path("at").asLong(), System.nanoTime() - startNanos))
                    .with("node", last.path("node").asInt())
                    .with("kind", "crashed")
                    .with("what", "stops")
                    .with("role", "down")
                    .toString());
        }
        if (log != null) {
            log.close();
        }
    }
}
