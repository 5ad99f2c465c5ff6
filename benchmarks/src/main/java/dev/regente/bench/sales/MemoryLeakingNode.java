package dev.regente.bench.sales;

import dev.regente.bench.tool.Sleeper;
import dev.regente.election.platform.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;

/**
 * Runs the {@code regente} program with an extra thread that can fill the heap, so that a benchmark can simulate a
 * memory leak in a server. The line {@link #FILL} on standard input starts the leak, and the line {@link #FREE} ends
 * the leak and frees the memory. The process exits when its parent process does.
 */
public final class MemoryLeakingNode {
    static final String FILL = "fill";
    static final String FREE = "free";

    private static final int[] SIZES = {1_000_000, 10_000, 500, 16};

    private static volatile boolean fills;

    private MemoryLeakingNode() {}

    /** Starts the extra threads, and runs the {@code regente} command with the given arguments. */
    public static void main(String[] args) throws ReflectiveOperationException {
        Threads.runInBackground("chaos-heap", MemoryLeakingNode::fillHeapOnRequest);
        Threads.runInBackground("chaos-commands", MemoryLeakingNode::readCommands);
        try {
            // Use reflection, because this module does not depend on the command-line module.
            Class.forName("dev.regente.cli.Main")
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) args);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("the program failed", e.getCause());
        }
    }

    private static void readCommands() {
        while (true) {
            try {
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    fills = line.equals(FILL);
                }
                Runtime.getRuntime().halt(1);
            } catch (IOException e) {
                Runtime.getRuntime().halt(1);
            } catch (OutOfMemoryError e) {
                // The full heap affects this thread too. Keep reading.
            }
        }
    }

    private static void fillHeapOnRequest() {
        Object[] all = null;
        int size = 0;
        while (true) {
            try {
                if (!fills) {
                    all = null;
                    size = 0;
                    Sleeper.sleepMillis(10);
                } else {
                    // Link each new array to the previous array. This keeps all arrays reachable without a list, which
                    // would need memory to grow.
                    Object[] more = new Object[SIZES[size] / 4];
                    more[0] = all;
                    all = more;
                }
            } catch (OutOfMemoryError e) {
                size = Math.min(size + 1, SIZES.length - 1);
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
