package dev.regente.election.net;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * Performs a TLS handshake between two engines in this process, without a network. This detects problems with a
 * certificate before the first real connection. It also loads the JDK's many TLS classes early, so that loading them
 * does not count against the time limit of a real handshake.
 */
public final class HandshakeInMemory {
    private static final int MAX_STEPS = 200;

    private HandshakeInMemory() {}

    /** Runs the handshake between two engines. Call {@link SSLEngine#beginHandshake} on both first. */
    public static void performHandshake(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toServer = ByteBuffer.allocate(4 * client.getSession().getPacketBufferSize());
        ByteBuffer toClient = ByteBuffer.allocate(toServer.capacity());
        for (int step = 0; step < MAX_STEPS; step++) {
            boolean clientMoved = advanceHandshake(client, toClient, toServer);
            boolean serverMoved = advanceHandshake(server, toServer, toClient);
            if (!clientMoved && !serverMoved) {
                break;
            }
        }
        if (!client.getSession().isValid() || client.getSession().getPeerCertificates().length == 0) {
            throw new SSLException("a local test of the certificate failed: the TLS handshake did not finish");
        }
    }

    private static boolean advanceHandshake(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        ByteBuffer plain = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        return switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> {
                engine.getDelegatedTask().run();
                yield true;
            }
            case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out).bytesProduced() > 0;
            default -> {
                in.flip();
                SSLEngineResult result = engine.unwrap(in, plain);
                in.compact();
                yield result.bytesConsumed() > 0;
            }
        };
    }
}
