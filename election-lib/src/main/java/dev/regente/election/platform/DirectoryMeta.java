package dev.regente.election.platform;

import dev.regente.election.kernel.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.TreeMap;

/**
 * The metadata of a data directory: the cluster and node that own it, and the stores that it contains. The metadata is
 * kept in a small text file that ends with a checksum and is replaced atomically.
 *
 * @param identity the random number by which peers recognize the directory
 * @param stores the kind of each store that was ever used here, by name
 */
record DirectoryMeta(String cluster, NodeId self, long identity, TreeMap<String, String> stores) {
    static final String FILE = "meta";
    private static final String FORMAT = "regente-data 1";
    private static final int MAX_BYTES = 64 * 1024;

    static DirectoryMeta create(String cluster, NodeId self) {
        if (cluster.isEmpty() || cluster.length() > 64 || cluster.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "a cluster name has 1 to 64 characters, none of them a control character");
        }
        SecureRandom random = new SecureRandom();
        long identity = 0;
        while (identity == 0) {
            // Negative identities are reserved for nodes without a data directory.
            identity = random.nextLong() >>> 1;
        }
        return new DirectoryMeta(cluster, self, identity, new TreeMap<>());
    }

    static void checkStoreName(String name) {
        if (!name.matches("[a-z0-9-]{1,40}")) {
            throw new IllegalArgumentException(
                    "a store name has 1 to 40 lower-case letters, digits and hyphens, not '" + name + "'");
        }
    }

    DirectoryMeta withStore(String name, String kind) {
        TreeMap<String, String> updated = new TreeMap<>(stores);
        updated.put(name, kind);
        return new DirectoryMeta(cluster, self, identity, updated);
    }

    /** Reads the metadata file in {@code directory}; returns null if there is none. */
    static DirectoryMeta read(Path directory) throws StorageException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw createDamagedException(file);
            }
            return parse(file, Files.readString(file));
        } catch (java.nio.charset.CharacterCodingException e) {
            throw createDamagedException(file);
        } catch (IOException e) {
            throw new StorageException("cannot read " + file, e);
        }
    }

    private static DirectoryMeta parse(Path file, String text) throws StorageException {
        int tail = text.lastIndexOf("crc ");
        if (tail < 0 || !text.substring(tail).equals(formatChecksumLine(text.substring(0, tail)))) {
            throw createDamagedException(file);
        }
        List<String> lines = text.substring(0, tail).lines().toList();
        if (lines.size() < 4 || !lines.get(0).equals(FORMAT)) {
            throw new StorageException(file + " was written by another version of this program: '"
                    + (lines.isEmpty() ? "" : lines.get(0)) + "' was found, but '" + FORMAT + "' was expected");
        }
        try {
            TreeMap<String, String> stores = new TreeMap<>();
            for (String line : lines.subList(4, lines.size())) {
                String[] words = line.split(" ", -1);
                stores.put(words[1], words[2]);
            }
            return new DirectoryMeta(
                    parseValue(lines.get(1), "cluster "),
                    NodeId.of(Integer.parseInt(parseValue(lines.get(2), "node "))),
                    Long.parseUnsignedLong(parseValue(lines.get(3), "identity "), 16),
                    stores);
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw createDamagedException(file);
        }
    }

    private static String parseValue(String line, String key) {
        if (!line.startsWith(key)) {
            throw new IllegalArgumentException("no " + key);
        }
        return line.substring(key.length());
    }

    private static StorageException createDamagedException(Path file) {
        return StorageException.ofDamage(
                file + " is damaged",
                "If you have a copy since which no .record or .journal file was added, restore it");
    }

    /** Replaces the file atomically. The new content is durable when this method returns. */
    void write(Path directory) throws StorageException {
        StringBuilder text = new StringBuilder(FORMAT).append('\n');
        text.append("cluster ").append(cluster).append('\n');
        text.append("node ").append(self.number()).append('\n');
        text.append("identity ").append(Long.toHexString(identity)).append('\n');
        stores.forEach((name, kind) -> text.append("store " + name + " " + kind + "\n"));
        text.append(formatChecksumLine(text.toString()));
        Path next = directory.resolve(FILE + ".next");
        try {
            FileBytes.create(next, StandardCharsets.UTF_8.encode(text.toString()));
            AtomicFiles.replace(next, directory.resolve(FILE));
            // The rename must be durable. If a crash undid it, a store that is in use could be missing from the list,
            // and the next start would create that store anew and lose its votes.
            AtomicFiles.makeDurable(directory);
        } catch (IOException e) {
            throw new StorageException("cannot write " + directory.resolve(FILE), e);
        }
    }

    private static String formatChecksumLine(String text) {
        return String.format("crc %08x\n", FileBytes.checksum(StandardCharsets.UTF_8.encode(text)));
    }
}
