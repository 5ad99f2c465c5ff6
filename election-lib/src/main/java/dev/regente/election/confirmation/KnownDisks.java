package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An immutable map from other nodes to the identities of their data directories (<i>disks</i>), as they were first
 * seen. The map also caches its serialized form, because the whole map is written whenever a node is added.
 */
public final class KnownDisks {
    static final KnownDisks NONE = new KnownDisks(List.of(), new long[0], new long[0]);

    /** The serialized entries, one for each node and sorted by node. */
    private final List<Value> records;

    private final long[] nodes;
    private final long[] identities;

    private KnownDisks(List<Value> records, long[] nodes, long[] identities) {
        this.records = records;
        this.nodes = nodes;
        this.identities = identities;
    }

    List<Value> records() {
        return records;
    }

    /** Returns the identity of the given node's disk, or 0 if it is not known. */
    long findIdentity(NodeId node) {
        int place = Arrays.binarySearch(nodes, node.number());
        return place < 0 ? 0 : identities[place];
    }

    /** Returns the nodes whose disks are known. */
    public List<NodeId> listNodes() {
        return Arrays.stream(nodes).mapToObj(number -> NodeId.of((int) number)).toList();
    }

    /** Returns whether the disk of the given node is known. */
    boolean has(NodeId node) {
        return Arrays.binarySearch(nodes, node.number()) >= 0;
    }

    /**
     * Returns the boot number with which the given node's disk was last restored from a copy, or 0 if none is known.
     */
    int findRestoredBoot(NodeId node) {
        int place = Arrays.binarySearch(nodes, node.number());
        return place < 0 ? 0 : findRestoredBoot((Value.Rec) records.get(place));
    }

    /** Reads the boot number of the last restore from a serialized entry; 0 if the entry has none. */
    static int findRestoredBoot(Value.Rec peer) {
        return peer.has("boot") ? peer.integer("boot") : 0;
    }

    /**
     * Returns a copy of this map in which the disk of a node is added or replaced.
     *
     * @param returnedBoot the boot number with which that disk was last restored from a copy, or 0 if none is known
     */
    KnownDisks with(NodeId node, long identity, int returnedBoot) {
        int found = Arrays.binarySearch(nodes, node.number());
        int place = found < 0 ? -found - 1 : found;
        int added = found < 0 ? 1 : 0;
        List<Value> more = new ArrayList<>(records.size() + added);
        more.addAll(records.subList(0, place));
        Value.Rec peer = Value.rec("peer").with("node", node).with("identity", identity);
        more.add(returnedBoot == 0 ? peer : peer.with("boot", returnedBoot));
        more.addAll(records.subList(place + 1 - added, records.size()));
        return new KnownDisks(
                Collections.unmodifiableList(more),
                with(nodes, place, added, node.number()),
                with(identities, place, added, identity));
    }

    /** Returns a copy of this map without the disk of the given node. */
    KnownDisks without(NodeId node) {
        int[] kept = IntStream.range(0, nodes.length)
                .filter(place -> nodes[place] != node.number())
                .toArray();
        return new KnownDisks(
                Arrays.stream(kept).mapToObj(records::get).toList(),
                Arrays.stream(kept).mapToLong(place -> nodes[place]).toArray(),
                Arrays.stream(kept).mapToLong(place -> identities[place]).toArray());
    }

    /**
     * Returns a copy of the array with {@code value} at index {@code place}: inserted if {@code added} is 1, and in
     * place of the old element if it is 0.
     */
    private static long[] with(long[] values, int place, int added, long value) {
        long[] more = Arrays.copyOf(values, values.length + added);
        System.arraycopy(values, place, more, place + added, values.length - place);
        more[place] = value;
        return more;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KnownDisks it && records.equals(it.records);
    }

    @Override
    public int hashCode() {
        return records.hashCode();
    }

    @Override
    public String toString() {
        return records.toString();
    }
}
