package dev.regente.election.kubernetes;

import static java.net.HttpURLConnection.HTTP_CONFLICT;
import static java.net.HttpURLConnection.HTTP_CREATED;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Reads the Leases of a namespace, and writes them with compare-and-set. Thread-safe. */
final class LeaseApiClient {
    static final ObjectMapper JSON = new ObjectMapper();
    /**
     * How often an operation is attempted when its writes conflict. The value equals the maximum number of candidates,
     * all of which may write the same object at once.
     */
    static final int ATTEMPTS = 64;

    private static final int MIN_TIMEOUT_MILLIS = 1_000;
    private static final int FIRST_TIMEOUT_MILLIS = 10_000;
    private static final int MAX_MESSAGE_CHARS = 400;

    private final ApiServerClient server;
    private final String namespace;
    private final String path;
    private volatile int timeoutMillis = FIRST_TIMEOUT_MILLIS;

    LeaseApiClient(ApiServerClient server, String namespace) {
        this.server = server;
        this.namespace = namespace;
        this.path = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
    }

    /** Parses JSON, and returns a {@code MissingNode} if the input is not valid JSON. */
    static JsonNode parse(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    /**
     * Sets the request timeout to a third of the lease duration, but at least one second. The election expects a
     * response within a quarter of the lease, so the timeout must be longer than that. A third still leaves time for
     * another attempt to renew the lease.
     */
    void fitTimeoutTo(Duration lease) {
        timeoutMillis = (int) Math.max(MIN_TIMEOUT_MILLIS, Math.min(lease.toMillis() / 3, Integer.MAX_VALUE));
    }

    /**
     * Reads the current version of a Lease, never a cached one. If the Lease does not exist, returns a placeholder for
     * which {@link Lease#exists} is false.
     */
    Lease get(String name) throws IOException {
        ApiServerClient.Answer answer = server.send("GET", path + "/" + name, null, timeoutMillis);
        return answer.status() == HTTP_NOT_FOUND
                ? Lease.createPlaceholder(name)
                : parseLeaseOrThrow(answer, "get", name);
    }

    /**
     * Creates a Lease that was missing, or replaces the version that was read. The request includes the uid, because
     * with only a resource version it would recreate a Lease that was deleted meanwhile.
     *
     * @return the Lease as it is stored; null if someone else has created, changed or deleted the Lease since it was
     *     read
     */
    @Nullable
    Lease write(Lease lease) throws IOException {
        ApiServerClient.Answer answer = lease.exists()
                ? server.send("PUT", path + "/" + lease.name(), lease.json(), timeoutMillis)
                : server.send("POST", path, lease.json(), timeoutMillis);
        boolean isStale = answer.status() == HTTP_CONFLICT || (lease.exists() && answer.status() == HTTP_NOT_FOUND);
        return isStale ? null : parseLeaseOrThrow(answer, lease.exists() ? "update" : "create", lease.name());
    }

    /** Creates the exception for an operation that met a conflict in all its {@link #ATTEMPTS}. */
    IOException createTooManyConflictsException(String name) {
        return new IOException("409 Conflict: the Lease " + namespace + "/" + name + " changed " + ATTEMPTS
                + " times between a read and a write; does another program write it?");
    }

    /**
     * Returns the advice to append to the message of a 403 Forbidden response, or an empty string if there is none. The
     * advice depends on the server's message, because a 403 does not always mean a missing RBAC permission: quotas,
     * admission webhooks and namespaces that are being deleted cause it too.
     */
    private String adviseOnForbidden(String refusal) {
        if (refusal.contains("exceeded quota")) {
            return "; raise that ResourceQuota: Regente needs one Lease for the cluster, one for each election and two for each job";
        }
        return refusal.matches(".*cannot \\w+ resource.*")
                ? "; Regente needs a Role with get, create and update on leases in the namespace " + namespace
                        + ", and a RoleBinding"
                : "";
    }

    private Lease parseLeaseOrThrow(ApiServerClient.Answer answer, String verb, String name) throws IOException {
        Lease lease = Lease.fromResponse(answer.body());
        if ((answer.status() == HTTP_OK || answer.status() == HTTP_CREATED) && lease != null) {
            return lease;
        }
        String said = answer.body().path("message").asText("the response is not from a Kubernetes API server");
        said = said.substring(0, Math.min(said.length(), MAX_MESSAGE_CHARS)).replaceAll("\\p{Cntrl}", " ");
        if (answer.status() == HTTP_FORBIDDEN) {
            throw new IOException("403 Forbidden: " + said + adviseOnForbidden(said));
        }
        String what =
                "status " + answer.status() + " for " + verb + " of the Lease " + namespace + "/" + name + ": " + said;
        throw answer.status() >= HTTP_INTERNAL_ERROR ? new OutageException(what, null) : new IOException(what);
    }
}
