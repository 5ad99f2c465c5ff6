package dev.regente.sim.process;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.regente.election.kernel.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Converts the JSON that the simulator exchanges with external programs to a {@link Value} (the simulator's immutable
 * data tree) and back, without loss. JSON texts with the same meaning give equal values, and each value has one
 * canonical JSON text.
 *
 * <p>{@code Value} has no booleans, null or floating-point numbers, so these are represented as text values such as
 * {@code true}, {@code null} or {@code 0.5}, which are easy to read in a trace. To avoid ambiguity, a JSON string that
 * looks like such a value is prefixed with a quotation mark: the JSON string {@code "true"} becomes the text {@code
 * "true}.
 */
public final class JsonValues {
    /** JSON's {@code null}. */
    public static final Value NULL = Value.of("null");

    /** The name of the JSON field that holds an object's type name. */
    static final String TYPE = "$type";

    private static final String ITEMS = "items";
    private static final long MAX_EXACT = (1L << 53) - 1;
    private static final int MAX_DEPTH = 48;
    private static final Set<String> WORDS = Set.of("true", "false", "null");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final Pattern FRACTION = Pattern.compile("-?\\d+\\.\\d+(E[+-]\\d+)?");
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    private JsonValues() {}

    /** Converts a string to a value. */
    public static Value of(String text) {
        return Value.of(isBooleanNullOrFloat(text) || text.startsWith("\"") ? "\"" + text : text);
    }

    /** Converts a boolean to a value. */
    public static Value of(boolean flag) {
        return Value.of(Boolean.toString(flag));
    }

    /** Converts a floating-point number to a value, whose text has the same digits in every version of Java. */
    public static Value of(double number) {
        if (!Double.isFinite(number) || number == 0) {
            return Value.of(Double.toString(number));
        }
        BigDecimal rounded;
        int digits = 15;
        do {
            rounded = new BigDecimal(number).round(new MathContext(digits++, RoundingMode.HALF_EVEN));
        } while (Double.parseDouble(rounded.toString()) != number);
        rounded = rounded.stripTrailingZeros();
        int exponent = rounded.precision() - rounded.scale() - 1;
        boolean plain = exponent > -7 && exponent < 21;
        String text = (plain ? rounded : rounded.scaleByPowerOfTen(-exponent)).toPlainString();
        return Value.of(
                text + (text.contains(".") ? "" : ".0") + (plain ? "" : (exponent < 0 ? "E" : "E+") + exponent));
    }

    /**
     * Creates a set, which is written in JSON as an object with the single field {@code $set}. The items are sorted and
     * duplicates removed, so that equal sets give equal values.
     */
    static Value createSet(List<Value> items) {
        Map<String, Value> sorted = new TreeMap<>();
        items.forEach(item -> sorted.put(write(item), item));
        return createTaggedCollection("$set", List.copyOf(sorted.values()));
    }

    /**
     * Creates a collection of {@code items} whose kind is given by {@code tag}: {@code $tuple}, {@code $set} or {@code
     * $map}.
     */
    static Value createTaggedCollection(String tag, List<Value> items) {
        return new Value.Rec(tag, Map.of(ITEMS, new Value.Seq(items)));
    }

    /** Returns the items of an array, a tuple or a set, or the pairs of a map. */
    static List<Value> asList(Value value) {
        if (value instanceof Value.Seq seq) {
            return seq.items();
        } else if (value instanceof Value.Rec rec && rec.name().startsWith("$")) {
            return rec.seq(ITEMS);
        }
        throw createTypeMismatch(value, "an array");
    }

    /** Converts a value to a string, or throws {@code IllegalArgumentException} if it has another type. */
    public static String asString(Value value) {
        if (value instanceof Value.Text text && !isBooleanNullOrFloat(text.value())) {
            return text.value().startsWith("\"") ? text.value().substring(1) : text.value();
        }
        throw createTypeMismatch(value, "a string");
    }

    /** Converts a value to a {@code long}. */
    static long asLong(Value value) {
        if (value instanceof Value.Num number) {
            return number.value();
        }
        throw createTypeMismatch(value, "a whole number");
    }

    /** Converts a value to an {@code int}. */
    static int asInt(Value value) {
        long number = asLong(value);
        if (number != (int) number) {
            throw createTypeMismatch(value, "a number of 32 bits");
        }
        return (int) number;
    }

    /** Converts an integer or floating-point value to a {@code double}. */
    static double asDouble(Value value) {
        return value instanceof Value.Text text && isBooleanNullOrFloat(text.value()) && !WORDS.contains(text.value())
                ? Double.parseDouble(text.value())
                : (double) asLong(value);
    }

    /** Converts a value to a {@code boolean}. */
    static boolean asBoolean(Value value) {
        if (!value.equals(of(true)) && !value.equals(of(false))) {
            throw createTypeMismatch(value, "true or false");
        }
        return value.equals(of(true));
    }

    /** Converts a value to a JSON object. */
    static Value.Rec asObject(Value value) {
        if (value instanceof Value.Rec rec && !rec.name().startsWith("$")) {
            return rec;
        }
        throw createTypeMismatch(value, "an object");
    }

    private static IllegalArgumentException createTypeMismatch(Value value, String expected) {
        return new IllegalArgumentException(KernelFailure.abbreviate(write(value)) + " is not " + expected);
    }

    private static boolean isBooleanNullOrFloat(String text) {
        char first = text.isEmpty() ? ' ' : text.charAt(0);
        return WORDS.contains(text)
                || NOT_FINITE.contains(text)
                || ((first == '-' || Character.isDigit(first))
                        && FRACTION.matcher(text).matches());
    }

    /**
     * Reads one JSON value in UTF-8.
     *
     * @throws IllegalArgumentException if the input is not valid JSON, or misuses a reserved name (one that begins with
     *     {@code $})
     */
    public static Value read(byte[] json) {
        try (JsonParser parser = JSON.createParser(json)) {
            Value value = read(parser, parser.nextToken());
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("expected one JSON value, but found more text after it");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(KernelFailure.abbreviate(e.getOriginalMessage()), e);
        } catch (java.io.CharConversionException e) {
            throw new IllegalArgumentException("the JSON text is not UTF-8", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Value read(JsonParser parser, JsonToken token) throws IOException {
        if (token == null) {
            throw new IllegalArgumentException("expected a JSON value, but the text is empty or incomplete");
        }
        return switch (token) {
            case VALUE_NUMBER_INT -> Value.of(parser.getLongValue());
            case VALUE_NUMBER_FLOAT -> of(parser.getDoubleValue());
            case VALUE_STRING -> of(parser.getText());
            case START_ARRAY -> {
                List<Value> items = new ArrayList<>();
                for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
                    items.add(read(parser, next));
                }
                yield new Value.Seq(items);
            }
            case START_OBJECT -> {
                TreeMap<String, Value> fields = new TreeMap<>();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    fields.put(name, read(parser, parser.nextToken()));
                }
                yield decodeObject(fields);
            }
            default -> Value.of(token.asString());
        };
    }

    private static Value decodeObject(NavigableMap<String, Value> fields) {
        Value type = fields.remove(TYPE);
        String name = type == null ? "" : asString(type);
        String tag = fields.ceilingKey("$");
        if (!name.startsWith("$") && (tag == null || !tag.startsWith("$"))) {
            return new Value.Rec(name, fields);
        } else if (type != null || fields.size() > 1) {
            throw new IllegalArgumentException(
                    "JSON field and type names that begin with $ are reserved: " + fields.keySet() + name);
        }
        Value content = fields.get(tag);
        return switch (tag) {
            case "$int" -> Value.of(Long.parseLong(asString(content)));
            case "$float" -> of(Double.parseDouble(asString(content)));
            case "$bytes" -> Value.of(HexFormat.of().parseHex(asString(content)));
            case "$set" -> createSet(asList(content));
            case "$tuple" -> createTaggedCollection(tag, asList(content));
            case "$map" -> {
                for (Value pair : asList(content)) {
                    if (!(pair instanceof Value.Seq seq) || seq.items().size() != 2) {
                        throw createTypeMismatch(pair, "a key and a value");
                    }
                }
                yield createTaggedCollection(tag, asList(content));
            }
            default ->
                throw new IllegalArgumentException("JSON field and type names that begin with $ are reserved: " + tag);
        };
    }

    /** Returns the canonical text of a value: one line of ASCII, without spaces, with sorted fields and sets. */
    public static String write(Value value) {
        StringBuilder json = new StringBuilder(128);
        write(value, json);
        return json.toString();
    }

    private static void write(Value value, StringBuilder json) {
        if (value instanceof Value.Num number) {
            boolean exact = number.value() >= -MAX_EXACT && number.value() <= MAX_EXACT;
            json.append(exact ? "" : "{\"$int\":\"").append(number.value()).append(exact ? "" : "\"}");
        } else if (value instanceof Value.Text text) {
            if (NOT_FINITE.contains(text.value())) {
                json.append("{\"$float\":\"").append(text.value()).append("\"}");
            } else if (isBooleanNullOrFloat(text.value())) {
                json.append(text.value());
            } else {
                appendQuoted(asString(text), json);
            }
        } else if (value instanceof Value.Bytes bytes) {
            json.append("{\"$bytes\":\"")
                    .append(HexFormat.of().formatHex(bytes.toArray()))
                    .append("\"}");
        } else if (value instanceof Value.Seq seq) {
            json.append('[');
            for (int i = 0; i < seq.items().size(); i++) {
                write(seq.items().get(i), json.append(i == 0 ? "" : ","));
            }
            json.append(']');
        } else {
            write((Value.Rec) value, json);
        }
    }

    private static void write(Value.Rec rec, StringBuilder json) {
        int empty = json.append('{').length();
        if (rec.name().startsWith("$")) {
            write(rec.get(ITEMS), appendQuoted(rec.name(), json).append(':'));
        } else {
            if (!rec.name().isEmpty()) {
                appendQuoted(rec.name(), appendQuoted(TYPE, json).append(':'));
            }
            rec.fields()
                    .forEach((name, field) -> write(
                            field,
                            appendQuoted(name, json.append(json.length() == empty ? "" : ","))
                                    .append(':')));
        }
        json.append('}');
    }

    private static StringBuilder appendQuoted(String text, StringBuilder json) {
        json.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~') {
                json.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                json.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return json.append('"');
    }
}
