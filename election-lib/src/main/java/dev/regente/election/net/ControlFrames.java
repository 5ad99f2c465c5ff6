package dev.regente.election.net;

/**
 * Defines and encodes the frames that manage a connection between two nodes: authentication, greetings, refusals,
 * liveness probes and admin requests. They are sent on channel 0 of the connection. The first byte of a frame's payload
 * is one of the kinds that are defined here.
 */
public final class ControlFrames {
    /** A greeting, in which a node introduces itself: a {@link Hello} follows in the payload. */
    public static final int HELLO = 1;

    /** Refuses the connection. The reason follows as a text, and the sender then closes the connection. */
    public static final int REFUSED = 2;

    /** Asks the peer whether it is alive. */
    public static final int PROBE = 3;

    /** The answer to {@link #PROBE}. */
    public static final int PROBE_ANSWER = 4;

    /**
     * Starts the handshake in which both sides prove that they know the shared key. See {@code
     * dev.regente.election.net.KeyHandshake}.
     */
    static final int KEY_OPEN = 5;

    /** The answer to {@link #KEY_OPEN}, in which the side that accepted the connection proves that it knows the key. */
    static final int KEY_ACCEPT = 6;

    /** The last message of the handshake, in which the side that opened the connection proves that it knows the key. */
    static final int KEY_PROOF = 7;

    /** An admin request, sent instead of a greeting: the name of the cluster, and the request as a text. */
    public static final int QUESTION = 8;

    /** The answer to {@link #QUESTION}, as a text. The sender then closes the connection. */
    public static final int ANSWER = 9;

    /** The longest admin request or answer, in bytes. */
    static final int MAX_ANSWER = 65_536;

    /** The longest reason of a refusal, in bytes. */
    public static final int MAX_REASON = 2048;

    private ControlFrames() {}

    /** Returns the payload of a greeting. */
    public static byte[] encodeHello(Hello hello) {
        return new ByteWriter().writeByte(HELLO).writeBytes(hello.encode()).toByteArray();
    }

    /** Returns the payload of an admin request to a node of this cluster. */
    static byte[] encodeAdminRequest(String cluster, String text) {
        return new ByteWriter()
                .writeByte(QUESTION)
                .writeText(cluster)
                .writeText(text)
                .toByteArray();
    }

    /** Returns the payload of the answer to an admin request. */
    static byte[] encodeAdminAnswer(String text) {
        return new ByteWriter().writeByte(ANSWER).writeText(text).toByteArray();
    }

    /** Returns the payload of a refusal. The reason is truncated to 500 characters. */
    static byte[] encodeRefusal(String reason) {
        String cut = reason.length() > 500 ? reason.substring(0, 500) : reason;
        return new ByteWriter().writeByte(REFUSED).writeText(cut).toByteArray();
    }

    /** Returns the payload of a frame that consists only of its kind, such as {@link #PROBE}. */
    public static byte[] encodeKindOnly(int kind) {
        return new byte[] {(byte) kind};
    }
}
