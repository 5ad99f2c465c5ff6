package dev.regente.election.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/** Reads the current context of kubeconfig files. As in {@code kubectl}, the first file that defines a name wins. */
final class Kubeconfig {
    /** Settings that would change whom this process trusts or acts as, so they must not be ignored. */
    private static final List<String> UNSUPPORTED =
            List.of("insecure-skip-tls-verify", "tls-server-name", "auth-provider", "username", "as");

    /** A part of a file, whose paths are relative to that file. */
    private record Part(JsonNode values, Path directory) {
        String text(String key) {
            return values.path(key).asText("");
        }

        /** Returns the content of {@code key-data}, or of the file {@code key}; null if there is neither. */
        byte @Nullable [] content(String key) throws IOException {
            if (text(key + "-data").isEmpty()) {
                return text(key).isEmpty() ? null : Access.read(directory.resolve(text(key)));
            }
            try {
                return Base64.getMimeDecoder().decode(text(key + "-data"));
            } catch (IllegalArgumentException e) {
                throw new IOException(key + "-data is not Base64");
            }
        }
    }

    private final List<Part> files = new ArrayList<>();

    private Kubeconfig() {}

    /** Reads files, of which one must exist. Throws {@link IllegalArgumentException} with a message that quotes no secret. */
    static Access read(List<Path> paths, Map<String, String> environment) {
        try {
            Kubeconfig config = new Kubeconfig();
            List<Path> existing = paths.stream().filter(Files::exists).toList();
            for (Path path : existing.isEmpty() ? paths : existing) {
                config.files.add(new Part(parse(path), path.toAbsolutePath().getParent()));
            }
            return config.access(environment);
        } catch (IOException e) {
            Object named = paths.size() == 1 ? paths.get(0) : paths;
            throw new IllegalArgumentException("the kubeconfig " + named + " cannot be used: " + e.getMessage(), e);
        }
    }

    private static JsonNode parse(Path path) throws IOException {
        try {
            Object values = new Yaml(new SafeConstructor(new LoaderOptions()))
                    .load(new ByteArrayInputStream(Access.read(path)));
            return values == null ? Leases.JSON.createObjectNode() : Leases.JSON.valueToTree(values);
        } catch (YAMLException | IllegalArgumentException e) {
            // The cause is omitted, because it quotes the line, which may contain a secret.
            throw new IOException(path.getFileName() + " is not YAML"
                    + (e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                            ? " in line " + (marked.getProblemMark().getLine() + 1)
                            : ""));
        }
    }

    private Access access(Map<String, String> environment) throws IOException {
        String current = files.stream()
                .map(file -> file.text("current-context"))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElseThrow(
                        () -> new IOException("it has no current-context: set one with kubectl config use-context"));
        Part context = find("context", current);
        Part cluster = find("cluster", context.text("cluster"));
        Part user = context.text("user").isEmpty()
                ? new Part(Leases.JSON.createObjectNode(), context.directory())
                : find("user", context.text("user"));
        String server = url(cluster, "server", "https?").toString().replaceFirst("/+$", "");
        return new Access(
                server,
                context.text("namespace").isEmpty() ? "default" : context.text("namespace"),
                new Tls(
                        () -> cluster.content("certificate-authority"),
                        () -> user.content("client-certificate"),
                        () -> user.content("client-key")),
                cluster.text("proxy-url").isEmpty()
                        ? Proxies.of(URI.create(server), environment)
                        : Proxies.at(url(cluster, "proxy-url", "http")),
                // no token travels in plaintext; kubectl proxy needs none
                server.startsWith("https:") ? tokens(user, cluster) : wasRefused -> "");
    }

    private Part find(String kind, String name) throws IOException {
        for (Part file : files) {
            for (JsonNode entry : file.values().path(kind + "s")) {
                if (entry.path("name").asText().equals(name)) {
                    return requireSupported(
                            new Part(entry.path(kind), file.directory()), "the " + kind + " '" + name + "'");
                }
            }
        }
        throw new IOException("it has no " + kind + " '" + name + "'");
    }

    private static Part requireSupported(Part part, String what) throws IOException {
        for (String key : UNSUPPORTED) {
            boolean isSet = part.values().path(key).isObject()
                    || !(part.text(key).isEmpty() || part.text(key).equals("false"));
            if (isSet) {
                throw new IOException(what + " has " + key + ", which Regente does not support: use"
                        + " certificate-authority, with a token, a client certificate or an exec plugin");
            }
        }
        return part;
    }

    private static URI url(Part cluster, String key, String schemes) throws IOException {
        try {
            URI url = new URI(cluster.text(key));
            if (url.getHost() != null
                    && String.valueOf(url.getScheme()).matches(schemes)
                    && url.getUserInfo() == null) {
                return url;
            }
        } catch (URISyntaxException e) {
            // refused below, without the text: it may contain a password
        }
        throw new IOException(
                "the " + key + " of its cluster is not a URL of the form " + schemes.replace("?", "") + "://host:port");
    }

    private static Access.Tokens tokens(Part user, Part cluster) {
        if (!user.text("tokenFile").isEmpty()) {
            return Access.Tokens.inFile(user.directory().resolve(user.text("tokenFile")));
        }
        String token = user.text("token").strip();
        JsonNode exec = user.values().path("exec");
        return token.isEmpty() && exec.isObject()
                ? new ExecPlugin(exec, user.directory(), () -> clusterInfo(cluster), InstantSource.system())
                : wasRefused -> token;
    }

    /** Returns the {@code spec.cluster} of an {@code ExecCredential}. */
    private static JsonNode clusterInfo(Part cluster) throws IOException {
        ObjectNode info = cluster.values().<ObjectNode>deepCopy().retain("server", "proxy-url", "disable-compression");
        byte[] authorities = cluster.content("certificate-authority");
        if (authorities != null) {
            info.put("certificate-authority-data", Base64.getEncoder().encodeToString(authorities));
        }
        for (JsonNode extension : cluster.values().path("extensions")) {
            if (extension.path("name").asText().equals("client.authentication.k8s.io/exec")) {
                info.set("config", extension.get("extension"));
            }
        }
        return info;
    }
}
