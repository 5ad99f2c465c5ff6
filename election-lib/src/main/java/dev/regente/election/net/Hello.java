package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The greeting: the first frame that each side of a connection sends, to introduce itself.
 *
 * @param version the protocol version; if it is not the receiver's, the other fields are not read
 * @param cluster the name of the cluster
 * @param from the sender
 * @param to the node that the sender wants to reach
 * @param identity the random number that identifies the sender's data directory
 * @param session a random number that identifies the sender's process, so that the receiver can notice a restart or a
 *     clone
 * @param facts the settings that must be equal on all nodes, by name
 * @param profile the role and priority of the sender, its advertised service, its name and its {@link LeaseTimes}, as a text
 * @param channels the names of the sender's {@linkplain dev.regente.election.net channels}; the first one has number 1
 */
public record Hello(
        int version,
        String cluster,
        NodeId from,
        NodeId to,
        long identity,
        long session,
        Map<String, String> facts,
        String profile,
        List<String> channels) {
    private static final long MAGIC = 0x524547454E5445L; // "REGENTE" in ASCII
    private static final int MAX_FACTS = 32;

    /** The maximum length of each text, in bytes. */
    public static final int MAX_TEXT = 1024;

    /** The maximum number of channels of one node. */
    static final int MAX_CHANNELS = 64;

    /** Copies the collections, and sorts the settings in {@code facts} by name. */
    public Hello {
        facts = java.util.Collections.unmodifiableMap(new TreeMap<>(facts));
        channels = List.copyOf(channels);
    }

    /** Encodes the greeting. */
    public byte[] encode() {
        ByteWriter out = new ByteWriter();
        out.writeFixed64(MAGIC)
                .writeUnsigned(version)
                .writeText(cluster)
                .writeNode(from)
                .writeNode(to);
        out.writeFixed64(identity).writeFixed64(session);
        out.writeUnsigned(facts.size());
        facts.forEach((name, value) -> out.writeText(name).writeText(value));
        out.writeText(profile);
        out.writeUnsigned(channels.size());
        channels.forEach(out::writeText);
        return out.toByteArray();
    }

    /** Decodes a greeting. If it has another protocol version, only the version is read. */
    public static Hello decode(ByteReader in) throws MalformedMessage {
        if (in.readFixed64() != MAGIC) {
            throw new MalformedMessage("data that is not a Regente greeting");
        }
        int version = in.readIntUpTo(Integer.MAX_VALUE);
        if (version != FrameFormat.PROTOCOL_VERSION) {
            return new Hello(version, "", null, null, 0, 0, Map.of(), "", List.of());
        }
        String cluster = in.readText(MAX_TEXT);
        NodeId from = in.readNode();
        NodeId to = in.readNode();
        if (from == null || to == null) {
            throw new MalformedMessage(
                    "a greeting (handshake message) without the node id of its sender or its receiver");
        }
        long identity = in.readFixed64();
        long session = in.readFixed64();
        Map<String, String> facts = new TreeMap<>();
        for (int rest = in.readIntUpTo(MAX_FACTS); rest > 0; rest--) {
            facts.put(in.readText(MAX_TEXT), in.readText(MAX_TEXT));
        }
        String profile = in.readText(MAX_TEXT);
        List<String> channels = new ArrayList<>();
        for (int rest = in.readIntUpTo(MAX_CHANNELS); rest > 0; rest--) {
            channels.add(in.readText(MAX_TEXT));
        }
        in.expectEnd();
        return new Hello(version, cluster, from, to, identity, session, facts, profile, channels);
    }
}
