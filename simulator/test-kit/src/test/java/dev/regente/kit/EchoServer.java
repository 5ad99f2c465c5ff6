package dev.regente.kit;

import dev.regente.support.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Returns all bytes that it receives, and closes the connection at the end of input. */
final class EchoServer implements AutoCloseable {
    private final ServerSocket server;
    private final Thread acceptor;

    EchoServer() throws IOException {
        server = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
        acceptor = startDaemon(this::accept);
    }

    InetSocketAddress address() {
        return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    }

    private static Thread startDaemon(Runnable work) {
        Thread thread = new Thread(work, "echo");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                startDaemon(() -> echo(socket));
            }
        } catch (IOException e) {
            // closed
        }
    }

    private static void echo(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            InputStream in = socket.getInputStream();
            byte[] chunk = new byte[4096];
            for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
                socket.getOutputStream().write(chunk, 0, count);
            }
        } catch (IOException e) {
            // the test reset the connection
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        // The port accepts connections until the thread has returned from accept().
        Await.await("the echo server stops accepting", () -> !acceptor.isAlive());
    }
}
