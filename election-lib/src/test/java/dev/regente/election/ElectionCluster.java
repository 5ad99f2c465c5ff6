package dev.regente.election;

import dev.regente.election.lease.LeaseStore;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.support.Cluster;
import dev.regente.support.ClusterTimes;
import dev.regente.support.NodeView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A {@link Cluster} of elections over real sockets and disks. Node 1 has the data directory {@code n1}. */
public final class ElectionCluster extends Cluster<Election> {

    private final String name;
    private final Path directory;
    private final Map<Integer, String> addresses = new ConcurrentHashMap<>();
    /** The running nodes that have named elections. */
    private final Map<Integer, ElectionNode> hosts = new ConcurrentSkipListMap<>();

    private BiConsumer<Integer, ElectionBuilder> settings = (_, _) -> {};

    /** Creates a cluster whose peers are the nodes 1 to {@code size}. Nodes with any other number may join. */
    public ElectionCluster(String name, Path directory, int size) {
        super(size);
        this.name = name;
        this.directory = directory;
    }

    /** Sets the times in a builder. */
    public static ElectionBuilder setTimes(ElectionBuilder builder, ClusterTimes times) {
        return builder.heartbeat(times.heartbeat()).timeout(times.timeout()).lease(times.lease());
    }

    /** Adds settings to each {@link #builder} from now on. They get the number of the node. */
    public void configure(BiConsumer<Integer, ElectionBuilder> more) {
        settings = settings.andThen(more);
    }

    public String address(int id) {
        return addresses.computeIfAbsent(id, _ -> {
            try {
                return "127.0.0.1:" + LoopbackPorts.find(1).getFirst();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Gives a node a new address in the settings of all nodes that start from now on. */
    public void changeAddress(int id) {
        addresses.remove(id);
    }

    /** Returns the usual list of peers. */
    public String peers() {
        return peers(ids());
    }

    /** Returns a list of these peers. A negative number stands for an observer. */
    public String peers(int... ids) {
        return IntStream.of(ids)
                .mapToObj(id -> Math.abs(id) + "=" + address(Math.abs(id)) + (id < 0 ? "/observer" : ""))
                .collect(Collectors.joining(","));
    }

    public Path data(int id) {
        return directory.resolve("n" + id);
    }

    /** Copies a data directory, and returns the copy. */
    public static Path copy(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
        return to;
    }

    /** Returns the usual settings of a node. */
    public ElectionBuilder builder(int id) {
        return builder(id, peers());
    }

    /** Returns the usual settings of a node, but with these peers. */
    public ElectionBuilder builder(int id, String peers) {
        ElectionBuilder builder = setTimes(Election.builder(name), times())
                .node(id)
                .peers(peers)
                .data(data(id))
                .withoutWarmUp();
        settings.accept(id, builder);
        return builder;
    }

    /** Returns the settings of a candidate that a lease store confirms. It gets the lowest free number at its start. */
    public ElectionBuilder builder(LeaseStore store) {
        return setTimes(Election.builder(name), times()).register(store).bind("127.0.0.1:0");
    }

    @Override
    protected Election launch(int id) throws ElectionStartException {
        return builder(id).build().start();
    }

    /** Starts a node with these peers, and waits for nothing. */
    public Election start(int id, String peers) throws ElectionStartException {
        return start(builder(id, peers));
    }

    /** Starts a node with these settings, and waits for nothing. */
    public Election start(ElectionBuilder builder) throws ElectionStartException {
        Election node = builder.build().start();
        return add(node.config().self().number(), node);
    }

    /** Starts a node for named elections. {@link #add} one of them to make it stand for the node. */
    public ElectionNode startHost(ElectionBuilder builder) throws ElectionStartException {
        ElectionNode host = builder.buildNode().start();
        hosts.put(host.config().self().number(), host);
        return host;
    }

    public ElectionNode host(int id) {
        return hosts.get(id);
    }

    /** Waits until these nodes can vote in a named election and follow one of them. Returns the number of that leader. */
    public int awaitLeader(String election, int... ids) {
        return AwaitElection.awaitVoters(IntStream.of(ids)
                .mapToObj(id -> host(id).find(election).orElseThrow())
                .toList());
    }

    @Override
    protected NodeView view(int id, Election node) {
        return AwaitElection.view(node);
    }

    @Override
    public void stop(int... ids) {
        for (int id : ids) {
            ElectionNode host = hosts.remove(id);
            if (host != null) {
                host.close();
            }
            if (host == null || nodes().containsKey(id)) {
                super.stop(id);
            }
        }
    }

    @Override
    public void stopAll() {
        hosts.keySet().forEach(this::stop);
        super.stopAll();
    }
}
