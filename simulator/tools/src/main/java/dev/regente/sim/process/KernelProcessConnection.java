package dev.regente.sim.process;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import java.io.IOException;
import java.lang.ref.Cleaner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * The connection to one process of an external program that implements a {@linkplain Kernel kernel}. The simulator
 * sends requests as lines of JSON. A reply lists effects, which are the actions that the kernel asks for, such as
 * sending a message.
 *
 * <p>The process may have a twin: a second process of the same program, which is used to detect non-determinism. Each
 * request then goes to both processes, and their replies are compared.
 *
 * <p>Callers must hold this object's lock from sending a request until they have read its last reply. After a protocol
 * violation the process is killed, and every later request fails.
 */
final class KernelProcessConnection implements AutoCloseable {
    /** The version of the protocol. */
    static final int VERSION = 1;

    private static final Cleaner UNUSED_KERNELS = Cleaner.create();
    private static final int MAX_ANSWERS_PER_EVENT = 100_000;

    private final String name;
    private final Consumer<String> warnings;
    private final List<ChildProcess> children = new ArrayList<>();
    private final Queue<Value> unused = new ConcurrentLinkedQueue<>();
    private volatile String endReason;
    private long kernels;
    private int answerCount;

    /**
     * Starts the process, and its twin if there is one. The caller must call {@link #handshake} next.
     *
     * @throws KernelFailure if the program cannot be started
     */
    KernelProcessConnection(KernelLaunchSpec launch, Consumer<String> warnings) {
        this.warnings = warnings;
        name = launch.name();
        try {
            children.add(new ChildProcess(launch.starter().start(false)));
            if (launch.twin()) {
                children.add(new ChildProcess(launch.starter().start(true)));
            }
        } catch (IOException e) {
            throw abort("cannot be started: " + e.getMessage());
        }
    }

    /**
     * Waits until the program has loaded, and checks that it speaks the same protocol version.
     *
     * @throws KernelFailure if the program reports an error, or speaks another protocol
     */
    synchronized void handshake(String preamble) {
        writeToAllProcesses(preamble);
        Value.Rec reply = sendRequest(createRequest("hello").with("version", VERSION));
        if (reply.has("error")) {
            close();
            throw new KernelFailure(readError(reply));
        } else if (!Value.of(VERSION).equals(reply.fields().get("version"))) {
            throw abort("replied to the request \"hello\" with " + JsonValues.write(reply)
                    + "; the expected reply is {\"version\":" + VERSION + "}");
        }
    }

    /** Returns a request of the given {@code type}, without other fields. */
    static Value.Rec createRequest(String type) {
        return Value.rec("").with("type", type);
    }

    /** Returns the error message of a reply, shortened to one line. */
    static String readError(Value.Rec reply) {
        return KernelFailure.abbreviate(reply.get("error").toString());
    }

    /**
     * Allocates an id for a new kernel in the process, and registers {@code owner} as the Java object that represents
     * that kernel. Before that, it tells the process to discard the kernels whose owners have been garbage-collected
     * since the last call.
     */
    long allocateKernelId(Object owner) {
        List<Value> gone = new ArrayList<>();
        for (Value each = unused.poll(); each != null; each = unused.poll()) {
            gone.add(each);
        }
        if (!gone.isEmpty()) {
            sendRequest(createRequest("forget").with("kernels", new Value.Seq(gone)));
        }
        Value number = Value.of(++kernels);
        Queue<Value> queue = unused;
        UNUSED_KERNELS.register(owner, () -> queue.add(number));
        return kernels;
    }

    /**
     * Sends a request, and returns the first reply. More replies follow if the program needs the result of an effect;
     * see {@link #sendEffectResult}.
     */
    Value.Rec sendRequest(Value.Rec request) {
        answerCount = 0;
        return sendAndReadReply(request);
    }

    /**
     * Sends a result that the program is waiting for, and returns the next reply. The program waits for a result when
     * its last reply ended with the effect {@code choose} (draw a random number) or {@code persist} (write to disk).
     */
    Value.Rec sendEffectResult(long answer) {
        return sendAndReadReply(createEffectResultRequest(answer));
    }

    private Value.Rec createEffectResultRequest(long answer) {
        if (++answerCount > MAX_ANSWERS_PER_EVENT) {
            throw abort("called choose or persist more than " + MAX_ANSWERS_PER_EVENT + " times in one event");
        }
        return createRequest("answer").with("answer", answer);
    }

    /** Returns the effects listed in a reply. */
    static List<Value> readEffects(Value.Rec reply) {
        return reply.has("effects") ? reply.seq("effects") : List.of();
    }

    /**
     * Returns true if the reply ends with an effect ({@code choose} or {@code persist}) whose result the program is
     * waiting for.
     */
    static boolean awaitsEffectResult(Value.Rec reply) {
        List<Value> effects = readEffects(reply);
        return !effects.isEmpty() && !reply.has("error") && effectReturnsResult(effects.get(effects.size() - 1));
    }

    static boolean effectReturnsResult(Value effect) {
        return isEffectOfType(effect, "choose") || isEffectOfType(effect, "persist");
    }

    private static boolean isEffectOfType(Value effect, String type) {
        return effect instanceof Value.Rec rec
                && Value.of(type).equals(rec.fields().get("type"));
    }

    private Value.Rec sendAndReadReply(Value.Rec request) {
        writeToAllProcesses(JsonValues.write(request) + "\n");
        try {
            byte[] line = children.get(0).readLine();
            Value.Rec reply = parseReply(line);
            if (reply.fields().get("warnings") instanceof Value.Seq texts) {
                texts.items().forEach(text -> warnings.accept(KernelFailure.abbreviate(text.toString())));
            }
            byte[] twinLine = children.size() == 1 ? line : children.get(1).readLine();
            return Arrays.equals(line, twinLine) ? reply : compareWithTwin(reply, parseReply(twinLine));
        } catch (IOException e) {
            throw abort(e.getMessage());
        }
    }

    private void writeToAllProcesses(String text) {
        if (endReason != null) {
            throw new KernelFailure(endReason, true);
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try {
            for (ChildProcess child : children) {
                child.write(bytes);
            }
        } catch (IOException e) {
            throw abort(e.getMessage());
        }
    }

    private static Value.Rec parseReply(byte[] line) throws IOException {
        try {
            Value.Rec reply = JsonValues.asObject(JsonValues.read(line));
            if (reply.has("effects") && !(reply.get("effects") instanceof Value.Seq)) {
                throw new IllegalArgumentException("the field \"effects\" is not an array");
            }
            return reply;
        } catch (IllegalArgumentException e) {
            String start = new String(line, 0, Math.min(line.length, 80), StandardCharsets.UTF_8);
            throw new IOException(
                    "wrote a line that is not a valid reply: " + start + " (" + e.getMessage()
                            + "); other output belongs on standard error",
                    e);
        }
    }

    /**
     * Returns the reply if the twin's reply is equivalent. Otherwise lets both processes finish the request, and
     * returns an error reply.
     */
    private Value.Rec compareWithTwin(Value.Rec reply, Value.Rec twin) throws IOException {
        List<Value> own = extractComparableParts(reply);
        List<Value> other = extractComparableParts(twin);
        if (own.equals(other) || (reply.has("error") && twin.has("error"))) {
            return reply;
        }
        drainReplies(children.get(0), reply);
        drainReplies(children.get(1), twin);
        int first = 0;
        while (own.get(first).equals(other.get(first))) {
            first++;
        }
        return Value.rec("")
                .with(
                        "error",
                        "the kernel's behaviour depends on the order of a set, or on hash(); use sorted(). With another hash seed, "
                                + own.get(first) + " becomes " + other.get(first));
    }

    /** Returns the parts of a reply that must be equal in the twin, in order. Printed output is excluded. */
    private static List<Value> extractComparableParts(Value.Rec reply) {
        List<Value> parts = new ArrayList<>(readEffects(reply));
        parts.removeIf(effect -> isEffectOfType(effect, "print"));
        if (reply.fields().get("state") instanceof Value.Rec state) {
            state.fields().forEach((field, value) -> parts.add(Value.rec("").with(field, value)));
        }
        parts.add(reply.fields().getOrDefault("error", Value.of("nothing more")));
        return parts;
    }

    private void drainReplies(ChildProcess child, Value.Rec first) throws IOException {
        for (Value.Rec reply = first; awaitsEffectResult(reply); reply = parseReply(child.readLine())) {
            child.write((JsonValues.write(createEffectResultRequest(0)) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Kills the process after a protocol violation or an I/O error, and returns the exception to throw. */
    KernelFailure abort(String what) {
        if (endReason == null) {
            endReason = KernelFailure.abbreviate("the program " + name + " " + what);
        }
        children.forEach(ChildProcess::close);
        return new KernelFailure(endReason, true);
    }

    /** Returns the reason why the process has ended, or null if it is still running. */
    String endReason() {
        return endReason;
    }

    @Override
    public void close() {
        if (endReason == null) {
            endReason = "the program " + name + " was stopped";
        }
        children.forEach(ChildProcess::close);
    }
}
