package dev.regente.labs.source;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;

/**
 * Reads the files in zip and tar archives. Each instance limits the total number of bytes that it unpacks, because a
 * small archive can expand to terabytes (a zip bomb).
 */
public final class ArchiveReader {
    static final long MAX_UNPACKED = 1_000_000_000;

    /** The charset of file names in zip files that Windows creates in Western Europe and Brazil. */
    private static final Charset WINDOWS_NAMES = Charset.forName("IBM850");

    private static final int TAR_BLOCK = 512;
    private static final int MAX_TAR_HEADER = 200_000;

    private long unpacked;
    /** The count of unpacked bytes within which the tar header that is being read must end. The library keeps it in memory. */
    private long endOfHeader = Long.MAX_VALUE;

    /** Receives the files of an archive. */
    public interface Visitor {
        /**
         * Handles one file of the archive.
         *
         * @param path the file's relative path, with {@code /} as the separator; no path element is empty, {@code .} or
         *     {@code ..}
         * @param content the file's content, which can be read only during this call
         */
        void visitFile(String path, FileTime written, InputStream content) throws IOException;
    }

    /** Remembers whether its reader has asked for more bytes than there are. */
    private static final class EndWatch extends InputStream {
        private final InputStream in;
        private boolean isAtEnd;

        EndWatch(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            return watch(in.read());
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            return watch(in.read(to, offset, length));
        }

        private int watch(int result) {
            isAtEnd |= result < 0;
            return result;
        }
    }

    static boolean isZip(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    /**
     * Returns whether {@code name} is the name of a tar archive, including names like {@code work.tar (1).gz} that
     * browsers give to a second download.
     */
    static boolean isTar(String name) {
        return name.toLowerCase(Locale.ROOT).matches("(?s).*\\.(tar|tgz|tar[ (_-]{0,2}[0-9]{0,3}\\)?\\.gz)");
    }

    /**
     * Visits the files of an archive. The format is detected from the content, not from the name.
     *
     * @throws IOException if the archive is damaged, empty or too large; the message includes its name
     */
    public void read(String name, InputStream content, Visitor visitor) throws IOException {
        int[] files = {0};
        Visitor normalizing = (path, written, in) -> {
            files[0]++;
            String relative = Stream.of(path.split("[/\\\\]"))
                    .filter(part -> !part.matches("\\.{0,2}"))
                    .collect(Collectors.joining("/"));
            if (!relative.isEmpty()) {
                visitor.visitFile(relative, written, in);
            }
        };
        try {
            InputStream in = new BufferedInputStream(content);
            in.mark(TAR_BLOCK);
            byte[] firstBlock = in.readNBytes(TAR_BLOCK);
            in.reset();
            if (firstBlock.length > 1 && firstBlock[0] == 0x1f && firstBlock[1] == (byte) 0x8b) {
                try (InputStream plain = new GZIPInputStream(in)) {
                    readTar(name, plain, normalizing);
                }
            } else if (TarArchiveInputStream.matches(firstBlock, firstBlock.length)) {
                readTar(name, in, normalizing);
            } else {
                try {
                    readZip(name, in, normalizing);
                } catch (ZipException e) {
                    // Other data may precede a zip archive, so only the attempt shows that a file is none.
                    if (files[0] > 0 || ZipArchiveInputStream.matches(firstBlock, firstBlock.length)) {
                        throw e;
                    }
                }
            }
        } catch (EOFException e) {
            throw new IOException(name + " is incomplete: the archive ends too early", e);
        } catch (ZipException | IllegalArgumentException e) {
            // IllegalArgumentException means that a tar header is damaged, or that an entry name is flagged as UTF-8
            // but is not valid UTF-8.
            throw new IOException(name + " cannot be unpacked: " + e.getMessage(), e);
        }
        if (files[0] == 0) {
            throw new IOException(name + " is not a " + (isTar(name) ? "tar" : "zip") + " file, or is empty");
        }
    }

    /** Reads the regular files of a tar archive. Links are left out. */
    private void readTar(String name, InputStream content, Visitor visitor) throws IOException {
        EndWatch source = new EndWatch(limitSize(name, content));
        TarArchiveInputStream tar = new TarArchiveInputStream(source, "UTF-8");
        try {
            visitEntries(tar, visitor);
        } catch (IOException | IllegalArgumentException e) {
            if (source.isAtEnd) { // the library has no type of exception for a file that is cut off
                throw new EOFException();
            }
            throw e;
        }
        if (tar.getBytesRead() % TAR_BLOCK != 0) { // the library takes half a header for the end
            throw new IllegalArgumentException("bad tar header");
        }
    }

    private void visitEntries(TarArchiveInputStream tar, Visitor visitor) throws IOException {
        for (TarArchiveEntry entry = readHeader(tar); entry != null; entry = readHeader(tar)) {
            if (!entry.isCheckSumOK() || entry.isSparse()) { // the holes of a sparse file would escape the limit
                throw new IllegalArgumentException(entry.isSparse() ? "sparse file" : "bad tar header");
            } else if (entry.getLinkFlag() == TarConstants.LF_NORMAL
                    || entry.getLinkFlag() == TarConstants.LF_OLDNORM) {
                visitor.visitFile(entry.getName(), entry.getLastModifiedTime(), tar);
            }
            tar.transferTo(OutputStream.nullOutputStream());
        }
    }

    private TarArchiveEntry readHeader(TarArchiveInputStream tar) throws IOException {
        endOfHeader = unpacked + MAX_TAR_HEADER;
        try {
            return tar.getNextEntry();
        } catch (EOFException e) {
            throw e;
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } finally {
            endOfHeader = Long.MAX_VALUE;
        }
    }

    /**
     * Reads a zip archive. The stream is first copied to a temporary file, so that the archive's central directory (its
     * index, at the end) can be used. Reading the stream directly is unreliable, because the header of an entry may
     * omit the entry's size.
     */
    private void readZip(String name, InputStream content, Visitor visitor) throws IOException {
        Path copy = Files.createTempFile("regente-lab", ".zip");
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                limitSize(name, content).transferTo(out);
            }
            try (ZipFile zip =
                    new ZipFile(copy.toFile(), hasUtf8Names(copy) ? StandardCharsets.UTF_8 : WINDOWS_NAMES)) {
                List<? extends ZipEntry> entries = zip.stream()
                        .filter(each -> !each.isDirectory() && !each.getName().endsWith("\\"))
                        .limit(SubmissionSources.MAX_ENTRIES + 1)
                        .toList();
                for (ZipEntry entry : entries) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        visitor.visitFile(entry.getName(), entry.getLastModifiedTime(), in);
                    }
                }
            }
        } finally {
            Files.delete(copy);
        }
    }

    /**
     * Returns whether all entry names are valid UTF-8. The zip format has a flag for UTF-8 names, but many programs
     * write such names without setting it.
     */
    private static boolean hasUtf8Names(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.UTF_8)) {
            return zip.stream()
                    .limit(SubmissionSources.MAX_ENTRIES + 1)
                    .allMatch(entry -> !entry.getName().isEmpty());
        } catch (ZipException | IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Wraps a stream so that reading fails once this instance has unpacked more than {@link #MAX_UNPACKED} bytes.
     * Closing the wrapper has no effect.
     */
    public InputStream limitSize(String name, InputStream in) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                int read = in.read(to, offset, length);
                unpacked += Math.max(0, read);
                if (unpacked > MAX_UNPACKED) {
                    throw new IOException(name + ": the submission is larger than " + MAX_UNPACKED / 1_000_000 + " MB");
                } else if (unpacked > endOfHeader) {
                    throw new IllegalArgumentException("bad tar header");
                }
                return read;
            }
        };
    }
}
