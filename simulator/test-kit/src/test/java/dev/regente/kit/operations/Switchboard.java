package dev.regente.kit.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Listens at the public address of a node, and passes each connection on to the port that its first bytes choose. All peers
 * must dial the same address, because a change of members stores it. So only those bytes can tell the links apart.
 */
final class Switchboard implements Closeable {
    interface Router {
        int choosePort(String firstBytes) throws IOException;
    }

    private static final Executor THREADS = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "switchboard");
        thread.setDaemon(true);
        return thread;
    });

    private final ServerSocket server;
    private final Router router;
    private final CompletableFuture<Void> accepting;

    Switchboard(int port, Router router) throws IOException {
        this.server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        this.router = router;
        this.accepting = start(this::accept);
    }

    private static CompletableFuture<Void> start(Runnable work) {
        return CompletableFuture.runAsync(work, THREADS);
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = server.accept();
                CompletableFuture<Void> unused = start(() -> connect(caller));
            }
        } catch (IOException e) {
            if (!server.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void connect(Socket caller) {
        try (caller) {
            byte[] first = new byte[8192];
            int count = caller.getInputStream().read(first);
            if (count < 0) {
                return;
            }
            int port = router.choosePort(new String(first, 0, count, ISO_8859_1));
            try (Socket relay = new Socket(InetAddress.getLoopbackAddress(), port)) {
                caller.setTcpNoDelay(true);
                relay.setTcpNoDelay(true);
                relay.getOutputStream().write(first, 0, count);
                CompletableFuture<Void> answers = start(() -> forward(relay, caller));
                forward(caller, relay);
                answers.join();
            }
        } catch (IOException e) {
            reset(caller);
        }
    }

    private static void forward(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            reset(from);
            reset(to);
        }
    }

    private static void reset(Socket socket) {
        try (socket) {
            socket.setSoLinger(true, 0);
        } catch (IOException ignored) {
            // The socket is closed already.
        }
    }

    /** Frees the port. Open connections go on. */
    @Override
    public void close() throws IOException {
        server.close();
        accepting.join();
    }
}
