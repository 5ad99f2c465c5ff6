package dev.regente.sales.client.model;

import java.util.Locale;

/** Tells whether an operation that failed may nevertheless have taken effect. */
public enum FailureOutcome {
    /** The operation was not carried out and will not be. */
    NOT_DONE,
    /** The operation may have been carried out, or may still be. Only a retry with the same id can tell. */
    UNKNOWN;

    /** Returns the name of this outcome in the server's error responses and in the client's JSON output. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
