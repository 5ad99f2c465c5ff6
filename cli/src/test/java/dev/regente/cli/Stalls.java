package dev.regente.cli;

import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionMetrics;
import dev.regente.election.Eligibility;
import dev.regente.election.kernel.Value;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.platform.Store;
import dev.regente.kit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Clusters of three workers for {@link StalledCollaboratorsIT}, in which one collaborator of each node can stall. */
final class Stalls {
    enum Collaborator {
        LOG,
        METRICS,
        TRACE,
        ELIGIBILITY_CHECK,
        DISK,
        LEASE_STORE,
        STANDARD_ERROR_OF_RUN
    }

    static final Duration LEASE = Duration.ofSeconds(2);
    /** The stall of each node whose log can stall, by its name in the log. */
    private static final Map<String, Stall> LOGS = new ConcurrentHashMap<>();

    private Stalls() {}

    /** Holds up the calls of a collaborator: until its end, or each for 300 ms. */
    static final class Stall {
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private volatile long millis;
        private volatile boolean wasCalled;

        void begin(boolean blocks) {
            millis = blocks ? TimeUnit.HOURS.toMillis(1) : 300;
        }

        void end() {
            ended.complete(true);
        }

        boolean wasCalled() {
            return wasCalled;
        }

        /** Ignores interrupts, as a write to a full pipe does. Returns whether the stall has ended. */
        boolean pass() {
            if (millis == 0) {
                return false;
            }
            wasCalled = true;
            return ended.copy()
                    .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    /** A node with the work that only the leader may do. */
    interface Worker {
        Stall stall();

        /** Whether the node has its vote. */
        boolean isReady() throws Exception;

        /** Returns the token with which the work runs; 0 if it does not. */
        long token();

        /** Called when the stall has begun. */
        void stalled() throws Exception;

        /** Keeps this node from renewing its lease, or lets it again. */
        void cutOff(boolean isCut) throws Exception;

        void close();
    }

    /** Starts three nodes, whose numbers follow {@code base} unless a store or a process of their own numbers them. */
    static List<Worker> start(Collaborator stalled, Path directory, int base) throws Exception {
        int first = stalled == Collaborator.STANDARD_ERROR_OF_RUN ? 1 : base + 1;
        List<Integer> ports = FreePorts.find(3);
        String peers = IntStream.range(0, 3)
                .mapToObj(i -> (first + i) + "=127.0.0.1:" + ports.get(i))
                .collect(Collectors.joining(","));
        MemoryStore store = new MemoryStore();
        List<Worker> workers = new ArrayList<>();
        for (int id = first; id < first + 3; id++) {
            workers.add(
                    stalled == Collaborator.STANDARD_ERROR_OF_RUN
                            ? new Program(id, peers, directory, workers)
                            : new Embedded(stalled, id, peers, directory, store));
        }
        return workers;
    }

    /** Returns a standard error for slf4j-simple that stalls at the lines of a stalled node. */
    static PrintStream log(PrintStream target) {
        return new PrintStream(target, true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                LOGS.forEach((node, stall) -> {
                    if (line.contains(node)) {
                        stall.pass();
                    }
                });
                super.println(line);
            }
        };
    }

    private static <T> T proxy(Class<T> type, T target, Runnable before) {
        return mock(type, withSettings().stubOnly().defaultAnswer(call -> {
            before.run();
            return delegatesTo(target).answer(call);
        }));
    }

    /** The lease store of one election. */
    private static final class MemoryStore implements LeaseStore.Session {
        private final Map<Integer, Candidate> candidates = new TreeMap<>();
        private LeaseRecord record = LeaseRecord.FIRST;

        @Override
        public synchronized LeaseRecord read(String election) {
            return record;
        }

        @Override
        public synchronized LeaseRecord compareAndSet(String election, LeaseRecord expected, LeaseRecord next) {
            record = record.equals(expected) ? next : record;
            return record;
        }

        @Override
        public synchronized List<Candidate> candidates() {
            return List.copyOf(candidates.values());
        }

        @Override
        public synchronized boolean join(Candidate candidate) {
            return candidates
                    .computeIfAbsent(candidate.number(), free -> candidate)
                    .isSame(candidate);
        }

        @Override
        public synchronized boolean renew(Candidate candidate) {
            Candidate listed = candidates.get(candidate.number());
            return listed != null
                    && listed.isSame(candidate)
                    && candidates.replace(candidate.number(), listed, candidate);
        }

        @Override
        public synchronized void leave(Candidate candidate) {
            candidates.remove(candidate.number(), candidate);
        }
    }

    /** An application with the library. */
    private static final class Embedded implements Worker {
        private final Collaborator stalled;
        private final Stall stall = new Stall();
        private final Election election;
        private volatile long token;
        private final Stall outage = new Stall();

        Embedded(Collaborator stalled, int id, String peers, Path directory, MemoryStore store) throws Exception {
            this.stalled = stalled;
            ElectionBuilder builder = Election.builder("orders")
                    .lease(LEASE)
                    .withoutWarmUp()
                    .onElected(lead -> token = lead.token())
                    .onRevoked((lead, reason) -> token = 0);
            if (stalled == Collaborator.LEASE_STORE) {
                Runnable delay = () -> {
                    outage.pass();
                    stall.pass();
                };
                builder.register(cluster -> proxy(LeaseStore.Session.class, store, delay))
                        .bind("127.0.0.1:0");
            } else {
                builder.node(id).peers(peers).data(directory.resolve("n" + id));
            }
            switch (stalled) {
                case LOG -> LOGS.put(" - Node " + id + " ", stall);
                case METRICS -> builder.metrics(proxy(ElectionMetrics.class, ElectionMetrics.NONE, stall::pass));
                case TRACE -> builder.trace(line -> stall.pass());
                case ELIGIBILITY_CHECK ->
                    builder.eligibleWhen(() -> {
                        stall.pass();
                        return Eligibility.eligible();
                    });
                default -> {}
            }
            election = builder.build().start();
        }

        @Override
        public Stall stall() {
            return stall;
        }

        @Override
        public boolean isReady() {
            return election.leadership().leader().isPresent()
                    && !election.explain().key().equals("does-not-answer")
                    && election.explain().details().stream()
                            .noneMatch(detail -> detail.name().equals("mute"));
        }

        @Override
        public long token() {
            return token;
        }

        @Override
        public void stalled() throws ReflectiveOperationException {
            if (stalled == Collaborator.DISK) {
                stallDisk();
            }
        }

        /** No file can be made to hang, so each batch of the node's real disk thread gets one more write that does. */
        private void stallDisk() throws ReflectiveOperationException {
            Object disk = election;
            for (String name : List.of("node", "generation", "loop", "node", "disk")) {
                Class<?> type = name.equals("generation") ? disk.getClass().getSuperclass() : disk.getClass();
                Field field = type.getDeclaredField(name);
                field.setAccessible(true);
                disk = field.get(disk);
            }
            Method write = disk.getClass().getDeclaredMethod("write", Store.class, Value.class, Consumer.class);
            write.setAccessible(true);
            Object thread = disk;
            new Store() {
                void queue() {
                    try {
                        write.invoke(thread, this, Value.of(0), (Consumer<String>) failure -> {});
                    } catch (ReflectiveOperationException e) {
                        throw new IllegalStateException(e);
                    }
                }

                @Override
                public void append(List<Value> records) {
                    if (!stall.pass()) {
                        queue();
                    }
                }

                @Override
                public List<Value> takeRestored() {
                    return List.of();
                }

                @Override
                public void close() {}
            }.queue();
        }

        @Override
        public void cutOff(boolean isCut) {
            election.control().isolate(isCut);
            if (isCut) {
                outage.begin(true);
            } else {
                outage.end();
            }
        }

        @Override
        public void close() {
            election.close();
        }

        @Override
        public String toString() {
            return election.config().self() + " with token " + token;
        }
    }

    /** {@code regente run} in a process of its own, whose standard error is a pipe that this test reads. */
    private static final class Program implements Worker {
        private final Stall stall = new Stall();
        private final Path directory;
        private final Path started;
        private final List<Worker> cluster;
        private final Process process;
        private volatile Process flood;

        /** Each program is looked up once, because another process may get its id after it has ended. */
        private final Map<List<String>, Optional<ProcessHandle>> programs = new ConcurrentHashMap<>();

        Program(int id, String peers, Path directory, List<Worker> cluster) throws IOException {
            this.directory = directory;
            this.started = directory.resolve("started" + id);
            this.cluster = cluster;
            List<String> words = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString()));
            words.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
            words.addAll(SharedClasses.options());
            words.addAll(List.of(Main.class.getName(), "run", "--id=" + id));
            words.addAll(List.of("--peers=" + peers, "--data=" + directory.resolve("n" + id), "--grace=200ms"));
            words.addAll(List.of("--lease=" + LEASE.toMillis() + "ms", "--", "sh", "-c"));
            words.add("trap '' TERM; echo $$ $REGENTE_TOKEN > $0.new; mv $0.new $0; exec sleep 600");
            words.add(started.toString());
            process = new ProcessBuilder(words)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            new Thread(this::readStandardError).start();
        }

        private void readStandardError() {
            try (InputStream pipe = process.getErrorStream()) {
                while (pipe.read(new byte[8192]) >= 0) {
                    stall.pass();
                }
            } catch (IOException e) {
                // the process has exited
            }
        }

        @Override
        public Stall stall() {
            return stall;
        }

        @Override
        public boolean isReady() throws Exception {
            Votes.awaitThree(directory, "n");
            return true;
        }

        @Override
        public long token() {
            try {
                String[] words = Files.readString(started).strip().split(" ", -1);
                // a zombie has no command
                boolean runs = programs.computeIfAbsent(
                                List.of(words), any -> ProcessHandle.of(Long.parseLong(words[0])))
                        .flatMap(program -> program.info().command())
                        .isPresent();
                return runs ? Long.parseLong(words[1]) : 0;
            } catch (IOException e) {
                return 0; // it has never started
            }
        }

        /** Fills the pipe, as a talkative program does. */
        @Override
        public void stalled() throws IOException {
            flood = new ProcessBuilder("head", "-c", "4000000", "/dev/zero")
                    .redirectOutput(Path.of("/proc/" + process.pid() + "/fd/2").toFile())
                    .start();
        }

        @Override
        public void cutOff(boolean isCut) throws Exception {
            if (!isCut) {
                Thread.sleep(LEASE.toMillis()); // the program stops before the lease ends, which could still be renewed
            }
            for (Worker other : cluster) {
                if (other != this) {
                    String kill = "kill " + (isCut ? "-STOP " : "-CONT ") + ((Program) other).process.pid();
                    new ProcessBuilder("sh", "-c", kill).start().waitFor();
                }
            }
        }

        /** The victim gets SIGTERM, without the closing of its pipe that {@link Process#destroy} adds. */
        @Override
        public void close() {
            if (flood == null || stall.ended.isDone()) {
                process.toHandle().destroyForcibly();
            } else {
                process.toHandle().destroy();
            }
            if (process.isAlive()) {
                process.onExit().join();
            }
            if (flood != null) {
                flood.destroyForcibly();
            }
        }

        @Override
        public String toString() {
            return started.getFileName() + " with token " + token();
        }
    }
}
