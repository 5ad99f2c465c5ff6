package dev.regente.election.platform;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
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
 * <p>A marker file in the directory records its own inode number and creation time, which differ in a copy. It also
 * records the generation id of the virtual machine, which changes when a VM snapshot is restored. An attribute that the
 * operating system does not report is left out of the comparison. The device number is not recorded, because it may
 * change whenever a machine starts.
 *
 * <p>Writing an older copy over the existing directory would change neither the inode nor the times of the marker. To
 * detect that too, the marker file is renamed at each start and each graceful shutdown. The copy then adds a second
 * marker file under an old name.
 */
final class DiskCopyDetector {
    private static final String PREFIX = "marks-";
    /** The system property that overrides the path of the file with the virtual machine's generation id. */
    static final String GENERATION_PROPERTY = "regente.generationFile";

    /** The system property that is {@code false} on a file system whose inode numbers change at each mount. */
    static final String INODES_PROPERTY = "regente.stableInodes";

    private static final Log LOG = Log.of(DiskCopyDetector.class);

    private static final String FORMAT = "regente-marks 1";
    private static final String GENERATION_FILE = "/sys/firmware/qemu_fw_cfg/by_name/etc/vmgenid_guid/raw";
    private static final int MAX_BYTES = 4096;
    /**
     * The modification time that is set on the marker file. It is a fixed date in the past, which a copied file does
     * not get by chance. Systems that do not record a creation time report this time as the creation time.
     */
    private static final FileTime CHANGED = FileTime.fromMillis(946_684_800_000L);

    /** The creation time that is set on the marker file on Windows. */
    private static final FileTime CREATED = FileTime.fromMillis(915_148_800_000L);

    private DiskCopyDetector() {}

    /**
     * Compares the marker file's current attributes with those recorded in it, and writes a new marker if the directory
     * was copied or has none.
     *
     * @return the random number that identifies the last detected copy, or 0 if no copy was ever detected
     */
    static long detectCopy(Path directory) throws StorageException {
        try {
            List<Path> files = findMarkerFiles(directory);
            if (files.isEmpty()) {
                writeMarker(directory, 0);
                return 0;
            }
            Path file = files.get(0);
            Map<String, String> recorded = readMarker(file);
            List<String> changed = findChangedAttributes(recorded, readIdentifyingAttributes(file));
            if (files.size() == 1 && recorded.containsKey("copy") && changed.isEmpty()) {
                long known = Long.parseUnsignedLong(recorded.get("copy"), 16);
                renameMarker(directory);
                List<Path> renamed = findMarkerFiles(directory);
                if (!recorded.entrySet()
                        .containsAll(readIdentifyingAttributes(renamed.get(0)).entrySet())) {
                    // The system reports more attributes than before, for example with a newer Java; or an overlay
                    // file system has copied the file to its upper layer in order to rename it.
                    replaceMarkers(renamed, known);
                }
                return known;
            }
            long copy = new SecureRandom().nextLong() >>> 1 | 1;
            replaceMarkers(files, copy);
            // A planned move looks the same. The node warns if it has to wait for long.
            LOG.info(
                    "The data directory {} was replaced by a copy ({}), so this node's latest votes may be missing."
                            + " The node votes again once it has heard from all other voters{}",
                    directory,
                    files.size() > 1
                            ? "another data directory was copied over it"
                            : changed.isEmpty()
                                    ? "its file " + file.getFileName() + " is damaged"
                                    : "changed: " + String.join(", ", changed),
                    changed.equals(List.of("inode"))
                            ? ". If it was not copied, its file system changes inode numbers, as FAT and gVisor do:"
                                    + " use another one, or start Java with -D" + INODES_PROPERTY + "=false"
                            : "");
            return copy;
        } catch (IOException e) {
            throw new StorageException("cannot read or write the files " + directory.resolve(PREFIX) + "*", e);
        }
    }

    /** Returns the marker files. There is one, unless another directory was copied over this one. */
    static List<Path> findMarkerFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith(PREFIX))
                    .sorted()
                    .toList();
        }
    }

    /** Renames the marker file, so that the marker in any earlier copy has a different name. */
    static void renameMarker(Path directory) throws IOException {
        for (Path file : findMarkerFiles(directory)) {
            AtomicFiles.replace(file, generateMarkerPath(directory));
        }
        AtomicFiles.makeDurable(directory);
    }

    /** Renames the marker file when the node shuts down. */
    static void renameMarkerOnShutdown(Path directory) {
        try {
            renameMarker(directory);
        } catch (IOException | UncheckedIOException e) {
            LOG.debug(
                    "cannot rename the marker file in {}, so only the other nodes would notice if this "
                            + "directory were restored from a backup",
                    directory,
                    e);
        }
    }

    private static void replaceMarkers(List<Path> files, long copy) throws IOException {
        writeMarker(files.get(0).getParent(), copy);
        for (Path old : files) {
            Files.delete(old);
        }
    }

    private static Path generateMarkerPath(Path directory) {
        return directory.resolve(PREFIX + Long.toHexString(new SecureRandom().nextLong()));
    }

    private static List<String> findChangedAttributes(Map<String, String> recorded, Map<String, String> present) {
        List<String> changed = new ArrayList<>();
        present.forEach((name, value) -> {
            if (!recorded.getOrDefault(name, value).equals(value)) {
                changed.add(name);
            }
        });
        return changed;
    }

    /** Returns the identifying attributes of this file, as far as the system reports them. */
    private static Map<String, String> readIdentifyingAttributes(Path file) throws IOException {
        Map<String, String> marks = new TreeMap<>();
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (hasInodes(file) && !"false".equals(System.getProperty(INODES_PROPERTY))) {
            marks.put("inode", Files.getAttribute(file, "unix:ino").toString());
        }
        marks.put("changed", formatSeconds(attributes.lastModifiedTime()));
        if (!attributes.creationTime().equals(attributes.lastModifiedTime())) {
            marks.put("created", formatSeconds(attributes.creationTime()));
        }
        String generation = readGenerationChecksum(Path.of(System.getProperty(GENERATION_PROPERTY, GENERATION_FILE)));
        if (generation != null) {
            marks.put("machine", generation);
        }
        return marks;
    }

    private static boolean hasInodes(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /** Formats a time in whole seconds, because Java versions differ in the precision of file times. */
    private static String formatSeconds(FileTime time) {
        return Long.toString(Math.floorDiv(time.toMillis(), 1000L));
    }

    /**
     * Returns the checksum of the generation id of this virtual machine, or null if the system does not show it to this
     * user.
     */
    private static String readGenerationChecksum(Path file) {
        if (!Files.isReadable(file)) {
            return null;
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            return bytes.length == 0 ? null : formatHex(FileBytes.checksum(ByteBuffer.wrap(bytes)));
        } catch (IOException e) {
            LOG.warn(
                    "cannot read the generation id of this virtual machine in {}, so this node may not notice that it"
                            + " was restored from a VM snapshot: {}",
                    file,
                    e.getMessage());
            return null;
        }
    }

    /** Reads the attributes that are recorded in a marker file; returns an empty map if the file is damaged. */
    private static Map<String, String> readMarker(Path file) throws IOException {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
        }
        Map<String, String> lines = new TreeMap<>();
        int tail = Math.max(0, text.lastIndexOf("crc "));
        if (text.startsWith(FORMAT) && text.substring(tail).equals(formatChecksumLine(text.substring(0, tail)))) {
            for (String line : text.substring(0, tail).lines().skip(1).toList()) {
                String[] words = line.split(" ", 2);
                lines.put(words[0], words[words.length - 1]);
            }
        }
        return lines;
    }

    /** Writes a new marker file that records its own attributes. A crash leaves the old file or the new one. */
    private static void writeMarker(Path directory, long copy) throws IOException {
        Path next = directory.resolve("marks.next");
        Files.deleteIfExists(next);
        Files.createFile(next, AtomicFiles.createPermissionAttributes(next, "rw-------"));
        boolean hasTime = trySetFixedModificationTime(next);
        Map<String, String> marks = readIdentifyingAttributes(next);
        if (!hasTime) {
            marks.remove("changed");
        }
        StringBuilder text = new StringBuilder(FORMAT).append('\n');
        marks.forEach(
                (name, value) -> text.append(name).append(' ').append(value).append('\n'));
        text.append("copy ").append(Long.toHexString(copy)).append('\n');
        text.append(formatChecksumLine(text.toString()));
        try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
            FileBytes.write(channel, 0, StandardCharsets.ISO_8859_1.encode(text.toString()));
            channel.force(true);
        }
        trySetFixedModificationTime(next);
        AtomicFiles.replace(next, generateMarkerPath(directory));
        AtomicFiles.makeDurable(directory);
    }

    private static boolean trySetFixedModificationTime(Path file) {
        try {
            // Without inodes only the creation time reveals a copy, which may be made within the same second.
            Files.getFileAttributeView(file, BasicFileAttributeView.class)
                    .setTimes(CHANGED, null, hasInodes(file) ? null : CREATED);
            return true;
        } catch (IOException e) {
            LOG.debug("cannot set the modification time of {}, which helps to detect a copied data directory", file, e);
            return false;
        }
    }

    private static String formatChecksumLine(String text) {
        return "crc " + formatHex(FileBytes.checksum(StandardCharsets.ISO_8859_1.encode(text))) + "\n";
    }

    private static String formatHex(int checksum) {
        return String.format("%08x", checksum);
    }
}
