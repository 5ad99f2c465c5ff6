package dev.regente.election.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One version of a Kubernetes Lease object. A change makes a copy, which keeps the uid, the resource version, and all
 * fields that other programs have added.
 */
record Lease(ObjectNode json) {
    private static final String PREFIX = "regente.dev/";
    /** The format of timestamps in a Lease. The API server requires exactly six decimals. */
    private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Returns the Lease in a response of the API server, or null if the response contains no stored Lease. */
    static @Nullable Lease fromResponse(JsonNode answer) {
        if (!(answer instanceof ObjectNode object) || !(object.path("metadata") instanceof ObjectNode metadata)) {
            return null;
        }
        metadata.remove("managedFields"); // Not needed: the server keeps this field if a write omits it.
        return metadata.hasNonNull("uid") && metadata.hasNonNull("resourceVersion") ? new Lease(object) : null;
    }

    /** Returns a placeholder for a Lease that does not exist yet. Writing the placeholder creates the Lease. */
    static Lease createPlaceholder(String name) {
        ObjectNode json = LeaseApiClient.JSON
                .createObjectNode()
                .put("apiVersion", "coordination.k8s.io/v1")
                .put("kind", "Lease");
        json.putObject("metadata").put("name", name).putObject("labels").put("app.kubernetes.io/managed-by", "regente");
        return new Lease(json);
    }

    boolean exists() {
        return !uid().isEmpty();
    }

    String name() {
        return json.path("metadata").path("name").asText();
    }

    String uid() {
        return json.path("metadata").path("uid").asText("");
    }

    /** Returns the holder that {@code kubectl get lease} shows; empty if there is none. */
    String holder() {
        return json.path("spec").path("holderIdentity").asText("");
    }

    /** Returns the JSON in one of Regente's annotations, or a {@code MissingNode} if the annotation is absent. */
    JsonNode readAnnotation(String key) {
        String text =
                json.path("metadata").path("annotations").path(PREFIX + key).asText("");
        return LeaseApiClient.parse(text.getBytes(UTF_8));
    }

    Lease withAnnotation(String key, JsonNode value) {
        ObjectNode copy = json.deepCopy();
        getOrCreateChild(getOrCreateChild(copy, "metadata"), "annotations").put(PREFIX + key, value.toString());
        return new Lease(copy);
    }

    /**
     * Returns a copy with the standard Lease fields, which people and other leader election clients read. Of these
     * fields, Regente itself reads only the holder.
     *
     * @param isAcquired whether a new leadership begins
     */
    Lease withHolder(String holder, Duration lease, boolean isAcquired) {
        ObjectNode copy = json.deepCopy();
        ObjectNode spec = getOrCreateChild(copy, "spec").put("holderIdentity", holder);
        if (!holder.isEmpty()) {
            String now = MICRO_TIME.format(Instant.now());
            long seconds = lease.plusMillis(999).toSeconds();
            spec.put("renewTime", now).put("leaseDurationSeconds", Math.max(1, Math.min(seconds, Integer.MAX_VALUE)));
            if (isAcquired) {
                int transitions = (spec.path("leaseTransitions").asInt(-1) + 1) & Integer.MAX_VALUE;
                spec.put("acquireTime", now).put("leaseTransitions", transitions);
            }
        }
        return new Lease(copy);
    }

    private static ObjectNode getOrCreateChild(ObjectNode parent, String key) {
        return parent.get(key) instanceof ObjectNode present ? present : parent.putObject(key);
    }
}
