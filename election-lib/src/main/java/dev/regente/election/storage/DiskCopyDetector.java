package dev.regente.election.storage;

import dev.regente.election.files.AtomicFiles;
import dev.regente.election.files.FileBytes;
import dev.regente.election.loop.Log;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Detects that a data directory is a copy: restored from a backup, moved to another disk, or rolled back with its
 * virtual machine. A copy may lack the latest votes of this node.
 *
 * <p>A marker file records its own inode number and creation time, which differ in a copy, and the
 * generation id of the virtual machine if the system shows one. The number of the device is not among these marks, because it may
 * change whenever a machine starts. What the system does not show is not compared.
 *
 * <p>The marker file is renamed at each start and each graceful shutdown. So there are two such files after an older copy was
 * written over the directory, which changes neither inode nor times.
 */
final class DiskCopyDetector {
    private static final String PREFIX = "marks-";
    /** Names the file with the generation id, for systems that show it elsewhere. */
    static final String GENERATION_PROPERTY = "regente.generationFile";

    /** Has the name that earlier releases gave it, because operators configure loggers by name. */
    private static final Log LOG = Log.of("dev.regente.election.storage.DiskMarks");

    private static final String FORMAT = "regente-marks 1";
    private static final String GENERATION_FILE = "/sys/firmware/qemu_fw_cfg/by_name/etc/vmgenid_guid/raw";
    private static final int MAX_BYTES = 4096;
    /**
     * A fixed modification time that no copy has by chance. Systems that do not record a creation time report this
     * time instead.
     */
    private static final FileTime CHANGED = FileTime.fromMillis(946_684_800_000L);

    private DiskCopyDetector() {}

    /**
     * Compares the marks of this directory with the recorded ones, and records new ones if it was copied or has none.
     *
     * @return 0 if it was never copied, as far as the marks show; otherwise the random number of the last copy
     */
    static long check(Path directory) throws StorageException {
        try {
            List<Path> files = find(directory);
            if (files.isEmpty()) {
                write(directory, 0);
                return 0;
            }
            Path file = files.get(0);
            Map<String, String> recorded = read(file);
            Map<String, String> present = marks(file);
            List<String> changed = differences(recorded, present);
            if (files.size() == 1 && recorded.containsKey("copy") && changed.isEmpty()) {
                long known = Long.parseUnsignedLong(recorded.get("copy"), 16);
                if (recorded.keySet().containsAll(present.keySet())) {
                    rename(directory);
                } else {
                    // The system reports more attributes than before, for example with a newer Java.
                    replace(files, known);
                }
                return known;
            }
            long copy = new SecureRandom().nextLong() >>> 1 | 1;
            replace(files, copy);
            LOG.warn(
                    "{} is a copy of the directory that this node used before ({}): it may lack the latest votes"
                            + " of the node. The node will not vote until it has heard from all other voters, so make sure that they run",
                    directory,
                    files.size() > 1
                            ? "another one was written over it"
                            : changed.isEmpty()
                                    ? "its file " + file.getFileName() + " is damaged"
                                    : "changed: " + String.join(", ", changed));
            return copy;
        } catch (IOException e) {
            throw new StorageException("cannot read or write the files " + directory.resolve(PREFIX) + "*", e);
        }
    }

    /** Returns the marker files. There is one, unless another directory was copied over this one. */
    static List<Path> find(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(PREFIX))
                    .sorted()
                    .toList();
        }
    }

    /** Renames the marker file, so that the marker in any earlier copy has a different name. */
    static void rename(Path directory) throws IOException {
        for (Path file : find(directory)) {
            AtomicFiles.replace(file, newName(directory));
        }
        AtomicFiles.makeDurable(directory);
    }

    /** Renames the marker file when the node shuts down. */
    static void closed(Path directory) {
        try {
            rename(directory);
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("{} keeps its marks: only the other nodes notice if a copy of it returns", directory, e);
        }
    }

    private static void replace(List<Path> files, long copy) throws IOException {
        write(files.get(0).getParent(), copy);
        for (Path old : files) {
            Files.delete(old);
        }
    }

    private static Path newName(Path directory) {
        return directory.resolve(PREFIX + Long.toHexString(new SecureRandom().nextLong()));
    }

    private static List<String> differences(Map<String, String> recorded, Map<String, String> present) {
        List<String> changed = new ArrayList<>();
        present.forEach((name, value) -> {
            if (!recorded.getOrDefault(name, value).equals(value)) {
                changed.add(name);
            }
        });
        return changed;
    }

    /** Returns the identifying attributes of this file, as far as the system reports them. */
    private static Map<String, String> marks(Path file) throws IOException {
        Map<String, String> marks = new TreeMap<>();
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            marks.put("inode", Files.getAttribute(file, "unix:ino").toString());
        }
        marks.put("changed", seconds(attributes.lastModifiedTime()));
        if (!attributes.creationTime().equals(attributes.lastModifiedTime())) {
            marks.put("created", seconds(attributes.creationTime()));
        }
        String generation = generation(Path.of(System.getProperty(GENERATION_PROPERTY, GENERATION_FILE)));
        if (generation != null) {
            marks.put("machine", generation);
        }
        return marks;
    }

    /** Formats a time in whole seconds, because Java versions differ in the precision of file times. */
    private static String seconds(FileTime time) {
        return Long.toString(Math.floorDiv(time.toMillis(), 1000L));
    }

    /** The checksum of the generation id of this virtual machine, or null if the system does not show it to this user. */
    private static String generation(Path file) {
        if (!Files.isReadable(file)) {
            return null;
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            return bytes.length == 0 ? null : hex(FileBytes.checksum(ByteBuffer.wrap(bytes)));
        } catch (IOException e) {
            LOG.warn("cannot read the generation id of this machine in {}: {}", file, e.getMessage());
            return null;
        }
    }

    /** Reads the lines of the file; returns nothing if it is damaged. */
    private static Map<String, String> read(Path file) throws IOException {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
        }
        Map<String, String> lines = new TreeMap<>();
        int tail = Math.max(0, text.lastIndexOf("crc "));
        if (text.startsWith(FORMAT) && text.substring(tail).equals(checksumLine(text.substring(0, tail)))) {
            for (String line : text.substring(0, tail).lines().skip(1).toList()) {
                String[] words = line.split(" ", 2);
                lines.put(words[0], words[words.length - 1]);
            }
        }
        return lines;
    }

    /** Writes a new file with its own marks. A crash leaves the old file or the new one. */
    private static void write(Path directory, long copy) throws IOException {
        Path next = directory.resolve("marks.next");
        Files.deleteIfExists(next);
        Files.createFile(next, AtomicFiles.permissions(next, "rw-------"));
        boolean hasTime = setChanged(next);
        Map<String, String> marks = marks(next);
        if (!hasTime) {
            marks.remove("changed");
        }
        StringBuilder text = new StringBuilder(FORMAT).append('\n');
        marks.forEach(
                (name, value) -> text.append(name).append(' ').append(value).append('\n'));
        text.append("copy ").append(Long.toHexString(copy)).append('\n');
        text.append(checksumLine(text.toString()));
        try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
            FileBytes.write(channel, 0, StandardCharsets.ISO_8859_1.encode(text.toString()));
            channel.force(true);
        }
        setChanged(next);
        AtomicFiles.replace(next, newName(directory));
        AtomicFiles.makeDurable(directory);
    }

    private static boolean setChanged(Path file) {
        try {
            Files.setLastModifiedTime(file, CHANGED);
            return true;
        } catch (IOException e) {
            LOG.debug("cannot set the time of {}", file, e);
            return false;
        }
    }

    private static String checksumLine(String text) {
        return "crc " + hex(FileBytes.checksum(StandardCharsets.ISO_8859_1.encode(text))) + "\n";
    }

    private static String hex(int checksum) {
        return String.format("%08x", checksum);
    }
}
