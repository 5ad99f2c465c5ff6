package dev.regente.sales.http.exchange;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.election.kernel.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.zip.GZIPOutputStream;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;

/**
 * An HTTP request and its response. Writes are asynchronous, so a slow client blocks no thread, and
 * {@link SlowClientGuard} limits the memory and time that such a client can use. Not thread-safe.
 */
public final class ClientExchange {
    /** The maximum size of a request body, unless its route allows more. */
    public static final long MAX_BODY_BYTES = 256 * 1024;

    private static final String SCHEME = "Bearer ";
    /** The smallest response that is compressed. Smaller responses fit into one packet without compression. */
    private static final int MIN_GZIP_BYTES = 1_500;

    private final Request request;
    private final Response response;
    private final SlowClientGuard slowClients;
    private final RouteTable.Match match;
    private final CompletableFuture<Void> answered = new CompletableFuture<>();
    private final DisconnectWatch disconnects;
    private byte[] body;
    private Fields query;
    private Optional<Value.Bytes> session;
    private Optional<Long> staleMillis = Optional.empty();

    public ClientExchange(Request request, Response response, SlowClientGuard slowClients, RouteTable.Match match) {
        this.request = request;
        this.response = response;
        this.slowClients = slowClients;
        this.match = match;
        this.disconnects = new DisconnectWatch(request);
    }

    // ---- the request

    /**
     * Returns the HTTP method. A {@code HEAD} request is reported as {@code GET}, because its response differs only in
     * having no body.
     */
    public String method() {
        return isHead() ? "GET" : request.getMethod();
    }

    public boolean isHead() {
        return "HEAD".equals(request.getMethod());
    }

    /** Returns the path, still percent-encoded. */
    public String path() {
        return request.getHttpURI().getPath();
    }

    /**
     * Returns the path pattern of the route. The number of patterns is small and fixed, so they can be used as labels
     * of metrics.
     */
    public String routePattern() {
        return match.pattern();
    }

    /** Returns the value of a path parameter. */
    public String pathParam(String name) {
        return match.parameters().get(name);
    }

    /** Returns the query string, which is the part of the URL after the question mark, or null if there is none. */
    public String queryString() {
        return request.getHttpURI().getQuery();
    }

    /** Returns the value of a query parameter; null if it is missing. */
    public String queryParam(String name) {
        return parseQuery().getValue(name);
    }

    Fields parseQuery() {
        if (query == null) {
            try {
                query = queryString() == null ? Fields.EMPTY : Request.extractQueryParameters(request);
            } catch (RuntimeException e) {
                throw Problem.of(400, "bad-query", "the query string is not valid percent-encoded UTF-8");
            }
        }
        return query;
    }

    /** Returns the value of a request header; null if it is missing. */
    public String header(String name) {
        return request.getHeaders().get(name);
    }

    /** Returns all values of a request header, splitting comma-separated lists. */
    public List<String> headers(String name) {
        return request.getHeaders().getCSV(name, false);
    }

    public String remoteAddress() {
        return Request.getRemoteAddr(request);
    }

    public boolean isEncrypted() {
        return request.isSecure();
    }

    /** Returns the whole body. */
    public byte[] body() {
        return body;
    }

    public void setBody(byte[] whole) {
        body = whole;
    }

    public boolean isBodyRead() {
        return body != null;
    }

    /** Returns the hash of the session token in the request, if it has one. */
    public Optional<Value.Bytes> findSessionTokenHash() {
        if (session == null) {
            String header = header("Authorization");
            session = header == null || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                    ? Optional.empty()
                    : Optional.of(AuthenticatedUser.hashText(
                            header.substring(SCHEME.length()).strip()));
        }
        return session;
    }

    /** Returns the hash of the session token; throws 401 if the request has none. */
    public Value.Bytes requireSessionTokenHash() {
        return findSessionTokenHash()
                .orElseThrow(() -> Problem.of(
                        401,
                        "no-session",
                        "log in with POST /api/session and send the header Authorization: Bearer TOKEN"));
    }

    /**
     * Returns how many milliseconds old this node's data may be, if this request is being answered from possibly stale
     * data because the client allows that. Otherwise returns empty.
     */
    public Optional<Long> staleDataAgeMillis() {
        return staleMillis;
    }

    public void setStaleDataAgeMillis(long age) {
        staleMillis = Optional.of(age);
    }

    /** Returns the connection of a request. */
    public static EndPoint getEndPoint(Request request) {
        return request.getConnectionMetaData().getConnection().getEndPoint();
    }

    /**
     * Runs {@code action} twice a second from when the client has closed its connection until the response begins. The
     * action must not block, and replaces an earlier one.
     */
    public void onClientGone(Runnable action) {
        disconnects.start(action);
    }

    // ---- the response

    public ClientExchange setHeader(String name, String value) {
        response.getHeaders().put(name, value);
        return this;
    }

    public void sendResponse(int status, ObjectNode json) {
        sendResponse(status, ResponseJson.TYPE, ResponseJson.toBytes(json));
    }

    /** Sends a complete response. */
    public void sendResponse(int status, String type, byte[] content) {
        byte[] sent = content;
        boolean compressible = type.equals(ResponseJson.TYPE) || type.equals(Problem.TYPE) || type.startsWith("text/");
        if (content.length >= MIN_GZIP_BYTES && compressible && acceptsGzip()) {
            sent = compress(content);
            setHeader("Content-Encoding", "gzip");
            response.getHeaders().add("Vary", "Accept-Encoding");
        }
        response.setStatus(status);
        if (!type.isEmpty()) {
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
        }
        if (status != 204 && status != 304) {
            response.getHeaders().put(HttpHeader.CONTENT_LENGTH, sent.length);
        }
        write(true, sent);
    }

    private boolean acceptsGzip() {
        HttpField accepted = request.getHeaders().getField(HttpHeader.ACCEPT_ENCODING);
        return accepted != null && accepted.contains("gzip");
    }

    private static byte[] compress(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(content.length / 4);
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Starts a response of unknown length; {@link #write} sends its body. */
    public void beginResponse(int status, String type) {
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
    }

    /**
     * Writes a part of the body. The previous write must have completed.
     *
     * @param last whether this part ends the response
     * @return a stage that completes when the part has been written to the connection, and fails if the connection
     *     ended or the client was too slow
     */
    public CompletionStage<Void> write(boolean last, byte[] part) {
        if (disconnects.stop() && !response.isCommitted()) {
            setHeader("Connection", "close");
        }
        CompletableFuture<Void> written = new CompletableFuture<>();
        try {
            response.write(last, ByteBuffer.wrap(part), Callback.from(written, InvocationType.NON_BLOCKING));
        } catch (RuntimeException e) {
            // Jetty throws instead of failing the callback if another thread ends this exchange at the same time.
            written.completeExceptionally(e);
        }
        // Writes that completed at once need no timeout.
        Optional<SlowClientGuard.Transfer> transfer = written.isDone()
                ? Optional.empty()
                : Optional.of(slowClients.beginTransfer(getEndPoint(request), part.length));
        return written.whenComplete((any, failure) -> {
            transfer.ifPresent(SlowClientGuard.Transfer::end);
            if (failure != null) {
                answered.completeExceptionally(failure);
            } else if (last) {
                answered.complete(null);
            }
        });
    }

    /** Aborts the connection, so that the client does not mistake a partial response for a complete one. */
    public void abort(Throwable cause) {
        disconnects.stop();
        answered.completeExceptionally(cause);
    }

    /** Returns the status of the response. */
    public int status() {
        return response.getStatus();
    }

    /**
     * Returns a stage that completes when the whole response has been written, and fails if the response cannot be
     * completed.
     */
    public CompletionStage<Void> whenResponseSent() {
        return answered;
    }

    /** Returns whether a response has been started, so that no other can be sent. */
    public boolean isResponseStarted() {
        return response.isCommitted() || answered.isDone();
    }
}
