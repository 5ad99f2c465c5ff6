package dev.regente.sales.client.model;

import dev.regente.sales.file.text.TextSanitizer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Thrown when an operation failed or was refused. {@link #outcome} tells whether the operation may still have been
 * carried out. The view (the user interface) builds a message in the user's language from the {@link Kind} and the
 * arguments; the exception's own message is only for logs.
 */
public final class SalesException extends Exception {
    /** The server's error code for a wrong password. This error does not mean that the session has ended. */
    public static final String WRONG_LOGIN = "wrong-login";

    /** The reason of a {@link Kind#DEADLINE} at which a node had received the request, but not finished it. */
    public static final String TIMEOUT = "timeout";

    /**
     * The reasons for a failure. Each has a message in the view's resource bundles, whose arguments are listed in the
     * comments below.
     */
    public enum Kind {
        /**
         * A server refused the request; {@link SalesException#reason} has its error code. Arguments: the server's
         * message.
         */
        REFUSED,
        /** The session is unknown or has ended. Arguments: the server's message. */
        SESSION_ENDED,
        /** The current password, needed to set a new one, is wrong. */
        WRONG_PASSWORD,
        /** No node accepted a connection before the deadline. Arguments: the nodes, the deadline. */
        NO_NODE,
        /**
         * Nodes responded, but none of them is serving as the {@linkplain SalesClient coordinator}. Arguments: how many
         * responded, how many were asked.
         */
        NO_COORDINATOR,
        /** A coordinator is serving, but a voter gets nothing from it. Arguments: the voter, the coordinator. */
        CUT_OFF,
        /** The nodes disagree about a setting of the shop. Arguments: the option, the value of each node. */
        SETTINGS_DIFFER,
        /**
         * Nodes responded, but the deadline passed without a result. Arguments: the deadline, the node of the last
         * failed attempt, the reason for that failure.
         */
        DEADLINE,
        /** A node redirected to an address outside the known nodes. Arguments: the node, the address. */
        FOREIGN_REDIRECT,
        /** A response that violates the protocol. Arguments: the node, the invalid part of the response. */
        BAD_REPLY,
        /** This JVM does not know the time zone of the servers. Arguments: the zone. */
        UNKNOWN_ZONE,
        /** The command needs a session, but the user is not logged in. */
        NO_SESSION,
        /**
         * The saved session belongs to other servers than those that the user named. Arguments: the servers of the
         * session.
         */
        OTHER_SERVERS,
        /** A password or session would be sent unencrypted to another machine. Arguments: the node. */
        READABLE,
        /** The authority of a server's certificate is not trusted. Arguments: the node. */
        NOT_TRUSTED,
        /** A server's certificate was issued for a different host name. Arguments: the node. */
        OTHER_NAME,
        /** A server's certificate has expired or is not valid yet. Arguments: the node. */
        OUT_OF_DATE,
        /** A server does not support HTTPS at this address. Arguments: the node. */
        NOT_TLS,
        /** The session file cannot be read or written. Arguments: the file, the reason. */
        SESSION_FILE,
        /** A file cannot be read or written. Arguments: the file, the reason. */
        FILE,
        /**
         * The import options that the user saved for files with the same headings cannot be read. Arguments: the file
         * that stores them.
         */
        LAYOUT_DAMAGED,
        /** A file has invalid lines, so that nothing was recorded. Arguments: the number of such lines. */
        LINES_BAD,
        /**
         * The server rejected lines of a file after others had been recorded. Arguments: the number of recorded lines.
         */
        LINES_LEFT,
        /**
         * Lines look like recorded sales, so that nothing was recorded. Arguments: the number of such lines, the number
         * of other lines.
         */
        LOOKS_RECORDED,
        /**
         * A file has sales that were voided earlier, so that nothing was recorded. Arguments: their number, the number
         * of other lines.
         */
        TAKEN_BACK,
        /** Like {@link #TAKEN_BACK}, for sales that were voided by themselves and not with their import. */
        VOIDED_ALONE,
        /** An import stopped early. Arguments: the number of recorded sales, the reason. */
        IMPORT_STOPPED,
        /** An import with {@code --by-id} could not merge some lines. Arguments: their number. */
        LINES_DIFFER,
        /** The caller's thread was interrupted. */
        INTERRUPTED
    }

    private final Kind kind;
    private final FailureOutcome outcome;
    private final int status;
    private final String reason;
    private final List<String> arguments;
    private final transient List<RejectedSale> faults;

    /**
     * Creates an exception that has no error code from the server.
     *
     * @param status the HTTP status, or 0 if the failure was not caused by an HTTP response
     * @param arguments the arguments for the message of {@code kind}
     */
    public SalesException(Kind kind, FailureOutcome outcome, int status, String... arguments) {
        this(kind, outcome, status, "", List.of(arguments), List.of());
    }

    /**
     * Creates a failure with all details.
     *
     * @param reason the server's error code, or an empty string; the view uses it to translate the last argument
     */
    SalesException(
            Kind kind,
            FailureOutcome outcome,
            int status,
            String reason,
            List<String> arguments,
            List<RejectedSale> faults) {
        super(kind + " " + outcome.code() + (status == 0 ? "" : " " + status) + " " + String.join(", ", arguments));
        this.kind = kind;
        this.outcome = outcome;
        this.status = status;
        this.reason = reason;
        this.arguments = List.copyOf(arguments);
        this.faults = List.copyOf(faults);
    }

    /** Creates the exception for an operation that was not carried out. */
    public static SalesException notDone(Kind kind, String... arguments) {
        return new SalesException(kind, FailureOutcome.NOT_DONE, 0, arguments);
    }

    /**
     * Creates the exception for a thread that was interrupted before anything was sent. This method also restores the
     * interrupt flag of the calling thread.
     */
    public static SalesException interrupted() {
        Thread.currentThread().interrupt();
        return notDone(Kind.INTERRUPTED);
    }

    /** Creates the exception for a file that cannot be read or written. */
    public static SalesException unusableFile(Path file, IOException why) {
        return notDone(Kind.FILE, file.toString(), TextSanitizer.sanitize(String.valueOf(why.getMessage())));
    }

    /** Returns a copy with a different kind and different arguments, but the same outcome and status. */
    public SalesException withKind(Kind other, String... otherArguments) {
        return withKind(other, "", List.of(otherArguments));
    }

    SalesException withKind(Kind other, String otherReason, List<String> otherArguments) {
        return new SalesException(other, outcome, status, otherReason, otherArguments, List.of());
    }

    public Kind kind() {
        return kind;
    }

    public FailureOutcome outcome() {
        return outcome;
    }

    /** Returns the HTTP status, or 0 if the failure was not caused by an HTTP response. */
    public int status() {
        return status;
    }

    /** Returns the server's reason for refusing, such as {@code future-date}; empty if there is none. */
    public String reason() {
        return reason;
    }

    /** Returns the errors of the individual sales in a rejected batch. The list is empty for all other requests. */
    public List<RejectedSale> faults() {
        return faults;
    }

    /** Returns the arguments for the message of this exception's {@link Kind}. */
    public List<String> arguments() {
        return arguments;
    }
}
