package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;

/**
 * An HTTP request to the sales API. Every retry sends the request unchanged.
 *
 * @param method GET, POST or DELETE
 * @param path the path and query, already encoded
 * @param body the body as JSON, or null
 * @param token the session's token, or null if none is needed
 * @param changes whether the request changes data, so that a lost response leaves its outcome unknown
 * @param conflictIsFinal whether status 409 (Conflict) proves that the request was never carried out, not even by an
 *     earlier attempt whose response was lost. This is true for requests that record sales: if an earlier attempt had
 *     recorded the sale, the retry would get status 200
 * @param idempotencyKey lets the server recognize the attempts of a request that has no id in its body, or null
 */
record ApiRequest(
        String method,
        String path,
        String body,
        String token,
        boolean changes,
        boolean conflictIsFinal,
        UUID idempotencyKey) {
    /** A server allows this time for a body, and a second more for each {@link #BYTES_PER_SECOND}. */
    private static final Duration MIN_UPLOAD_TIME = Duration.ofSeconds(5);

    private static final int BYTES_PER_SECOND = 16_000;

    ApiRequest(String method, String path, JsonNode body, String token, boolean changes, boolean conflictIsFinal) {
        this(method, path, body == null ? null : body.toString(), token, changes, conflictIsFinal, null);
    }

    static ApiRequest forRead(String path, String token) {
        return new ApiRequest("GET", path, null, token, false, false);
    }

    static ApiRequest forWrite(String path, JsonNode body, String token) {
        return new ApiRequest("POST", path, body, token, true, false);
    }

    static ApiRequest forRecordingSales(String path, JsonNode body, String token) {
        return new ApiRequest("POST", path, body, token, true, true);
    }

    ApiRequest withIdempotencyKey() {
        return new ApiRequest(method, path, body, token, changes, conflictIsFinal, UUID.randomUUID());
    }

    /** Returns whether the request has a session token, or a body, which may contain a password. */
    boolean carriesSecret() {
        return token != null || body != null;
    }

    /** Returns the time that a server allows for sending the body, or zero if even a slow line sends it in a second. */
    Duration uploadTime() {
        long bytes = body == null ? 0 : body.getBytes(StandardCharsets.UTF_8).length;
        return bytes > BYTES_PER_SECOND ? MIN_UPLOAD_TIME.plusMillis(bytes * 1000 / BYTES_PER_SECOND) : Duration.ZERO;
    }

    /** Returns whether the request sets a password. A second attempt could count as a wrong password, or end new sessions. */
    boolean changesPassword() {
        return changes && path.endsWith("/password");
    }

    /** Returns whether the server may read every sale for this request, so that a second attempt is costly. */
    boolean readsEachSale() {
        return path.matches("/api/reports/(payments|customers|best-seller.*[?&](store|chain)=).*");
    }
}
