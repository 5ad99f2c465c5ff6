package dev.regente.sim.sweep;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.election.platform.AtomicFiles;
import dev.regente.election.platform.ProcessLock;
import dev.regente.sim.run.RunFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32;

/**
 * The results file of one shard, which is one part of a {@linkplain dev.regente.sim.sweep sweep}. It has a header line,
 * then one row per run in order of completion. Each line ends with a tab and its checksum. The file is append-only, so
 * a killed process leaves complete rows and at most one partial row, which the next process truncates before it
 * resumes. Thread-safe.
 */
final class ShardFile implements AutoCloseable {
    private static final String FORMAT = "regente-sweep 1";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_LINE_BYTES = 16 << 20;

    private final FileChannel channel;
    private final BitSet done = new BitSet();

    private ShardFile(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * The header, which is the first line of the file and identifies the sweep and the shard.
     *
     * @param digest a hash of the scenario, its settings and its seeds, which identifies the sweep
     * @param runs the number of runs in the whole sweep
     * @param shard the zero-based number of this shard
     * @param shards the number of shards
     * @param program a checksum of the code that computes the runs; null in files of releases before 0.3.0
     * @param environment the versions of Regente, Java and the operating system that created the file; null before
     *     0.3.0
     * @param scenario the scenario as YAML, including its settings and varied parameters; null before 0.3.0
     * @param grid a digest of the whole sweep except its range of seeds; null before 0.4.0
     * @param pointsByLine for each fault or expectation that only some points have, their number; null before 0.15.0
     */
    record Head(
            String format,
            String name,
            String digest,
            int runs,
            int shard,
            int shards,
            String program,
            String environment,
            String scenario,
            String grid,
            Map<String, Integer> pointsByLine) {
        static Head of(SweepPlan plan, Shard shard) {
            String version = Objects.requireNonNullElse(RunFile.currentProgramVersion(), "of unknown version");
            String environment = "Regente " + version + ", Java " + RunFile.currentJavaVersion() + ", "
                    + System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                    + System.getProperty("os.arch");
            return new Head(
                    FORMAT,
                    plan.name(),
                    plan.digest(),
                    plan.runCount(),
                    shard.number(),
                    shard.of(),
                    plan.codeChecksum(),
                    environment,
                    plan.toYaml(),
                    plan.gridDigest(),
                    plan.pointsByLine());
        }

        /**
         * Returns true if both headers describe the same shard of the same sweep, even if different builds wrote them.
         */
        boolean isSameShard(Head other) {
            return format.equals(other.format)
                    && name.equals(other.name)
                    && digest.equals(other.digest)
                    && runs == other.runs
                    && shard == other.shard
                    && shards == other.shards;
        }
    }

    /** The position of a run's row in the file, and whether all properties held in that run. */
    record Row(int run, boolean held, long offset, int length) {
        /** Reads the JSON of the row from its file. */
        String readJson(RandomAccessFile file) throws IOException {
            byte[] bytes = new byte[length];
            file.seek(offset);
            file.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /**
     * The content of a file, without any incomplete last line.
     *
     * @param head the header, or null if the file has no complete header yet
     * @param bytes the total length of the complete lines
     */
    record Content(Head head, List<Row> rows, long bytes) {}

    /**
     * Opens or creates a file, and removes the partial last row that a killed process may have left.
     *
     * @param keepsRows false to begin anew; the earlier rows are then kept in a copy whose name ends in {@code .old}
     * @throws IllegalArgumentException if the file belongs to another sweep or shard, is damaged, or another process
     *     writes it
     */
    static ShardFile open(Path file, SweepPlan plan, Shard shard, boolean keepsRows) throws IOException {
        AtomicFiles.createDirectories(file.toAbsolutePath().getParent());
        FileChannel channel = ProcessLock.tryOpen(
                file,
                ProcessLock.Range.BEYOND_DATA,
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        if (channel == null) {
            throw new IllegalArgumentException(file + " is being written by another process");
        }
        ShardFile opened = new ShardFile(channel);
        try {
            if (!keepsRows) {
                opened.setRowsAside(file);
            }
            opened.prepareForAppending(file, Head.of(plan, shard), shard);
            return opened;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Copies through the open channel, because opening the file again would release its lock. */
    private void setRowsAside(Path file) throws IOException {
        if (channel.size() > 0) {
            Files.copy(
                    Channels.newInputStream(channel),
                    file.resolveSibling(file.getFileName() + ".old"),
                    StandardCopyOption.REPLACE_EXISTING);
            channel.truncate(0);
        }
    }

    private void prepareForAppending(Path file, Head expected, Shard shard) throws IOException {
        Content content = read(file, Channels.newInputStream(channel));
        if (content.head() != null && !content.head().isSameShard(expected)) {
            throw new IllegalArgumentException(file + " belongs to another sweep, \""
                    + content.head().name() + "\"; choose another --out or delete it");
        }
        if (content.head() != null && !expected.program().equals(content.head().program())) {
            throw new IllegalArgumentException(file + " has runs of another build of the program, whose results may"
                    + " differ; choose another --out, or delete the file to run all again");
        }
        content.rows().forEach(row -> done.set(shard.indexOf(row.run())));
        channel.truncate(content.bytes());
        channel.position(content.bytes());
        if (content.head() == null) {
            append(JSON.writeValueAsString(expected));
        }
    }

    /**
     * Returns the set of runs that had a row when the file was opened, by their index in the shard. {@link #append}
     * does not update the set.
     */
    BitSet completedRuns() {
        return done;
    }

    /** Appends a row. Once this method has returned, the row is not lost even if the process is killed. */
    synchronized void append(String json) throws IOException {
        ByteBuffer line = StandardCharsets.UTF_8.encode(json + '\t' + computeChecksum(json) + '\n');
        while (line.hasRemaining()) {
            channel.write(line);
        }
    }

    static String computeChecksum(String content) {
        CRC32 crc = new CRC32();
        crc.update(content.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /**
     * Reads a file. Ignores an incomplete last line, which a killed process may leave.
     *
     * @throws IllegalArgumentException if it is not the file of a shard, or is damaged before its end
     */
    static Content read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file, in);
        }
    }

    /** Reads only the header of a file. Returns null if the file has no header that this version can read. */
    static Head readHeader(Path file) {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            String line = readLine(in, file);
            return parseHeader(file, line.substring(0, Math.max(0, line.lastIndexOf('\t'))));
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
    }

    private static Content read(Path file, InputStream open) throws IOException {
        InputStream in = new BufferedInputStream(open, 1 << 16);
        Head head = null;
        List<Row> rows = new ArrayList<>();
        long offset = 0;
        while (true) {
            String line = readLine(in, file);
            int tab = line.lastIndexOf('\t');
            String json = line.substring(0, Math.max(0, tab));
            if (tab < 0 || !line.substring(tab + 1).equals(computeChecksum(json) + '\n')) {
                if (in.read() >= 0) {
                    throw new IllegalArgumentException(file + ", line " + (rows.size() + (head == null ? 1 : 2))
                            + " is damaged; delete the file and run this shard again");
                }
                return new Content(head, rows, offset);
            }
            if (head == null) {
                head = parseHeader(file, json);
            } else {
                int run = Integer.parseInt(json.substring("{\"i\":".length(), json.indexOf(',')));
                int length = json.getBytes(StandardCharsets.UTF_8).length;
                rows.add(new Row(run, !json.contains("\"held\":false"), offset, length));
            }
            offset += line.getBytes(StandardCharsets.UTF_8).length;
        }
    }

    private static Head parseHeader(Path file, String json) {
        try {
            Head head = JSON.readValue(json, Head.class);
            if (FORMAT.equals(head.format())) {
                return head;
            }
        } catch (JsonProcessingException e) {
            // The line is not a shard header, which is reported below.
        }
        throw new IllegalArgumentException(file + " is not a shard file that this version can read");
    }

    /** Reads a line including its line feed. The last line of a file may have none. */
    private static String readLine(InputStream in, Path file) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream(1_024);
        int next;
        do {
            next = in.read();
            if (next >= 0) {
                line.write(next);
            }
            if (line.size() > MAX_LINE_BYTES) {
                throw new IllegalArgumentException(file + " is not a shard file: a line is longer than 16 MiB");
            }
        } while (next >= 0 && next != '\n');
        return line.toString(StandardCharsets.UTF_8);
    }
}
