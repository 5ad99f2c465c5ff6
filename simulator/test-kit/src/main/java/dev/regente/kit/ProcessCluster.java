package dev.regente.kit;

import dev.regente.election.platform.AtomicFiles;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Servers on this machine, each in its own process, that a test or a demonstration can kill, pause and restart.
 *
 * <pre>{@code
 * try (ProcessCluster cluster = new ProcessCluster(
 *         directory, 3, id -> List.of("./my-server", "--id", "" + id))) {
 *     cluster.startAll();
 *     cluster.kill(3);
 *     cluster.start(3);
 * }
 * }</pre>
 *
 * <p>The output of node 3 goes to {@code node-3.log} in the directory, and line by line to {@link #listener}. All
 * processes are killed when the cluster is closed and when this JVM exits. If this JVM is itself killed, it cannot kill
 * those processes, so a server written in Java should call {@link #endWithParent}.
 *
 * <p>Thread-safe.
 */
public final class ProcessCluster implements AutoCloseable {
    private static final int LAST_LINES = 5;

    /**
     * The pause between two reads of a node's output. Fewer reads leave more processor time to the servers under test.
     */
    private static final long READ_PAUSE_NANOS = 30_000_000;

    private static final long READ_MILLIS = 1_000;
    private static final long LONGEST_STOP_NANOS = 10_000_000_000L;

    private record Node(Process process, Thread reader) {}

    private final Path directory;
    private final int size;
    private final IntFunction<List<String>> command;
    private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();
    private final Set<BufferedWriter> openLogs = ConcurrentHashMap.newKeySet();
    private final Thread atExit = new Thread(this::killAll, "kill-cluster");
    private volatile BiConsumer<Integer, String> listener = (node, line) -> {};
    private boolean closed;

    /**
     * Creates a cluster without starting a node.
     *
     * @param directory the directory for the logs; created if it does not exist
     * @param size the number of nodes; their ids are 1 to {@code size}
     * @param command a function that returns the command line of a node; it is called each time the node starts
     */
    public ProcessCluster(Path directory, int size, IntFunction<List<String>> command) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.size = size;
        this.command = command;
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /**
     * Returns the command line that runs a Java program in a new JVM with a small heap. The new JVM uses the same JDK,
     * class path and options as the current JVM, so that both can use the same class data sharing archive (a cache of
     * loaded classes that shortens the startup).
     *
     * @param options additional options for the new JVM, such as another class path; they override the inherited
     *     options
     */
    public static List<String> java(List<String> options, String mainClass, List<String> arguments) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.add("-XX:TieredStopAtLevel=1");
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.matches("-agent.*|-javaagent.*|-XX:(ArchiveClassesAtExit|AOTCacheOutput).*"))
                .forEach(words::add);
        if (options.stream().anyMatch(option -> option.startsWith("-Xmx"))) {
            words.add("-Xms0"); // cancels an inherited initial size, which may be larger
        }
        words.addAll(List.of("-cp", System.getProperty("java.class.path")));
        words.addAll(options);
        // Java refuses two collectors, and an initial heap that is larger than the maximum.
        if (words.stream()
                .noneMatch(option -> option.matches("-XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC"))) {
            words.add(1, "-XX:+UseSerialGC");
        }
        // Keep the heap small. Peers notice the death of a killed process sooner if the operating system has less
        // memory to free.
        words.add(1, "-Xmn12m");
        if (words.stream().noneMatch(option -> option.matches("-Xms.*|-XX:(Initial|Min)HeapSize=.*"))) {
            words.add(1, "-Xmx256m");
        }
        words.add(mainClass);
        words.addAll(arguments);
        return words;
    }

    /**
     * Makes the calling process exit as soon as its parent process has exited for any reason. Call this method in a
     * node's main method. It starts a thread that reads and discards standard input, and halts the JVM when that input
     * ends.
     */
    public static void endWithParent() {
        Thread watch = new Thread(
                () -> {
                    try {
                        while (System.in.read() >= 0) {
                            // Only the end of input matters: the operating system closes the pipe when the parent
                            // exits.
                        }
                    } catch (IOException e) {
                        // A broken pipe also means that the parent has exited.
                    }
                    Runtime.getRuntime().halt(1);
                },
                "parent-watch");
        watch.setDaemon(true);
        watch.start();
    }

    /**
     * Sets a consumer that is called with a node's id and a line of text, for each line that any node prints. Each
     * node's lines are delivered on a separate thread.
     */
    public ProcessCluster listener(BiConsumer<Integer, String> lines) {
        listener = lines;
        return this;
    }

    /** Returns the ids of all nodes, ascending. */
    public List<Integer> ids() {
        return IntStream.rangeClosed(1, size).boxed().toList();
    }

    /** Starts all nodes that are not running. */
    public void startAll() throws IOException {
        for (int id : ids()) {
            if (!runs(id)) {
                start(id);
            }
        }
    }

    /**
     * Starts a node.
     *
     * @throws IOException if the program cannot be started, or the cluster is closed
     * @throws IllegalStateException if the node is already running
     */
    public synchronized void start(int id) throws IOException {
        if (closed) {
            throw new IOException("cannot start node " + id + ", because the cluster is closed");
        }
        if (runs(id)) {
            throw new IllegalStateException("cannot start node " + id + ", because it is already running");
        }
        ProcessBuilder builder = new ProcessBuilder(command.apply(id)).redirectErrorStream(true);
        AtomicFiles.createDirectories(directory);
        BufferedWriter log = Files.newBufferedWriter(log(id), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            log.close();
            throw e;
        }
        openLogs.add(log);
        Thread reader = new Thread(() -> copyOutput(id, process, log), "output-of-node-" + id);
        reader.setDaemon(true);
        nodes.put(id, new Node(process, reader));
        reader.start();
    }

    private void copyOutput(int id, Process process, BufferedWriter log) {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
                log) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                log.write(line);
                log.newLine();
                if (!lines.ready()) {
                    log.flush();
                    LockSupport.parkNanos(READ_PAUSE_NANOS);
                }
                listener.accept(id, line);
            }
        } catch (IOException e) {
            // The node was killed while it was printing. Its earlier output is already in the log.
            return;
        } finally {
            openLogs.remove(log);
        }
    }

    /** Returns the process of a node, or its most recent process if the node is not running. */
    public ProcessHandle process(int id) {
        return requireNode(id).process().toHandle();
    }

    private Node requireNode(int id) {
        Node node = nodes.get(id);
        if (node == null) {
            throw new IllegalStateException("node " + id + " was never started");
        }
        return node;
    }

    /** Returns whether the node's process is alive. A paused process counts as alive. */
    public boolean runs(int id) {
        Node node = nodes.get(id);
        return node != null && node.process().isAlive();
    }

    /** Kills a node (SIGKILL) and waits until it has exited. Does nothing if the node is not running. */
    public void kill(int id) {
        if (runs(id)) {
            process(id).destroyForcibly();
            awaitEnd(id);
        }
    }

    /** Asks a node to terminate (SIGTERM), and returns at once. On Windows, the node is killed instead. */
    public void stop(int id) {
        // Use the ProcessHandle, because Process.destroy would also close the node's standard input.
        process(id).destroy();
    }

    /** Waits until the node has ended and its output has been read. */
    public void awaitEnd(int id) {
        // The JDK waits for whatever has the process id, and the id of an ended node may have been given out again.
        if (runs(id)) {
            requireNode(id).process().onExit().join();
        }
        try {
            // The wait is limited, because a child of the node may keep the output stream open.
            requireNode(id).reader().join(READ_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Pauses a node (SIGSTOP), as an operating system or a hypervisor may. On Linux, this method waits until all
     * threads of the node have stopped.
     */
    public void pause(int id) throws IOException {
        sendSignal("-STOP", id);
        // On a busy machine, the node's threads keep running for a moment after the signal.
        Path threads = Path.of("/proc", Long.toString(process(id).pid()), "task");
        long end = System.nanoTime() + LONGEST_STOP_NANOS;
        while (Files.isDirectory(threads) && isAnyThreadRunning(threads) && System.nanoTime() < end) {
            LockSupport.parkNanos(100_000);
        }
    }

    private static boolean isAnyThreadRunning(Path threads) throws IOException {
        try (Stream<Path> each = Files.list(threads)) {
            return each.map(thread -> thread.resolve("stat")).anyMatch(stat -> {
                try {
                    String text = Files.readString(stat, StandardCharsets.ISO_8859_1);
                    return text.charAt(text.lastIndexOf(')') + 2) != 'T';
                } catch (IOException e) {
                    // The thread has exited since the directory was listed.
                    return false;
                }
            });
        }
    }

    /** Resumes a paused node (SIGCONT). */
    public void resume(int id) throws IOException {
        sendSignal("-CONT", id);
    }

    /** Returns whether {@link #pause} is supported on this operating system. It is not supported on Windows. */
    public static boolean canPause() {
        return !isWindows();
    }

    private static boolean isWindows() {
        return System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("windows");
    }

    private void sendSignal(String signal, int id) throws IOException {
        // Java has no portable way to send a signal.
        String pid = Long.toString(process(id).pid());
        if (!runs(id)) {
            throw new IOException("cannot run kill " + signal + ", because node " + id + " is not running");
        }
        int status =
                new ProcessBuilder("kill", signal, pid).start().onExit().join().exitValue();
        if (status != 0) {
            throw new IOException("kill " + signal + " " + pid + " failed with exit status " + status);
        }
    }

    /** Writes a line to the node's standard input. */
    public void tell(int id, String line) throws IOException {
        var in = requireNode(id).process().getOutputStream();
        in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        in.flush();
    }

    /** Returns the path of the node's log file, which collects its output across restarts. */
    public Path log(int id) {
        return directory.resolve("node-" + id + ".log");
    }

    /** Returns the last five lines that the node printed, which may show why it is not running. */
    public String lastLines(int id) {
        if (!runs(id) && nodes.containsKey(id)) {
            awaitEnd(id);
        }
        try {
            List<String> all = Files.exists(log(id)) ? Files.readAllLines(log(id)) : List.of();
            return String.join("\n", all.subList(Math.max(0, all.size() - LAST_LINES), all.size()));
        } catch (IOException e) {
            return "cannot read the log of node " + id + ": " + e.getMessage();
        }
    }

    /** Kills the nodes and their descendants, because a script may run the server as its child. */
    private void killAll() {
        // Only Windows keeps the id of an ended process, and knows its orphans. Elsewhere a stranger may have that id.
        nodes.keySet().stream().filter(id -> runs(id) || isWindows()).forEach(id -> {
            // Unlike descendants(), children() leaves out the orphans of an earlier process with the same id.
            List<ProcessHandle> started = process(id)
                    .children()
                    .flatMap(child -> Stream.concat(Stream.of(child), child.descendants()))
                    .toList();
            process(id).destroyForcibly();
            started.forEach(ProcessHandle::destroyForcibly);
        });
    }

    /** Kills all nodes and waits until they have ended. Keeps the files. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        killAll();
        nodes.keySet().forEach(this::awaitEnd);
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // This JVM is already shutting down.
            return;
        }
    }

    /** Deletes the directory with all its files. The nodes must have ended. */
    public void deleteFiles() {
        try {
            // A node's output does not end while a process that it has started lives on. Its log is then still open,
            // and Windows would refuse to delete the directory.
            for (BufferedWriter log : openLogs) {
                log.close();
            }
            AtomicFiles.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory + ": " + e.getMessage(), e);
        }
    }
}
