package dev.regente.sim.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Decodes users' text files: UTF-8, or UTF-16 with a byte order mark, as PowerShell writes it. */
public final class UnicodeText {
    private UnicodeText() {}

    /**
     * Returns the text without its byte order mark.
     *
     * @throws IOException if the file has another encoding; the message begins with {@code name}
     */
    public static String decode(String name, byte[] bytes) throws IOException {
        try {
            StringWriter text = new StringWriter();
            new UnicodeReader(new ByteArrayInputStream(bytes)).transferTo(text);
            return text.toString();
        } catch (CharacterCodingException e) {
            throw new IOException(name + " is not in UTF-8, but perhaps in Windows-1252; save it as UTF-8", e);
        }
    }
}
