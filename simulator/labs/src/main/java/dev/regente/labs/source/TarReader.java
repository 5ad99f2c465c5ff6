package dev.regente.labs.source;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the regular files of a tar archive, as GNU tar, macOS, Windows and Git write it. Links are left out. */
final class TarReader {
    static final int BLOCK = 512;

    private static final int CHECKSUM_AT = 148;
    private static final int MAX_EXTENSION = 65_536;
    private static final Pattern PAX_PATH = Pattern.compile("(?m)^[0-9]+ path=(.*)$");

    private TarReader() {}

    /** Returns whether a block is the header of an entry, by verifying its checksum. */
    static boolean isHeader(byte[] block) {
        if (block.length < BLOCK) {
            return false;
        }
        long sum = 0;
        for (int i = 0; i < BLOCK; i++) {
            sum += i >= CHECKSUM_AT && i < CHECKSUM_AT + 8 ? ' ' : block[i] & 0xff;
        }
        return sum == readOctal(block, CHECKSUM_AT, 8);
    }

    /**
     * Visits the files of an archive.
     *
     * @throws IllegalArgumentException if the archive is damaged
     */
    static void read(InputStream in, ArchiveReader.Visitor visitor) throws IOException {
        String longName = null;
        for (byte[] header = in.readNBytes(BLOCK); header.length > 0 && header[0] != 0; header = in.readNBytes(BLOCK)) {
            if (!isHeader(header) || readOctal(header, 124, 12) < 0) {
                throw new IllegalArgumentException("bad tar header");
            }
            long size = readOctal(header, 124, 12);
            InputStream content = new EntryInputStream(in, size);
            byte type = header[156];
            if (type == 'L') {
                byte[] name = content.readNBytes(MAX_EXTENSION);
                longName = readString(name, 0, name.length);
            } else if (type == 'x') {
                Matcher path = PAX_PATH.matcher(new String(content.readNBytes(MAX_EXTENSION), StandardCharsets.UTF_8));
                longName = path.find() ? path.group(1) : null;
            } else {
                if (type == '0' || type == 0) {
                    visitor.visitFile(
                            longName == null ? readEntryName(header) : longName,
                            FileTime.from(readOctal(header, 136, 12), TimeUnit.SECONDS),
                            content);
                }
                longName = null;
            }
            content.transferTo(OutputStream.nullOutputStream());
            in.skipNBytes(Math.floorMod(-size, BLOCK));
        }
    }

    private static String readEntryName(byte[] header) {
        boolean hasPrefix = readString(header, 257, 6).equals("ustar");
        return (hasPrefix ? readString(header, 345, 155) + "/" : "") + readString(header, 0, 100);
    }

    private static String readString(byte[] bytes, int from, int maxLength) {
        int length = 0;
        while (length < maxLength && bytes[from + length] != 0) {
            length++;
        }
        return new String(bytes, from, length, StandardCharsets.UTF_8);
    }

    /** Reads an octal number from a header field. Returns -1 if the field does not contain one. */
    private static long readOctal(byte[] header, int from, int length) {
        String digits = readString(header, from, length).strip();
        return digits.matches("[0-7]+") ? Long.parseLong(digits, 8) : -1;
    }

    /** A stream that reads the content of one entry. */
    private static final class EntryInputStream extends InputStream {
        private final InputStream in;
        private long left;

        EntryInputStream(InputStream in, long size) {
            this.in = in;
            this.left = size;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            } else if (left == 0) {
                return -1;
            }
            int read = in.read(to, offset, (int) Math.min(length, left));
            if (read < 0) {
                throw new EOFException();
            }
            left -= read;
            return read;
        }
    }
}
