package dev.regente.sales.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Copies a workbook into memory without the two features of "Strict Open XML" that the Excel library cannot read: the
 * namespace by which the workbook refers to its sheets, and cells of the type {@code d}, which hold a date in ISO form.
 * Such a cell becomes a number. The library cannot parse that, and so passes its text on to {@link SheetTable}.
 */
final class StrictWorkbookConverter {
    private static final Pattern DATE_TYPE =
            Pattern.compile("(<(?:\\w++:)?c(?=\\s)[^<>]*?\\st\\s*+=\\s*+[\"'])d(?=[\"'])");
    private static final String STRICT_NAMESPACE = "http://purl.oclc.org/ooxml/officeDocument/relationships";
    private static final String USUAL_NAMESPACE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    /** The copy exists several times while it is made and while the library opens it. */
    private static final int COPIES_IN_MEMORY = 4;

    private static final int CHUNK_BYTES = 1 << 16;

    private StrictWorkbookConverter() {}

    /** Returns the copy, which must be validated like any other workbook. */
    static FileContent convert(FileContent content) throws IOException {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        try (WorkbookArchive archive = new WorkbookArchive(content);
                ZipOutputStream zip = new ZipOutputStream(copy)) {
            for (String name : archive.listXmlParts()) {
                zip.putNextEntry(new ZipEntry(name));
                try (InputStream in = archive.openPart(name)) {
                    String rest = "";
                    do {
                        byte[] chunk = in.readNBytes(CHUNK_BYTES);
                        String text = rest + new String(chunk, StandardCharsets.ISO_8859_1);
                        // The last tag may continue in the next chunk.
                        int end = chunk.length < CHUNK_BYTES ? text.length() : Math.max(0, text.lastIndexOf('<'));
                        zip.write(convertTags(text.substring(0, end)).getBytes(StandardCharsets.ISO_8859_1));
                        rest = text.substring(end);
                        FileReadLimits.checkWithinLimit("tag", rest.length(), WorkbookArchive.MAX_TOKEN_BYTES);
                        FileReadLimits.checkWithinLimit(
                                "strict", copy.size(), content.limits().keptBytes() / COPIES_IN_MEMORY);
                    } while (!rest.isEmpty());
                }
            }
        }
        return FileContent.of(copy.toByteArray(), content.limits());
    }

    private static String convertTags(String xml) {
        return DATE_TYPE.matcher(xml).replaceAll("$1n").replace(STRICT_NAMESPACE, USUAL_NAMESPACE);
    }
}
