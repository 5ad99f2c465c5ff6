package dev.regente.sales.client.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.file.text.TextSanitizer;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The file that keeps the session between commands, readable only by its owner. The file is created under a temporary
 * name with owner-only permissions and then moved into place, so that no other user can ever read it.
 */
public final class SessionFile {
    private static final int LIMIT_BYTES = 64 << 10;

    /** A session, and the nodes to which it may be sent. */
    public record SavedSession(Session session, List<NodeAddress> nodes) {}

    private final ObjectMapper json = new ObjectMapper();
    private final Path file;

    public SessionFile(Path file) {
        this.file = file.toAbsolutePath();
    }

    /**
     * Returns the default path of the session file, in the user's configuration directory on the given operating
     * system.
     */
    public static Path defaultFile(Map<String, String> environment, String osName, Path home) {
        String os = osName.toLowerCase(Locale.ROOT);
        Path directory;
        if (os.startsWith("windows")) {
            directory = directoryOrDefault(
                    environment.get("APPDATA"), home.resolve("AppData").resolve("Roaming"));
        } else if (os.startsWith("mac")) {
            directory = home.resolve("Library").resolve("Application Support");
        } else {
            directory = directoryOrDefault(environment.get("XDG_CONFIG_HOME"), home.resolve(".config"));
        }
        return directory.resolve("regente").resolve("sales-session.json");
    }

    /**
     * Returns the store of import layouts, which are the import options that the user saved for files with the same
     * column headings. The layouts are stored next to the session file and are kept after a logout.
     */
    public SavedLayouts savedLayouts() {
        return new SavedLayouts(file.resolveSibling("sales-layouts"));
    }

    private static Path directoryOrDefault(String named, Path otherwise) {
        return named == null || named.isBlank() ? otherwise : Path.of(named);
    }

    /** Returns the saved session, if there is one. */
    public Optional<SavedSession> read() throws SalesException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            if (Files.size(file) > LIMIT_BYTES) {
                throw new IOException("the session file is too large: delete it and log in again");
            }
            JsonNode saved = json.readTree(Files.readAllBytes(file));
            List<NodeAddress> nodes = new ArrayList<>();
            for (JsonNode node : saved.path("servers")) {
                nodes.add(NodeAddress.parse(node.asText()));
            }
            String token = saved.path("token").asText("");
            if (token.isEmpty()) {
                throw new IOException("the session file has no session token: log in again");
            }
            if (nodes.isEmpty()) {
                throw new IOException("the session file lists no servers: log in again");
            }
            Session session = new Session(
                    token, saved.path("name").asText(""), saved.path("role").asText(""));
            return Optional.of(new SavedSession(session, nodes));
        } catch (IOException | IllegalArgumentException e) {
            throw createSessionFileError(e);
        }
    }

    /** Saves a session in place of the previous one. */
    public void write(Session session, List<NodeAddress> nodes) throws SalesException {
        ObjectNode node = json.createObjectNode();
        node.put("token", session.token());
        node.put("name", session.name());
        node.put("role", session.role());
        nodes.forEach(address -> node.withArray("servers").add(address.toString()));
        try {
            Files.createDirectories(file.getParent());
            Path fresh = createPrivateFile(file.getParent());
            try {
                Files.write(fresh, json.writeValueAsBytes(node));
                replaceFile(fresh);
            } finally {
                Files.deleteIfExists(fresh);
            }
        } catch (IOException e) {
            throw createSessionFileError(e);
        }
    }

    /** Deletes the saved session, if there is one. */
    public void delete() throws SalesException {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw createSessionFileError(e);
        }
    }

    private static Path createPrivateFile(Path directory) throws IOException {
        if (Files.getFileAttributeView(directory, PosixFileAttributeView.class) != null) {
            return Files.createTempFile(
                    directory,
                    ".session",
                    ".tmp",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        Path fresh = Files.createTempFile(directory, ".session", ".tmp");
        AclFileAttributeView acl = Files.getFileAttributeView(fresh, AclFileAttributeView.class);
        if (acl == null) {
            Files.delete(fresh);
            throw new IOException(
                    "the file system cannot keep the session file private: choose another location with --session-file");
        }
        acl.setAcl(List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(acl.getOwner())
                .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                .build()));
        return fresh;
    }

    private void replaceFile(Path fresh) throws IOException {
        try {
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (AtomicMoveNotSupportedException e) {
            Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private SalesException createSessionFileError(Exception e) {
        String message = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        boolean damaged = e instanceof JsonProcessingException;
        String reason = damaged ? "the file is damaged: delete it and log in again" : TextSanitizer.sanitize(message);
        return SalesException.notDone(SalesException.Kind.SESSION_FILE, file.toString(), reason);
    }
}
