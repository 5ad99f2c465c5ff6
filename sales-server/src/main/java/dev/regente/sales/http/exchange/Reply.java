package dev.regente.sales.http.exchange;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The HTTP status and the JSON body with which a route answers a request. */
public record Reply(int status, ObjectNode body) {
    public static Reply ok(ObjectNode body) {
        return new Reply(200, body);
    }

    /**
     * Creates the response to a request that records something. The status is 201 if the object is new, and 200 if the
     * request was a retry.
     */
    public static Reply createdOrRepeated(boolean repeat, ObjectNode body) {
        return new Reply(repeat ? 200 : 201, body);
    }
}
