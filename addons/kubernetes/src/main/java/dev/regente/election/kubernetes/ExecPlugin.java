package dev.regente.election.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Gets tokens from the program that a kubeconfig names, as those of EKS, GKE and AKS do. A token is kept until it expires or is refused. */
final class ExecPlugin implements Access.Tokens {
    private static final int LIMIT_SECONDS = 30;
    private static final int MAX_OUTPUT_BYTES = 64 * 1024;

    private final String name;
    private final ProcessBuilder program;
    private String token = "";
    private Instant expiry = Instant.MIN;

    /** @param directory that of the kubeconfig */
    ExecPlugin(JsonNode exec, Path directory) {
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
        ObjectNode request = Leases.JSON
                .createObjectNode()
                .put("apiVersion", exec.path("apiVersion").asText())
                .put("kind", "ExecCredential");
        request.putObject("spec").put("interactive", false);
        program.environment().put("KUBERNETES_EXEC_INFO", request.toString());
    }

    @Override
    public synchronized String get(boolean wasRefused) throws IOException {
        if (wasRefused || !Instant.now().isBefore(expiry)) {
            JsonNode status = Leases.parse(run()).path("status");
            if (status.path("token").asText("").isEmpty()) {
                throw new IOException("the exec plugin " + name + " printed no ExecCredential with a token");
            }
            token = status.path("token").asText();
            try {
                expiry = OffsetDateTime.parse(status.path("expirationTimestamp").asText())
                        .toInstant();
            } catch (DateTimeParseException e) {
                expiry = Instant.MAX;
            }
        }
        return token;
    }

    private byte[] run() throws IOException {
        Process process = program.start();
        try (InputStream output = process.getInputStream()) {
            process.getOutputStream().close();
            if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("the exec plugin " + name + " has not exited within " + LIMIT_SECONDS + " s");
            }
            if (process.exitValue() != 0) {
                throw new IOException("the exec plugin " + name + " exited with status " + process.exitValue());
            }
            return output.readNBytes(MAX_OUTPUT_BYTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the exec plugin " + name + " ran");
        } finally {
            process.destroyForcibly();
        }
    }
}
