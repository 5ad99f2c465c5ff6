package dev.regente.bench.sales;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * One persistent HTTP connection to a server on this machine, for one thread. It does as little work as HTTP allows,
 * because clients and servers share the processors of the machine that runs the benchmark. Unlike the JDK's clients it
 * never repeats a request by itself.
 */
final class HttpConnection implements AutoCloseable {
    private static final int MAX_LINE_LENGTH = 16 * 1024;

    private final Socket socket = new Socket();
    private final InputStream in;
    /** The receive buffer. Its unread bytes lie between {@code position} and {@code limit}. */
    private final byte[] buffer = new byte[4096];

    private int position;
    private int limit;

    /**
     * An HTTP response. {@code location} is the value of the Location header, or an empty string if there is no such
     * header.
     */
    record Answer(int status, String body, String location) {}

    HttpConnection(int port) throws IOException {
        this(port, 10_000);
    }

    /**
     * Connects to a port on the loopback interface.
     *
     * @param timeoutMillis the time limit for connecting and for each read, or 0 for no limit. A connection without a
     *     limit needs fewer system calls
     */
    HttpConnection(int port, int timeoutMillis) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMillis);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMillis);
        in = socket.getInputStream();
    }

    Answer get(String path, String token) throws IOException {
        return send("GET", path, token, 0, "");
    }

    /** Sends a POST request and returns the response. The body must be ASCII. */
    Answer post(String path, String token, String body) throws IOException {
        return send("POST", path, token, body.length(), body);
    }

    /** Sends a POST request whose Content-Length is {@code bytes}, but sends no body. */
    Answer postHeadersOnly(String path, long bytes) throws IOException {
        return send("POST", path, null, bytes, "");
    }

    private Answer send(String method, String path, String token, long length, String body) throws IOException {
        String head = method + " " + path + " HTTP/1.1\r\nHost: 127.0.0.1:" + socket.getPort() + "\r\nContent-Length: "
                + length + "\r\nContent-Type: application/json\r\n"
                + (token == null ? "" : "Authorization: Bearer " + token + "\r\n") + "\r\n";
        socket.getOutputStream().write((head + body).getBytes(StandardCharsets.US_ASCII));
        String status = readLine();
        if (!status.startsWith("HTTP/1.1 ") || status.length() < 12) {
            throw new IOException("the response is not HTTP/1.1");
        }
        String size = "0";
        String location = "";
        boolean chunked = false;
        for (String header = readLine(); !header.isEmpty(); header = readLine()) {
            size = parseHeaderValue(header, "Content-Length:", size);
            location = parseHeaderValue(header, "Location:", location);
            chunked |= !parseHeaderValue(header, "Transfer-Encoding:", "").isEmpty();
        }
        byte[] bytes = chunked ? readChunks() : readBytes(Integer.parseInt(size));
        return new Answer(
                Integer.parseInt(status.substring(9, 12)), new String(bytes, StandardCharsets.UTF_8), location);
    }

    private static String parseHeaderValue(String header, String name, String otherwise) {
        return header.regionMatches(true, 0, name, 0, name.length())
                ? header.substring(name.length()).strip()
                : otherwise;
    }

    private byte[] readChunks() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        int size;
        do {
            size = Integer.parseInt(readLine().strip(), 16);
            body.writeBytes(readBytes(size));
            readLine();
        } while (size > 0);
        return body.toByteArray();
    }

    /** Reads exactly {@code length} bytes. Throws if the connection closes first. */
    private byte[] readBytes(int length) throws IOException {
        byte[] bytes = new byte[length];
        int buffered = Math.min(length, limit - position);
        System.arraycopy(buffer, position, bytes, 0, buffered);
        position += buffered;
        if (in.readNBytes(bytes, buffered, length - buffered) < length - buffered) {
            throw new IOException("the connection closed in the middle of a response");
        }
        return bytes;
    }

    private String readLine() throws IOException {
        StringBuilder text = new StringBuilder(64);
        for (int c = readByte(); c != '\n'; c = readByte()) {
            if (c < 0 || text.length() == MAX_LINE_LENGTH) {
                throw new IOException("the connection closed in the middle of a header line, or the line is too long");
            }
            if (c != '\r') {
                text.append((char) c);
            }
        }
        return text.toString();
    }

    private int readByte() throws IOException {
        if (position == limit) {
            position = 0;
            limit = Math.max(0, in.read(buffer));
        }
        return limit == 0 ? -1 : buffer[position++] & 0xFF;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            return; // the connection is no longer needed
        }
    }
}
