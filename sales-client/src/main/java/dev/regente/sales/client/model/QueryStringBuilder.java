package dev.regente.sales.client.model;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Builds a path with query parameters. */
final class QueryStringBuilder {
    private final StringBuilder text;
    private char separator = '?';

    QueryStringBuilder(String path) {
        text = new StringBuilder(path);
    }

    /** Adds a parameter, unless its value is null. */
    QueryStringBuilder addParameter(String name, Object value) {
        if (value != null) {
            text.append(separator)
                    .append(name)
                    .append('=')
                    .append(URLEncoder.encode(value.toString(), StandardCharsets.UTF_8));
            separator = '&';
        }
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
