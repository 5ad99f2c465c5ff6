package dev.regente.examples.kit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * An immutable request or reply in the example servers' line-based protocol. It is a JSON array that begins with a
 * command or a reply code. For example, {@code ["SAQUE","a1","50,00"]} is a request to withdraw money.
 *
 * <p>Some clients send Python tuples; {@code ('SAQUE','a1','50,00')} is parsed as the same request. A tuple is parsed
 * as data and never run as code.
 *
 * <p>Each element is a text or a nested array; numbers are read as text. If an element is missing or has the wrong
 * type, the method that reads it throws a {@link Refusal}, which the server sends to the client as an error reply.
 */
public final class Line {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectReader READER = JSON.readerFor(JsonNode.class)
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .withFeatures(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_TRAILING_COMMA);

    private final ArrayNode elements;
    /**
     * The JSON that {@link #toBytes} sends. It is normally the same as {@link #elements}. If the line was parsed from a
     * JSON object instead of an array, it is that object.
     */
    private final JsonNode written;

    private Line(ArrayNode elements, JsonNode written) {
        this.elements = elements;
        this.written = written;
    }

    private Line(ArrayNode elements) {
        this(elements, elements);
    }

    /** Creates a line from the given elements, which may be strings, numbers, lists and other lines. */
    public static Line of(Object... elements) {
        ArrayNode array = JSON.createArrayNode();
        for (Object element : elements) {
            array.add(element instanceof Line line ? line.elements : JSON.<JsonNode>valueToTree(element));
        }
        return new Line(array);
    }

    /** Creates the reply {@code ["OK", elements...]}. */
    public static Line ok(Object... elements) {
        Line line = of("OK");
        line.elements.addAll(of(elements).elements);
        return line;
    }

    /**
     * Parses a line without its line break.
     *
     * @throws Refusal with code 400 if the bytes are not UTF-8, or are not a single JSON array
     */
    public static Line parse(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString()
                    .strip();
            // Some clients send Python tuples, so enclosing parentheses are treated as brackets.
            JsonNode read = READER.readValue(text.replaceFirst("^\\((.*)\\)$", "[$1]"));
            if (read instanceof ArrayNode array && !array.isEmpty()) {
                return new Line(array);
            }
            Refusal.unless(read.isObject() && read.size() == 1, "400", "line.no-array");
            String name = read.fieldNames().next();
            // The first request of some mail clients is a JSON object with a single field; treat it as [name, value].
            return new Line(of(name, read.get(name)).elements, read);
        } catch (CharacterCodingException e) {
            throw new Refusal("400", "line.not-utf8");
        } catch (JsonProcessingException e) {
            throw new Refusal("400", "line.no-array");
        }
    }

    /** Returns the line as it is sent: in UTF-8, with a line break. */
    public byte[] toBytes() {
        return (written + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a copy of this line with the given text appended as a new element. */
    public Line with(String text) {
        return new Line(elements.deepCopy().add(text));
    }

    /** Returns the number of elements. */
    public int size() {
        return elements.size();
    }

    /** Returns the first element: the command of a request, or the code of a reply. */
    public String verb() {
        return getText(0);
    }

    /** Returns whether this is a successful reply, such as {@code OK} or {@code OK-300}. */
    public boolean isOk() {
        return verb().startsWith("OK");
    }

    /** Returns whether this is the reply {@code ["ERRO", code, ...]}. */
    public boolean isError(String code) {
        return verb().equals("ERRO") && getText(1, "").equals(code);
    }

    /**
     * Returns the text at an index, without surrounding white space.
     *
     * @throws Refusal with code 400 if the element is missing or is not text
     */
    public String getText(int index) {
        return getRawText(index).strip();
    }

    /** Returns the text at an index, or a default value if the line is shorter. */
    public String getText(int index, String defaultText) {
        return index < elements.size() ? getText(index) : defaultText;
    }

    /** Returns the text at an index without stripping white space, as needed for passwords and mail bodies. */
    public String getRawText(int index) {
        JsonNode element = elements.path(index);
        Refusal.unless(element.isTextual() || element.isNumber(), "400", "line.no-text", String.valueOf(index));
        return element.asText();
    }

    /**
     * Returns the text elements from the given index to the end. Nested arrays are flattened, so {@code ["a","b"]} and
     * {@code "a","b"} give the same result.
     */
    public List<String> getTextsFrom(int index) {
        List<String> texts = new ArrayList<>();
        for (int i = index; i < elements.size(); i++) {
            texts.addAll(
                    elements.get(i) instanceof ArrayNode inner ? new Line(inner).getTextsFrom(0) : List.of(getText(i)));
        }
        return texts;
    }

    /** Returns a line with the elements from the given index to the end. */
    public Line sliceFrom(int index) {
        return slice(index, elements.size());
    }

    /** Returns a line with the elements from index {@code from} (inclusive) to {@code until} (exclusive). */
    public Line slice(int from, int until) {
        ArrayNode rest = JSON.createArrayNode();
        for (int i = from; i < Math.min(until, elements.size()); i++) {
            rest.add(elements.get(i));
        }
        return new Line(rest);
    }

    /** Returns the nested arrays from the given index to the end, each as a line. */
    public List<Line> getNestedLinesFrom(int index) {
        List<Line> lines = new ArrayList<>();
        for (int i = index; i < elements.size(); i++) {
            if (elements.get(i) instanceof ArrayNode inner) {
                lines.add(new Line(inner));
            }
        }
        return lines;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Line line && written.equals(line.written);
    }

    @Override
    public int hashCode() {
        return written.hashCode();
    }

    @Override
    public String toString() {
        return written.toString();
    }
}
