package dev.regente.sales.http;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The response of a route. */
record Reply(int status, ObjectNode body) {
    static Reply ok(ObjectNode body) {
        return new Reply(200, body);
    }

    /** Returns the response to a recorded object: 201 for a new one, 200 for a repeated request. */
    static Reply recorded(boolean repeat, ObjectNode body) {
        return new Reply(repeat ? 200 : 201, body);
    }
}
