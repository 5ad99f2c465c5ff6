package dev.regente.election.kernel;

/**
 * Encodes and decodes the messages of a protocol for the real network. Equal messages have equal bytes. A codec has no
 * state, and is used only on the node's event loop.
 */
public interface MessageCodec<M> {

    /**
     * Returns the bytes of a message. The network refuses messages that are larger than its frame size, which is 1 MiB
     * by default.
     */
    byte[] encode(M message);

    /**
     * Decodes a message, which must take up all of {@code bytes}. The bytes may come from a faulty or hostile peer: do
     * not allocate more than the size of the input, and throw no other exception.
     *
     * @throws MalformedMessage if the bytes are not a valid message
     */
    M decode(byte[] bytes) throws MalformedMessage;
}
