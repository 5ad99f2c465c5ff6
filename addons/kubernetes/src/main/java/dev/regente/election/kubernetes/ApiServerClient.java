package dev.regente.election.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * Sends HTTP requests to a Kubernetes API server, and handles expired tokens, throttling and timeouts. It uses no
 * thread pool, so a busy application cannot delay the renewal of the leader's lease. Thread-safe.
 */
final class ApiServerClient {
    private static final int MAX_ANSWER_BYTES = 4 << 20;
    private static final int MAX_PAUSE_SECONDS = 10;
    private static final int TOO_MANY_REQUESTS = 429;

    /** An HTTP response. If the response is not JSON, {@code body} is Jackson's {@code MissingNode}. */
    record Answer(int status, JsonNode body) {}

    private final ApiServerAccess access;
    /** The time before which no request is sent, because the server has asked for a pause with Retry-After. */
    private volatile long resumeNanos = System.nanoTime();

    /** The time at which the server last answered with 429 Too Many Requests. */
    private volatile long throttledNanos;

    ApiServerClient(ApiServerAccess access) {
        this.access = access;
    }

    /**
     * Sends a request and returns the answer. If the server refuses the bearer token (401) and a newer token is
     * available, sends the request once more. Throws an exception if the final status is 401 or 429.
     *
     * <p>The JDK may send a request twice if a connection breaks, so every write must be a compare-and-set, which
     * cannot take effect twice.
     */
    Answer send(String method, String path, @Nullable JsonNode body, int timeoutMillis) throws IOException {
        // After a 429, requests fail at once for as long as the server has asked. That pause is limited to the request
        // timeout, which the caller has derived from its lease.
        long now = System.nanoTime();
        if (resumeNanos - now > 0 && now - throttledNanos < TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
            throw createThrottledException();
        }
        String token = access.tokens().get(false);
        Answer answer = sendOnce(method, path, body, token, timeoutMillis);
        if (answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            String fresh = access.tokens().get(true);
            answer = fresh.equals(token) ? answer : sendOnce(method, path, body, fresh, timeoutMillis);
        }
        if (answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            throw new IOException("401 Unauthorized: the API server rejects the token or the client"
                    + " certificate. Renew it if it has expired; no restart is needed");
        }
        if (answer.status() == TOO_MANY_REQUESTS) {
            throw createThrottledException();
        }
        return answer;
    }

    private static IOException createThrottledException() {
        return new OutageException(
                "429 Too Many Requests: the API server is overloaded or is throttling this client. Requests"
                        + " pause as its Retry-After header asks. A FlowSchema can give requests for Leases priority",
                null);
    }

    /**
     * Performs one HTTP request. A single timeout covers name resolution, connecting, sending the request and reading
     * the whole response.
     */
    private Answer sendOnce(String method, String path, @Nullable JsonNode body, String token, int timeoutMillis)
            throws IOException {
        HttpURLConnection http = createConnection(method, path, token, timeoutMillis);
        BackgroundTask<Answer> transfer = BackgroundTask.start("request", () -> writeRequestAndReadAnswer(http, body));
        try {
            return transfer.await(timeoutMillis, SocketTimeoutException::new);
        } catch (IOException e) {
            transfer.cancel(true);
            // Disconnect in the background, because that call blocks while a read is in progress.
            var unused = BackgroundTask.start("disconnect", Executors.callable(http::disconnect));
            throw OutageException.forConnectionFailure(
                    e instanceof SocketTimeoutException
                            ? "timeout: " + access.server() + " did not answer within " + timeoutMillis + " ms"
                            : "no connection to " + access.server() + describeProxy() + ": " + e
                                    + access.tls().describeReloadProblem(),
                    e);
        }
    }

    private String describeProxy() {
        return access.proxy().address() instanceof InetSocketAddress proxy
                ? " through the proxy " + proxy.getHostString() + ":" + proxy.getPort()
                : "";
    }

    private Answer writeRequestAndReadAnswer(HttpURLConnection http, @Nullable JsonNode body) throws IOException {
        if (body != null) {
            http.setDoOutput(true);
            http.setRequestProperty("Content-Type", "application/json");
            try (OutputStream out = http.getOutputStream()) {
                out.write(body.toString().getBytes(UTF_8));
            }
        }
        abortIfCancelled(http);
        int status = http.getResponseCode();
        if (status == TOO_MANY_REQUESTS) {
            long seconds = Math.max(1, Math.min(http.getHeaderFieldInt("Retry-After", 1), MAX_PAUSE_SECONDS));
            throttledNanos = System.nanoTime();
            resumeNanos = throttledNanos + TimeUnit.SECONDS.toNanos(seconds);
        }
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
            byte[] part = new byte[4096];
            for (int size; in != null && answer.size() < MAX_ANSWER_BYTES && (size = in.read(part)) >= 0; ) {
                answer.write(part, 0, size);
                abortIfCancelled(http);
            }
        }
        return new Answer(status, LeaseApiClient.parse(answer.toByteArray()));
    }

    /** Closes the connection and throws if the caller has stopped waiting for the response. */
    private static void abortIfCancelled(HttpURLConnection http) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            http.disconnect();
            throw new SocketTimeoutException();
        }
    }

    private HttpURLConnection createConnection(String method, String path, String token, int timeoutMillis)
            throws IOException {
        if (!token.chars().allMatch(each -> each > ' ' && each <= '~')) {
            // The JDK would reject the token too, but would quote the secret in its error message.
            throw new IOException(
                    "the Kubernetes bearer token is invalid: it contains a space, a line break or a character that is not ASCII");
        }
        HttpURLConnection http =
                (HttpURLConnection) URI.create(access.server() + path).toURL().openConnection(access.proxy());
        if (http instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(access.tls().reloadAndGetSocketFactory());
        }
        http.setRequestMethod(method);
        http.setConnectTimeout(timeoutMillis);
        http.setReadTimeout(timeoutMillis);
        http.setUseCaches(false);
        http.setInstanceFollowRedirects(false);
        http.setRequestProperty("Accept", "application/json");
        http.setRequestProperty("User-Agent", "regente");
        if (!token.isEmpty()) {
            http.setRequestProperty("Authorization", "Bearer " + token);
        }
        return http;
    }
}
