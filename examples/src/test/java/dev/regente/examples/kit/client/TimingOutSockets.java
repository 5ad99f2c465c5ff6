package dev.regente.examples.kit.client;

import dev.regente.examples.kit.Line;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.SocketFactory;

/**
 * Client sockets that a test can end like a server after an idle time-out: the server sends an error, closes, and reads
 * nothing more.
 */
public final class TimingOutSockets extends SocketFactory {
    private final Set<Ending> open = ConcurrentHashMap.newKeySet();

    private static final class Ending extends Socket {
        private volatile InputStream end;

        @Override
        public InputStream getInputStream() throws IOException {
            InputStream usual = super.getInputStream();
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    return (end == null ? usual : end).read();
                }

                @Override
                public int read(byte[] to, int offset, int length) throws IOException {
                    return (end == null ? usual : end).read(to, offset, length);
                }
            };
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return end == null ? super.getOutputStream() : OutputStream.nullOutputStream();
        }
    }

    /** Ends all sockets that were created so far. */
    public void endAll() {
        byte[] timeout = Line.of("ERRO", "408", "tempo esgotado").toBytes();
        open.forEach(socket -> socket.end = new ByteArrayInputStream(timeout));
        open.clear();
    }

    @Override
    public Socket createSocket() {
        Ending socket = new Ending();
        open.add(socket);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress from, int fromPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) {
        throw new UnsupportedOperationException();
    }
}
