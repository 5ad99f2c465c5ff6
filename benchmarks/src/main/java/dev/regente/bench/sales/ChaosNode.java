package dev.regente.bench.sales;

import dev.regente.bench.tool.Pause;
import dev.regente.election.loop.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;

/**
 * The program {@code regente} with a thread that fills the heap, as a defect of an application would: from the line {@link
 * #FILL} on standard input to the line {@link #FREE}. It ends with the process that started it.
 */
public final class ChaosNode {
    static final String FILL = "fill";
    static final String FREE = "free";

    private static final int[] SIZES = {1_000_000, 10_000, 500, 16};

    private static volatile boolean fills;

    private ChaosNode() {}

    /** Runs the program with these arguments. */
    public static void main(String[] args) throws ReflectiveOperationException {
        Waits.inBackground("chaos-heap", ChaosNode::fillWhenAsked);
        Waits.inBackground("chaos-commands", ChaosNode::readCommands);
        try {
            // by name: this module does not depend on the one that contains all commands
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
                // this thread needs memory too: it reads on
            }
        }
    }

    private static void fillWhenAsked() {
        Object[] all = null;
        int size = 0;
        while (true) {
            try {
                if (!fills) {
                    all = null;
                    size = 0;
                    Pause.millis(10);
                } else {
                    // each array refers to the one before, so that no list has to grow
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
