package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.AtomicFiles;
import dev.regente.election.platform.FileBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * A file with the secret keys that all nodes of a cluster share. Each line has the name of a key, followed by the key
 * itself as at least 64 hexadecimal digits. The preferred key is first. Lines that start with {@code #} are comments.
 * Only the owner may read the file.
 *
 * @param file the path of the key file
 */
public record SharedKeyFile(Path file) implements CredentialSource {
    private static final String WHAT = "the key file";
    private static final int ID_BYTES = 4;

    @Override
    public boolean encrypts() {
        return false;
    }

    @Override
    public List<Path> files() {
        return List.of(file);
    }

    @Override
    public SharedKeys load(String cluster, NodeId self) throws CredentialException {
        return load();
    }

    /** Reads the keys. */
    public SharedKeys load() throws CredentialException {
        String text = new String(SecretFile.readPrivate(WHAT, file), StandardCharsets.UTF_8);
        List<SharedKeys.Key> keys = new ArrayList<>();
        int number = 0;
        for (String line : text.split("\n", -1)) {
            number++;
            String content = line.strip();
            if (!content.isEmpty() && !content.startsWith("#")) {
                SharedKeys.Key key = parseKeyLine(content, number);
                if (keys.stream().anyMatch(known -> known.id().equals(key.id()))) {
                    throw createLineError(number, "the name " + key.id() + " appears twice");
                }
                keys.add(key);
            }
        }
        if (keys.isEmpty()) {
            throw new CredentialException(
                    WHAT + " " + file + " holds no key: make one in a new file, with regente key FILE");
        }
        if (keys.size() > SharedKeys.MAX_KEYS) {
            throw new CredentialException(
                    WHAT + " " + file + " holds " + keys.size() + " keys, but the limit is " + SharedKeys.MAX_KEYS);
        }
        return new SharedKeys(keys);
    }

    private SharedKeys.Key parseKeyLine(String content, int number) throws CredentialException {
        String[] words = content.split("\\s+");
        if (words.length != 2 || !SharedKeys.isValidKeyName(words[0])) {
            throw createLineError(
                    number, "a line is a name (1 to 32 of A-Z a-z 0-9 . _ -) and the key in hexadecimal digits");
        }
        byte[] secret;
        try {
            secret = HexFormat.of().parseHex(words[1]);
        } catch (IllegalArgumentException e) {
            // Omit the cause, whose message would quote the key.
            throw createLineError(number, "the key is not written in hexadecimal digits");
        }
        if (secret.length < SharedKeys.MIN_BYTES || secret.length > SharedKeys.MAX_BYTES) {
            throw createLineError(
                    number,
                    "a key has " + SharedKeys.MIN_BYTES + " to " + SharedKeys.MAX_BYTES + " bytes, but this one has "
                            + secret.length);
        }
        if (!SharedKeys.looksRandom(secret)) {
            throw createLineError(number, "the key is not random: make one in a new file, with regente key FILE");
        }
        return new SharedKeys.Key(words[0], secret);
    }

    private CredentialException createLineError(int line, String text) {
        return new CredentialException(WHAT + " " + file + ", line " + line + ": " + text);
    }

    /**
     * Creates the file with one new key.
     *
     * @return the name of the key
     * @throws CredentialException if the file exists, or cannot be written
     */
    public String create() throws CredentialException {
        if (Files.exists(file)) {
            throw new CredentialException(file + " already exists: add a key to it with --add, or give another name");
        }
        String id = "k" + generateRandomHex(ID_BYTES);
        write(id + " " + generateRandomHex(SharedKeys.MIN_BYTES) + "\n", false);
        return id;
    }

    /**
     * Generates a new key and inserts it at the top of the file, which makes it the preferred key.
     *
     * @return the name of the key
     */
    public String add() throws CredentialException {
        SharedKeys present = load();
        if (present.keyNames().size() == SharedKeys.MAX_KEYS) {
            throw new CredentialException(WHAT + " " + file + " holds " + SharedKeys.MAX_KEYS
                    + " keys, which is the limit: delete the line of an old one first");
        }
        String old = new String(SecretFile.readPrivate(WHAT, file), StandardCharsets.UTF_8);
        String id = "k" + generateRandomHex(ID_BYTES);
        write(id + " " + generateRandomHex(SharedKeys.MIN_BYTES) + "\n" + old, true);
        return id;
    }

    private void write(String text, boolean replace) throws CredentialException {
        Path directory = file.toAbsolutePath().getParent();
        Path draft = null;
        try {
            draft = Files.createTempFile(
                    directory,
                    file.getFileName() + ".",
                    ".new",
                    AtomicFiles.createPermissionAttributes(directory, "rw-------"));
            FileBytes.create(draft, StandardCharsets.UTF_8.encode(text));
            if (replace) {
                AtomicFiles.replace(draft, file);
            } else {
                Files.move(draft, file);
            }
            draft = null;
            AtomicFiles.makeDurable(directory);
        } catch (FileAlreadyExistsException e) {
            throw new CredentialException(file + " already exists", e);
        } catch (NoSuchFileException e) {
            throw new CredentialException("the directory " + directory + " does not exist", e);
        } catch (IOException e) {
            throw new CredentialException(WHAT + " " + file + " cannot be written: " + e.getMessage(), e);
        } finally {
            deleteDraft(draft);
        }
    }

    private static void deleteDraft(Path draft) throws CredentialException {
        try {
            if (draft != null) {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw new CredentialException(
                    "a temporary file that contains a key is left at " + draft + ": delete it", e);
        }
    }

    private static String generateRandomHex(int length) {
        byte[] bytes = new byte[length];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
