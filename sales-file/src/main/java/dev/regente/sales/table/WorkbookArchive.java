package dev.regente.sales.table;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Reads the XML files ("parts") inside the ZIP archive of an Excel workbook, with limits on memory and time. It uses
 * the same ZIP and XML parsers as the Excel library that later reads the cells, so that the library sees the content
 * that was checked. Not thread-safe.
 */
final class WorkbookArchive implements Closeable {
    private static final int MAX_DIRECTORY_BYTES = 1 << 20;
    private static final int MAX_DIRECTORY_FIELD_BYTES = 4_096;

    /**
     * The maximum size of one XML tag, text or comment. It is large enough for the longest cell text that Excel allows,
     * even if every character is escaped.
     */
    static final int MAX_TOKEN_BYTES = 512 << 10;

    private static final int MAX_DEPTH = 64;
    private static final int MAX_ATTRIBUTES = 200;

    private final FileReadLimits limits;
    private final ZipFile zip;
    private long unpacked;

    /** Receives each start tag, end tag and text of a part. */
    interface XmlEventHandler {
        void accept(XMLStreamReader xml) throws IOException;
    }

    WorkbookArchive(FileContent content) throws IOException {
        limits = content.limits();
        DirectoryLimitedChannel channel = new DirectoryLimitedChannel(content.openChannel());
        try {
            zip = ZipFile.builder().setSeekableByteChannel(channel).get();
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                FileReadLimits.checkWithinLimit("unpacked", entry.getSize(), limits.unpackedBytes());
            }
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
        channel.isDirectoryRead = true;
    }

    /**
     * Parses the named XML file of the archive and passes its content to {@code events}. Does nothing if there is no
     * such file.
     */
    void readPart(String name, XmlEventHandler events) throws IOException {
        String wanted = name.startsWith("/") ? name.substring(1) : name;
        List<ZipArchiveEntry> found = Collections.list(zip.getEntries()).stream()
                .filter(entry -> entry.getName().equalsIgnoreCase(wanted))
                .toList();
        for (ZipArchiveEntry entry : found) {
            if (found.size() > 1) {
                throw new UnusableFileException("file-workbook");
            }
            try (SizeLimitedStream in = new SizeLimitedStream(readableContent(entry), MAX_TOKEN_BYTES)) {
                parse(in, events);
            } catch (XMLStreamException e) {
                throw new IOException(e);
            }
        }
    }

    List<String> listXmlParts() {
        return Collections.list(zip.getEntries()).stream()
                .map(ZipArchiveEntry::getName)
                .filter(name -> name.matches("(?i).*[.](xml|rels)"))
                .toList();
    }

    /** Opens a part to read its bytes. The caller must limit the size of its tags. */
    InputStream openPart(String name) throws IOException {
        return new SizeLimitedStream(readableContent(zip.getEntry(name)), Long.MAX_VALUE);
    }

    private InputStream readableContent(ZipArchiveEntry entry) throws IOException {
        if (entry.getMethod() != ZipEntry.DEFLATED && entry.getMethod() != ZipEntry.STORED) {
            throw new UnusableFileException("file-workbook");
        }
        return zip.getInputStream(entry);
    }

    private void parse(SizeLimitedStream in, XmlEventHandler events) throws IOException, XMLStreamException {
        XMLInputFactory factory = new InputFactoryImpl();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        XMLStreamReader xml = factory.createXMLStreamReader(in);
        Set<String> prefixes = new HashSet<>();
        int depth = 0;
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                for (int i = 0; i < xml.getNamespaceCount(); i++) {
                    prefixes.add(xml.getNamespacePrefix(i));
                }
                FileReadLimits.checkWithinLimit("depth", ++depth, MAX_DEPTH);
                FileReadLimits.checkWithinLimit(
                        "attributes", Math.max(xml.getAttributeCount(), prefixes.size()), MAX_ATTRIBUTES);
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                depth--;
            }
            events.accept(xml);
            in.tokenBytes = 0;
        }
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }

    /** Limits the bytes actually decompressed, because the sizes in an archive's directory may be false. */
    private final class SizeLimitedStream extends InputStream {
        private final InputStream in;
        private final long maxTokenBytes;
        private int tokenBytes;

        SizeLimitedStream(InputStream in, long maxTokenBytes) {
            this.in = in;
            this.maxTokenBytes = maxTokenBytes;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = in.read(buffer, offset, length);
            unpacked += Math.max(count, 0);
            tokenBytes += Math.max(count, 0);
            FileReadLimits.checkWithinLimit("unpacked", unpacked, limits.unpackedBytes());
            FileReadLimits.checkWithinLimit("tag", tokenBytes, maxTokenBytes);
            limits.checkDeadline();
            return count;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }

    /**
     * Limits how many bytes are read for the archive's directory, which the ZIP parser keeps in memory. Limiting the
     * file size would not be enough, because many directory entries can refer to the same bytes.
     */
    private static final class DirectoryLimitedChannel implements SeekableByteChannel {
        private final SeekableByteChannel channel;
        private boolean isDirectoryRead;
        private long bytes;

        DirectoryLimitedChannel(SeekableByteChannel channel) {
            this.channel = channel;
        }

        @Override
        public int read(ByteBuffer buffer) throws IOException {
            if (!isDirectoryRead) {
                bytes += buffer.remaining();
                FileReadLimits.checkWithinLimit("directory", buffer.remaining(), MAX_DIRECTORY_FIELD_BYTES);
                FileReadLimits.checkWithinLimit("directory", bytes, MAX_DIRECTORY_BYTES);
            }
            return channel.read(buffer);
        }

        @Override
        public int write(ByteBuffer buffer) {
            throw new NonWritableChannelException();
        }

        @Override
        public long position() throws IOException {
            return channel.position();
        }

        @Override
        public SeekableByteChannel position(long position) throws IOException {
            channel.position(position);
            return this;
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public SeekableByteChannel truncate(long size) {
            throw new NonWritableChannelException();
        }

        @Override
        public boolean isOpen() {
            return channel.isOpen();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
