package dev.regente.examples.kit.demo;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import javax.net.SocketFactory;

/** Runs a scripted demonstration on a cluster of three processes: prints each step and checks the results. */
public final class ScriptedDemo implements AutoCloseable {
    static final int NODES = 3;
    private static final long TIMEOUT_MILLIS = 100_000;

    private final PrintStream out;
    private final Messages texts;
    private final LocalCluster cluster;
    private final List<String> lines = new ArrayList<>();
    private final boolean showsProtocol;
    private boolean allPassed = true;

    /**
     * Starts the cluster. All its files are in a directory that {@link #close} deletes.
     *
     * @param showsProtocol whether to print the raw protocol replies and the logs of the nodes
     */
    ScriptedDemo(
            Class<?> command,
            Path directory,
            int port,
            IntFunction<List<String>> options,
            PrintStream out,
            Messages texts,
            boolean showsProtocol)
            throws IOException {
        this.out = out;
        this.texts = texts;
        this.showsProtocol = showsProtocol;
        this.cluster = new LocalCluster(command, directory, NODES, port, options, this::recordNodeOutput, texts);
    }

    private synchronized void recordNodeOutput(String line) {
        lines.add(line);
        // Log lines about client connections are irrelevant to the demonstration.
        if (showsProtocol && !line.matches(".* cliente? .*")) {
            out.println("    " + line);
        }
        notifyAll();
    }

    /** Waits until a node has printed a line that matches a regular expression. Returns false if none does in time. */
    public synchronized boolean awaitLine(String expression) throws InterruptedException {
        Pattern wanted = Pattern.compile(expression);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
        while (lines.stream().noneMatch(line -> wanted.matcher(line).find())) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            wait(TIMEOUT_MILLIS);
        }
        return true;
    }

    /** Returns the message with this key in the demonstration's language, which the nodes also use for their logs. */
    public String format(String key, Object... values) {
        return texts.formatWithPlainNumbers(key, values);
    }

    /** Prints the message with this key as the heading of the next step. */
    public synchronized void showStep(String key, Object... values) {
        out.println();
        out.println("== " + format(key, values));
    }

    /** Prints the message with this key below the current heading. */
    public synchronized void showMessage(String key, Object... values) {
        out.println("   " + format(key, values));
    }

    /**
     * Prints the message with this key if {@code isExpected} is true. Otherwise reports that the reply was unexpected,
     * and prints the raw reply.
     */
    public synchronized void showReply(Line reply, boolean isExpected, String key, Object... values) {
        if (!isExpected) {
            showMessage("lesson.unexpected", reply);
            return;
        }
        showMessage(key, values);
        if (showsProtocol) {
            out.println("     <- " + reply);
        }
    }

    /** Prints and records the result of a check, described by the message with this key. */
    public synchronized void reportCheck(String key, boolean passed) {
        out.println("   " + (passed ? "[ok]" : format("lesson.failed")) + " " + format(key));
        allPassed &= passed;
    }

    /** Prints the conclusion, and returns whether all checks passed. */
    synchronized boolean showConclusion() {
        showStep(allPassed ? "lesson.held" : "lesson.broken");
        if (!showsProtocol) {
            showMessage("lesson.protocol");
        }
        return allPassed;
    }

    /** Returns the cluster, to kill or restart its nodes. */
    public LocalCluster cluster() {
        return cluster;
    }

    /** Creates a client of the cluster. */
    public ClusterClient createClient() {
        return cluster.createClient();
    }

    /** Connects to one node, whether it is the leader or not. */
    public LineConnection connect(int node) throws IOException {
        LineConnection connection = new LineConnection(
                cluster.addresses().get(node - 1), SocketFactory.getDefault(), Duration.ofMillis(TIMEOUT_MILLIS));
        connection.call("IDIOMA", texts.language());
        return connection;
    }

    /** Kills a node. */
    public void killNode(int node) {
        cluster.processes().kill(node);
        showMessage("lesson.killed", node);
    }

    @Override
    public void close() {
        cluster.close();
        cluster.processes().deleteFiles();
    }
}
