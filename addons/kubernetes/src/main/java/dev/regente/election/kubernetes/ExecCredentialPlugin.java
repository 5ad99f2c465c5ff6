package dev.regente.election.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gets bearer tokens from a credential plugin: the program named under {@code exec} in a kubeconfig, as used by EKS,
 * GKE and AKS. When half of a token's remaining lifetime has passed, the plugin runs again in the background. A request
 * therefore waits for the plugin only at startup, or when the token has expired or was refused.
 */
final class ExecCredentialPlugin implements ApiServerAccess.Tokens {
    private static final int LIMIT_MILLIS = 30_000;
    private static final int MAX_OUTPUT_BYTES = 4 << 20;

    private final String name;
    private final ProcessBuilder program;
    private final Callable<JsonNode> cluster;
    private final ObjectNode request;
    private final InstantSource clock;

    // guarded by this
    private String token = "";
    private Instant expiry = Instant.MIN;
    private Instant nextRun = Instant.MIN;
    private @Nullable BackgroundTask<String> running;

    /**
     * Creates a token source from the {@code exec} section of a kubeconfig.
     *
     * @param directory the directory of the kubeconfig
     * @param cluster describes the cluster to a plugin with {@code provideClusterInfo}
     */
    ExecCredentialPlugin(JsonNode exec, Path directory, Callable<JsonNode> cluster, InstantSource clock) {
        this.clock = clock;
        this.cluster = exec.path("provideClusterInfo").asBoolean() ? cluster : () -> null;
        name = exec.path("command").asText();
        List<String> command = new ArrayList<>();
        command.add(
                Path.of(name).getParent() == null
                        ? name
                        : directory.resolve(name).toString());
        exec.path("args").forEach(argument -> command.add(argument.asText()));
        program = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        for (JsonNode variable : exec.path("env")) {
            program.environment()
                    .put(variable.path("name").asText(), variable.path("value").asText());
        }
        request = LeaseApiClient.JSON
                .createObjectNode()
                .put("apiVersion", exec.path("apiVersion").asText())
                .put("kind", "ExecCredential");
    }

    @Override
    public String get(boolean wasRefused) throws IOException {
        BackgroundTask<String> awaited;
        synchronized (this) {
            Instant now = clock.instant();
            boolean isUsable = !wasRefused && now.isBefore(expiry);
            if (running == null && !(isUsable && now.isBefore(nextRun))) {
                running = BackgroundTask.start("credentials", this::renewToken);
            }
            if (isUsable) {
                return token;
            }
            awaited = running;
        }
        return awaited.await(LIMIT_MILLIS, this::createTimeoutException);
    }

    private String renewToken() throws Exception {
        JsonNode credential = null;
        try {
            JsonNode status = LeaseApiClient.parse(runPlugin()).path("status");
            if (status.path("token").asText("").isEmpty()) {
                throw new IOException("the exec plugin " + name + " printed no ExecCredential with a token");
            }
            credential = status;
            return status.path("token").asText();
        } finally {
            finishRun(credential);
        }
    }

    /**
     * Stores the new token, if there is one, and marks the plugin's run as finished. Both happen under one lock.
     * Otherwise a request whose token was just refused could wait for this run, and get the refused token again.
     */
    private synchronized void finishRun(@Nullable JsonNode credential) {
        running = null;
        if (credential != null) {
            token = credential.path("token").asText();
            expiry = parseExpiry(credential);
        }
        // The next run is scheduled even after a failure, or if the plugin has returned the same cached token.
        Instant now = clock.instant();
        nextRun = now.plus(Duration.ofSeconds((expiry.getEpochSecond() - now.getEpochSecond()) / 2));
    }

    private static Instant parseExpiry(JsonNode status) {
        try {
            return OffsetDateTime.parse(status.path("expirationTimestamp").asText())
                    .toInstant();
        } catch (DateTimeParseException e) {
            return Instant.MAX;
        }
    }

    private byte[] runPlugin() throws Exception {
        ObjectNode spec = request.putObject("spec").put("interactive", false);
        JsonNode about = cluster.call();
        if (about != null) {
            spec.set("cluster", about);
        }
        program.environment().put("KUBERNETES_EXEC_INFO", request.toString());
        Process process = program.start();
        try {
            process.getOutputStream().close();
            return BackgroundTask.start("plugin", () -> readOutput(process))
                    .await(LIMIT_MILLIS, this::createTimeoutException);
        } finally {
            // Unlike descendants(), children() leaves out the orphans of an earlier process with the same id.
            process.children()
                    .flatMap(child -> Stream.concat(Stream.of(child), child.descendants()))
                    .forEach(ProcessHandle::destroyForcibly);
            process.toHandle().destroyForcibly();
        }
    }

    private IOException createTimeoutException() {
        return new IOException("the exec plugin " + name + " has not exited within " + LIMIT_MILLIS / 1000 + " s");
    }

    private byte[] readOutput(Process process) throws IOException, InterruptedException {
        try (InputStream in = process.getInputStream()) {
            byte[] output = in.readNBytes(MAX_OUTPUT_BYTES + 1);
            if (output.length > MAX_OUTPUT_BYTES) {
                throw new IOException("the exec plugin " + name + " printed more than " + MAX_OUTPUT_BYTES + " bytes");
            }
            if (process.waitFor() != 0) {
                throw new IOException("the exec plugin " + name + " exited with status " + process.exitValue());
            }
            return output;
        }
    }
}
