package dev.regente.labs;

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

/** Reads the files in zip and tar archives. One object counts all that it unpacks, because a few bytes can hold terabytes. */
final class Archives {
    static final long MAX_UNPACKED = 1_000_000_000;

    /** What Windows in Western Europe and Brazil uses for names in zip files. */
    private static final Charset WINDOWS_NAMES = Charset.forName("IBM850");

    private long unpacked;

    /** Receives the files of an archive. */
    interface Visitor {
        /**
         * Handles a file.
         *
         * @param path relative, with {@code /} between its parts, none of which is empty, {@code .} or {@code ..}
         * @param content valid during this call
         */
        void file(String path, FileTime written, InputStream content) throws IOException;
    }

    static boolean isZip(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    /** Browsers save a second download as {@code work.tar (1).gz}. */
    static boolean isTar(String name) {
        return name.toLowerCase(Locale.ROOT).matches("(?s).*\\.(tar|tgz|tar[ (_-]{0,2}[0-9]{0,3}\\)?\\.gz)");
    }

    /**
     * Visits the files of an archive, whose kind is told by its content.
     *
     * @throws IOException if it is damaged, empty or too large; the message has its name
     */
    void read(String name, InputStream content, Visitor visitor) throws IOException {
        int[] files = {0};
        Visitor tidy = (path, written, in) -> {
            files[0]++;
            String relative = Stream.of(path.split("[/\\\\]"))
                    .filter(part -> !part.matches("\\.{0,2}"))
                    .collect(Collectors.joining("/"));
            if (!relative.isEmpty()) {
                visitor.file(relative, written, in);
            }
        };
        try {
            InputStream in = new BufferedInputStream(content);
            in.mark(TarReader.BLOCK);
            byte[] begin = in.readNBytes(TarReader.BLOCK);
            in.reset();
            if (begin.length > 1 && begin[0] == 0x1f && begin[1] == (byte) 0x8b) {
                try (InputStream plain = new GZIPInputStream(in)) {
                    TarReader.read(counted(name, plain), tidy);
                }
            } else if (TarReader.isHeader(begin)) {
                TarReader.read(counted(name, in), tidy);
            } else {
                readZip(name, in, tidy);
            }
        } catch (EOFException e) {
            throw new IOException(name + " is cut off", e);
        } catch (ZipException | IllegalArgumentException e) { // a name that claims to be UTF-8 and is not
            if (!String.valueOf(e.getMessage()).matches("zip (END header not found|file is empty)")) {
                throw new IOException(name + " cannot be unpacked: " + e.getMessage(), e);
            }
        }
        if (files[0] == 0) {
            throw new IOException(name + " is no " + (isTar(name) ? "tar" : "zip") + " file, or an empty one");
        }
    }

    /** Reads a zip file by its central directory: the header of an entry need not say how long the entry is. */
    private void readZip(String name, InputStream content, Visitor visitor) throws IOException {
        Path copy = Files.createTempFile("regente-lab", ".zip");
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                counted(name, content).transferTo(out);
            }
            try (ZipFile zip =
                    new ZipFile(copy.toFile(), hasUtf8Names(copy) ? StandardCharsets.UTF_8 : WINDOWS_NAMES)) {
                List<? extends ZipEntry> entries = zip.stream()
                        .filter(each -> !each.isDirectory() && !each.getName().endsWith("\\"))
                        .limit(Sources.MAX_ENTRIES + 1)
                        .toList();
                for (ZipEntry entry : entries) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        visitor.file(entry.getName(), entry.getLastModifiedTime(), in);
                    }
                }
            }
        } finally {
            Files.delete(copy);
        }
    }

    /** Many programs write names in UTF-8 without saying so. */
    private static boolean hasUtf8Names(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.UTF_8)) {
            return zip.stream().limit(Sources.MAX_ENTRIES + 1).allMatch(entry -> !entry.getName()
                    .isEmpty());
        } catch (ZipException | IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns a stream that fails when too much has been unpacked in all. Closing it has no effect. */
    InputStream counted(String name, InputStream in) {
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
                    throw new IOException(name + ": more than " + MAX_UNPACKED / 1_000_000 + " MB are no exercise");
                }
                return read;
            }
        };
    }
}
