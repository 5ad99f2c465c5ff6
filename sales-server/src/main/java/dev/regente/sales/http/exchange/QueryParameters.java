package dev.regente.sales.http.exchange;

import dev.regente.sales.domain.InputValidation;
import dev.regente.sales.domain.Period;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.util.Fields;

/**
 * The query parameters of a request. Unknown parameters are errors, because ignoring a mistyped filter would return a
 * plausible but wrong total.
 */
public record QueryParameters(Fields given) {
    /** Parameters that every route accepts, because they only choose the node that answers. */
    private static final List<String> ROUTING = List.of("forward", "stale");

    /**
     * Returns the query parameters of a request. Fails with status 400 if a parameter is unknown or is given twice.
     *
     * @param names the names of the allowed parameters
     */
    public static QueryParameters of(ClientExchange exchange, String... names) {
        List<String> known = List.of(names);
        for (Fields.Field field : exchange.parseQuery()) {
            if (!known.contains(field.getName()) && !ROUTING.contains(field.getName())) {
                throw Problem.of(
                        400,
                        "unknown-parameter",
                        "the request has an unknown query parameter; the allowed parameters are "
                                + String.join(", ", known));
            }
            if (field.getValues().size() > 1) {
                throw Problem.of(
                        400, "repeated-parameter", "a query parameter is given twice; give each one only once");
            }
        }
        return new QueryParameters(exchange.parseQuery());
    }

    /** Returns a required parameter. */
    public String requireText(String name) {
        return find(name)
                .filter(value -> !value.isBlank())
                .orElseThrow(() -> Problem.of(400, "missing-parameter", "the parameter " + name + " is missing"));
    }

    /** Returns an optional parameter. */
    public Optional<String> find(String name) {
        return Optional.ofNullable(given.getValue(name));
    }

    /** Parses an optional parameter with two allowed values. Returns true for the first and false for the second. */
    public Optional<Boolean> parseBinaryChoice(String name, String first, String second) {
        return find(name).map(value -> {
            if (!value.equals(first) && !value.equals(second)) {
                throw Problem.of(400, "bad-" + name, "the parameter " + name + " must be " + first + " or " + second);
            }
            return value.equals(first);
        });
    }

    /** Returns an optional id of a store or chain. */
    public Optional<String> parseId(String name) {
        return find(name).map(id -> InputValidation.checkId(name, id));
    }

    /** Returns an optional whole number between two bounds, both included; {@code defaultValue} if it is missing. */
    public long parseNumber(String name, long min, long max, long defaultValue) {
        Optional<String> text = find(name);
        if (text.isEmpty()) {
            return defaultValue;
        }
        String bounds = max == Long.MAX_VALUE ? min + " or more" : min + " to " + max;
        Problem refusal =
                Problem.of(400, "bad-" + name, "the parameter " + name + " must be a whole number, " + bounds);
        try {
            long number = Long.parseLong(text.get());
            if (number < min || number > max) {
                throw refusal;
            }
            return number;
        } catch (NumberFormatException e) {
            throw refusal;
        }
    }

    /**
     * Parses the period from the parameters {@code from} and {@code to}. Both days are included, and either parameter
     * may be missing.
     */
    public Period parsePeriod() {
        return new Period(
                find("from")
                        .map(from -> InputValidation.parseDate("from", from))
                        .orElse(Period.ALWAYS.from()),
                find("to").map(to -> InputValidation.parseDate("to", to)).orElse(Period.ALWAYS.to()));
    }
}
