package dev.regente.sales.http.exchange;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The response of a route. */
public record Reply(int status, ObjectNode body) {
    public static Reply ok(ObjectNode body) {
        return new Reply(200, body);
    }

    /** Returns the response to a recorded object: 201 for a new one, 200 for a repeated request. */
    public static Reply recorded(boolean repeat, ObjectNode body) {
        return new Reply(repeat ? 200 : 201, body);
    }
}
