package dev.regente.election;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MemberChanges;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.platform.DataDirectory;
import dev.regente.election.platform.Journal;
import dev.regente.election.platform.NodeStorage;
import dev.regente.election.platform.StorageException;
import dev.regente.election.platform.Store;
import dev.regente.election.runtime.KernelHost;
import dev.regente.election.runtime.KernelSetup;
import dev.regente.election.runtime.NodeLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@linkplain Kernel kernel} of your own beside the election. It shares the node's event loop, connections and
 * data directory. An attachment belongs to one {@link Election}; create a new attachment for each election.
 *
 * <p>Two functions connect the election and your kernel: one turns events of the election into requests to your kernel,
 * the other turns {@linkplain Notice notices} of your kernel into requests to the election. Both are called on the
 * event loop and must do nothing but convert their argument.
 *
 * <p>On a connection, the messages of attached kernels keep their order. The election's messages have priority over
 * them, so a kernel that sends more than the link can carry does not delay heartbeats. Up to 8 MiB are queued for one
 * peer; further messages are dropped.
 *
 * @param <M> the messages of your protocol
 */
public final class Attachment<M> {
    /** The name that is reserved for the election's own kernel and its network channel. */
    static final String ELECTION = "election";

    private final String name;
    private final Kernel<M> kernel;
    private final MessageCodec<M> codec;
    /**
     * Maps the name of each of the kernel's stores (its files of durable state) to the predicate that recognizes
     * snapshot records. The predicate is null for a store that keeps only its last record.
     */
    private final Map<String, Predicate<Value>> stores = new TreeMap<>();

    private Function<ElectionEvent, List<Ask>> fromElection = event -> List.of();
    private Function<Notice, List<ElectionRequest>> toElection = notice -> List.of();
    private @Nullable MemberChanges memberChanges;
    private @Nullable LongFunction<Ask> returnedFromCopy;
    private Predicate<Notice> tap = notice -> false;
    private Consumer<Notice> listener = notice -> {};
    private Consumer<Explanation> explanations = explanation -> {};
    private @Nullable KernelSetup<M> setup;
    /** The object that runs the kernel on the node; null before the start. */
    private volatile @Nullable KernelHost<M> host;

    private Attachment(String name, Kernel<M> kernel, MessageCodec<M> codec) {
        if (!name.matches("[a-z0-9-]{1,20}") || name.equals(ELECTION)) {
            throw new IllegalArgumentException("an attachment's name has 1 to 20 lower-case letters, digits and hyphens"
                    + " and is not '" + ELECTION + "'; this one is '" + name + "'");
        }
        this.name = name;
        this.kernel = Objects.requireNonNull(kernel, "kernel");
        this.codec = Objects.requireNonNull(codec, "codec");
    }

    /**
     * Creates an attachment.
     *
     * @param name the name of the kernel's network channel, which must be the same on all nodes
     * @param kernel the kernel to run, which must not have been started
     * @param codec encodes and decodes the kernel's messages; a message is at most 1 MiB
     */
    public static <M> Attachment<M> of(String name, Kernel<M> kernel, MessageCodec<M> codec) {
        return new Attachment<>(name, kernel, codec);
    }

    /**
     * Gives the kernel a store with the given name that keeps only the record that was written last. A store is a file
     * for the kernel's durable state. The record may have at most 4076 bytes.
     */
    public Attachment<M> keepsLast(String store) {
        stores.put(store, null);
        return this;
    }

    /** Gives the kernel a store that keeps all records. */
    public Attachment<M> keepsAll(String store) {
        return keepsAll(store, value -> false);
    }

    /**
     * Gives the kernel a store that keeps all records since the last snapshot.
     *
     * @param startsAfresh whether a record is a snapshot, which replaces all records before it. Called on the disk
     *     thread
     */
    public Attachment<M> keepsAll(String store, Predicate<Value> startsAfresh) {
        stores.put(store, startsAfresh);
        return this;
    }

    /**
     * Sets the function that turns each event of the election into requests to the kernel. The function never receives
     * {@link ElectionEvent.Kind#EXPLAIN}.
     */
    public Attachment<M> fromElection(Function<ElectionEvent, List<Ask>> translation) {
        fromElection = translation;
        return this;
    }

    /** Sets the function that turns each notice of the kernel into requests to the election. */
    public Attachment<M> toElection(Function<Notice, List<ElectionRequest>> translation) {
        toElection = translation;
        return this;
    }

    /**
     * Declares that the kernel supports changes of the cluster's {@linkplain Election#members member list} at run time.
     * Without this call, such changes are refused, and the configured list always applies.
     *
     * @param changes creates the requests that tell the kernel about a new member list
     */
    public Attachment<M> followsMembers(MemberChanges changes) {
        memberChanges = changes;
        return this;
    }

    /**
     * Sets the request that the kernel receives when the election finds that this node's stores may be missing writes.
     * That happens if a clone (a second process on a copy of this node's data directory) has run, or if the directory
     * was rolled back. A kernel that votes or acknowledges writes must then behave as if it had just started from a
     * restored {@linkplain dev.regente.election.kernel.Restored#copy copy} of its stores. The request may be repeated
     * after a restart.
     *
     * @param request creates the request from a random number that identifies this incident. Called on the event loop
     */
    public Attachment<M> whenReturnedFromCopy(LongFunction<Ask> request) {
        returnedFromCopy = Objects.requireNonNull(request, "request");
        return this;
    }

    /**
     * Estimates the heap that a start needs to restore a store that keeps all records. It reads the store's file without
     * loading the records, and assumes that each has a few fields.
     *
     * @param data the node's data directory
     * @param name the name of the attachment
     * @throws IOException if the store does not exist or cannot be read
     */
    public static long estimateHeapBytes(Path data, String name, String store) throws IOException {
        return Journal.measure(resolveJournal(data, name, store)).estimateHeapBytes();
    }

    /**
     * Reads a store that keeps all records, oldest first, and changes no file. Do not call it in the process of the
     * running node, which would lose its lock on the store's file.
     *
     * @param data the node's data directory
     * @param name the name of the attachment
     * @throws IOException if the store does not exist, cannot be read or is damaged. A store to which {@linkplain
     *     #isInUse a running node} is writing may seem damaged
     */
    public static List<Value> readRecords(Path data, String name, String store) throws IOException {
        return Journal.read(resolveJournal(data, name, store));
    }

    /**
     * Returns whether a running node uses this data directory, so that its stores may change.
     *
     * @throws IOException if the directory does not exist or cannot be read
     */
    public static boolean isInUse(Path data) throws IOException {
        return DataDirectory.isInUse(data);
    }

    private static Path resolveJournal(Path data, String name, String store) {
        return data.resolve(name + "-" + store + ".journal");
    }

    /** Sets the listener, which gets every notice of the kernel, in order, on the callback thread. */
    public Attachment<M> listener(Consumer<Notice> consumer) {
        listener = consumer;
        return this;
    }

    /**
     * Sets a function that receives every notice of the kernel on the event loop, before the {@linkplain #listener
     * listener} does. The function must not block: use it to pass notices to a thread of your own. If the function
     * returns true, the notice is not passed to the listener.
     */
    public Attachment<M> tap(Predicate<Notice> consumer) {
        tap = consumer;
        return this;
    }

    /**
     * Sets a function that receives the kernel's explanations (why it did, refused or ignored something) on the
     * callback thread. If callbacks are slow, some explanations are left out.
     */
    public Attachment<M> explanations(Consumer<Explanation> consumer) {
        explanations = consumer;
        return this;
    }

    /**
     * Sends a request to the kernel. Returns false if the node does not run, or its request queue is full. Thread-safe.
     *
     * @throws IllegalStateException before the start of the election
     */
    public boolean request(Ask ask) {
        Objects.requireNonNull(ask, "ask");
        return request(() -> ask);
    }

    /**
     * Sends a request to the kernel, but creates the request only when the event loop is ready to handle it. The
     * supplier {@code ask} can therefore combine the work that many threads have submitted meanwhile into one request.
     * The supplier is called on the event loop, and must return at once. Returns false if the node does not run, or its
     * request queue is full. Thread-safe.
     *
     * @throws IllegalStateException before the start of the election
     */
    public boolean request(Supplier<Ask> ask) {
        KernelHost<M> running = host;
        if (running == null) {
            throw new IllegalStateException("the election was not started: call start() before you use its attachment");
        }
        return running.request(ask);
    }

    /**
     * Throws if two attachments have the same name, because they would use the same files. Called before any store is
     * opened.
     */
    static void checkNames(List<Attachment<?>> all) {
        Set<String> names = new TreeSet<>();
        for (Attachment<?> each : all) {
            if (!names.add(each.name)) {
                throw new IllegalArgumentException(
                        "two attachments are called " + each.name + ": give each a name of its own");
            }
        }
    }

    String name() {
        return name;
    }

    /** Returns whether the member list can change while this kernel runs. */
    boolean followsMembers() {
        return memberChanges != null;
    }

    /**
     * Tells the kernel that the member list has changed. Called on the event loop.
     *
     * @param isFirstDisk whether this node became a voter with its current data directory, and no earlier directory has
     *     voted under its id
     */
    void notifyMembersChanged(Roster members, boolean isFirstDisk) {
        if (memberChanges != null) {
            memberChanges.changed(members, isFirstDisk).forEach(host::requestNow);
        }
    }

    /** Tells the kernel that its stores may be an outdated copy, which lacks some writes. Called on the event loop. */
    void notifyRestoredFromCopy() {
        if (returnedFromCopy != null) {
            host.requestNow(returnedFromCopy.apply(ThreadLocalRandom.current().nextLong()));
        }
    }

    /** Returns why the kernel cannot switch to this member list yet; empty if it can. Called on the event loop. */
    String findReasonToDelayMemberChange(Roster next) {
        return memberChanges == null ? "" : memberChanges.whyNotYet(next);
    }

    /** See {@link MemberChanges#whyNoPart}. Called on the event loop. */
    String findReasonToStayOut() {
        return memberChanges == null ? "" : memberChanges.whyNoPart();
    }

    /** Tells the kernel of an event of the election. Called on the event loop. */
    void forwardEvent(ElectionEvent event) {
        fromElection.apply(event).forEach(host::requestNow);
    }

    /**
     * Opens the kernel's stores, and returns everything that the event loop needs to run the kernel.
     *
     * @param state the election's state, through which this attachment's callbacks are queued
     * @param requests receives the kernel's requests to the election, on the event loop
     */
    KernelSetup<M> openStores(NodeStorage storage, ElectionState state, Consumer<ElectionRequest> requests)
            throws StorageException {
        Map<String, Store> opened = new TreeMap<>();
        for (Map.Entry<String, Predicate<Value>> each : stores.entrySet()) {
            String file = name + "-" + each.getKey();
            Predicate<Value> startsAfresh = each.getValue();
            opened.put(
                    each.getKey(),
                    startsAfresh == null ? storage.openRecordStore(file) : storage.openJournal(file, startsAfresh));
        }
        setup = new KernelSetup<>(name, kernel, codec, opened, new Listener(state, requests), null, null);
        return setup;
    }

    /**
     * Connects this attachment to the event loop that runs its kernel, so that requests can be sent to the kernel.
     * {@link #openStores} must have been called first.
     */
    void bindToLoop(NodeLoop node) {
        host = node.findHost(setup);
    }

    private final class Listener implements KernelSetup.Listener {
        private final ElectionState state;
        private final Consumer<ElectionRequest> requests;

        Listener(ElectionState state, Consumer<ElectionRequest> requests) {
            this.state = state;
            this.requests = requests;
        }

        @Override
        public void onNotice(Notice notice, long nanos) {
            boolean isHandled = tap.test(notice);
            toElection.apply(notice).forEach(requests);
            if (!isHandled) {
                state.queueCallback("the listener of " + name, () -> listener.accept(notice));
            }
        }

        @Override
        public void onExplanation(Explanation explanation, long nanos) {
            state.queueOptionalCallback("the explanations of " + name, () -> explanations.accept(explanation));
        }
    }
}
