package dev.regente.sales.http.exchange;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The JSON object in the body of a request, with methods that read and validate its fields. A missing or invalid field
 * causes an error response with status 400 that names the field.
 */
public record JsonBody(JsonNode object) {
    private static final int MAX_DEPTH = 8;
    private static final int MAX_DIGITS = 40;

    public static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .build();

    static {
        JSON.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        // Allow long strings here. Each field's length is checked later, with a clearer error.
                        .maxStringLength((int) ClientExchange.MAX_BODY_BYTES)
                        .maxNumberLength(MAX_DIGITS)
                        .build());
    }

    /**
     * Parses the request's body.
     *
     * @param fields the allowed fields: an unknown one is an error, so that a mistyped name is not ignored
     */
    public static JsonBody of(ClientExchange exchange, String... fields) {
        return of(parse(exchange.body()), fields);
    }

    /** Parses JSON. Fails with status 400 if the JSON is invalid, is nested too deeply or has an overlong number. */
    public static JsonNode parse(byte[] bytes) {
        try {
            return JSON.readTree(bytes);
        } catch (StreamConstraintsException e) {
            throw createBadRequest(
                    "json-limit",
                    "the JSON exceeds a limit: numbers may have at most " + MAX_DIGITS
                            + " digits, and objects and arrays may be nested at most " + MAX_DEPTH + " levels deep");
        } catch (JsonProcessingException e) {
            throw createBadRequest("bad-json", "the body is not valid JSON: " + describeLocation(e));
        } catch (java.io.IOException e) {
            throw createBadRequest("bad-json", "the body could not be read");
        }
    }

    private static JsonBody of(JsonNode tree, String... fields) {
        if (tree == null || !tree.isObject()) {
            throw createBadRequest(
                    "bad-json", "the body must be one JSON object with the fields " + String.join(", ", fields));
        }
        List<String> known = List.of(fields);
        for (Iterator<String> names = tree.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (!known.contains(name)) {
                throw createBadRequest(
                        "unknown-field",
                        "the body has an unknown field; the allowed fields are " + String.join(", ", known));
            }
        }
        return new JsonBody(tree);
    }

    /** Returns the value of a string field. Fails with status 400 if the field is missing or is not a string. */
    public String requireText(String field) {
        return readOptionalText(field)
                .orElseThrow(() -> createBadRequest("missing-field", "the field " + field + " is missing"));
    }

    /** Returns the value of a string field, or empty if the field is missing or null. */
    public Optional<String> readOptionalText(String field) {
        JsonNode value = object.get(field);
        if (value == null || value.isNull()) {
            return Optional.empty();
        }
        if (!value.isTextual()) {
            throw createBadRequest("wrong-type", "the field " + field + " must be a string in quotation marks");
        }
        String text = value.textValue();
        if (hasUnpairedSurrogate(text)) {
            throw createBadRequest(
                    "half-a-character",
                    "the field " + field
                            + " contains an incomplete Unicode character (an unpaired surrogate such as \\ud83d)");
        }
        return Optional.of(text);
    }

    /**
     * Returns whether the text contains half of a UTF-16 surrogate pair. JSON allows such half characters, but they
     * would turn into question marks when the text is stored or hashed.
     */
    private static boolean hasUnpairedSurrogate(String text) {
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                return true;
            }
            i += Character.charCount(codePoint);
        }
        return false;
    }

    /**
     * Returns the field {@code id}, to identify this object in an error message. Returns an empty string if the field
     * is missing, is not a string or has more than 100 characters.
     */
    public String readIdOrEmpty() {
        JsonNode value = object.get("id");
        return value == null || !value.isTextual() || value.textValue().length() > 100 ? "" : value.textValue();
    }

    /** Returns an optional boolean; false if it is missing. */
    public boolean readFlag(String field) {
        JsonNode value = object.get(field);
        if (value != null && !value.isNull() && !value.isBoolean()) {
            throw createBadRequest(
                    "wrong-type", "the field " + field + " must be true or false, without quotation marks");
        }
        return value != null && value.booleanValue();
    }

    /** Returns a required whole number. */
    public long requireNumber(String field) {
        JsonNode value = object.get(field);
        if (value == null || value.isNull()) {
            throw createBadRequest("missing-field", "the field " + field + " is missing");
        }
        if (!value.isIntegralNumber() || !value.canConvertToLong()) {
            throw createBadRequest(
                    "wrong-type", "the field " + field + " must be a whole number, without quotation marks");
        }
        return value.longValue();
    }

    /**
     * Returns a required list of 1 to {@code max} objects.
     *
     * @param fields the allowed fields of each object
     */
    public List<JsonBody> requireList(String field, int max, String... fields) {
        JsonNode value = object.get(field);
        if (value == null || !value.isArray()) {
            throw createBadRequest("missing-field", "the field " + field + " must be a list of objects");
        }
        if (value.isEmpty() || value.size() > max) {
            throw createBadRequest("bad-" + field, "the list " + field + " must have 1 to " + max + " objects");
        }
        List<JsonBody> bodies = new ArrayList<>();
        value.forEach(item -> bodies.add(of(item, fields)));
        return bodies;
    }

    /** Returns the position of the error, without quoting the body, which may contain a password. */
    private static String describeLocation(JsonProcessingException e) {
        return e.getLocation() == null
                ? "it ends too early"
                : "line " + e.getLocation().getLineNr() + ", column "
                        + e.getLocation().getColumnNr();
    }

    private static Problem createBadRequest(String reason, String detail) {
        return Problem.of(400, reason, detail);
    }
}
