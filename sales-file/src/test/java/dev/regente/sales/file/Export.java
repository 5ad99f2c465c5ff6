package dev.regente.sales.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * A sample file from a test resource that holds many samples, each after a line {@code == expected result |
 * description}.
 */
record Export(String what, String expected, String text) {
    static List<Export> all(String resource) {
        try (InputStream in = Export.class.getResourceAsStream(resource)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("<BOM>", "\uFEFF");
            return Stream.of(text.split("(?m)^== ")).skip(1).map(Export::parse).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Export parse(String part) {
        String[] first = part.lines().findFirst().orElseThrow().split(" \\| ", -1);
        return new Export(
                first[1], first[0], part.substring(part.indexOf('\n') + 1).strip());
    }

    byte[] bytes() {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return what;
    }
}
