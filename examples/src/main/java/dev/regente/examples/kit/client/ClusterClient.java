package dev.regente.examples.kit.client;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;

/**
 * Sends requests to the active node of a cluster, its
 * {@linkplain dev.regente.examples.kit.server.ClusterNode coordinator}. If that node fails, the client finds the new
 * active node, logs in again, and repeats the request. A request that changes data has a unique id, so that the server
 * executes the request only once. Not thread-safe.
 */
public final class ClusterClient implements AutoCloseable {
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);
    private static final long PAUSE_MILLIS = 100;

    private final List<HostPort> nodes;
    private final Duration searchTimeout;
    private final SocketFactory sockets;
    private final ClientCallbacks callbacks;

    /** The connection to {@link #currentNode}, or null if the client is not connected. */
    private LineConnection connection;

    private HostPort currentNode;
    /** The coordinator to which the last reply redirected this client, or null if that reply was not a redirect. */
    private HostPort namedCoordinator;

    private int nextNode;
    /** Whether some node has ever answered. */
    private boolean reached;
    /** Whether an earlier attempt of the current request may have been carried out. */
    private boolean unknownOutcome;
    /** The {@link System#nanoTime} value at which the search for an active node ends. */
    private long deadline;
    /** The login request that is repeated on each new connection, or null if nobody is logged in. */
    private Line login;
    /** The login request with the new password. It is set only while the outcome of a password change is unknown. */
    private Line newLogin;

    /**
     * Creates a client. It does not connect until the first request is sent.
     *
     * @param nodes the known nodes, of which at least one must be reachable
     * @param timeout how long to search for an active node before asking the user
     */
    public ClusterClient(List<HostPort> nodes, Duration timeout, SocketFactory sockets, ClientCallbacks callbacks) {
        this.nodes = new ArrayList<>(nodes);
        this.searchTimeout = timeout;
        this.sockets = sockets;
        this.callbacks = callbacks;
    }

    /**
     * Sends a request to the active node and waits for the reply.
     *
     * @return the reply, which may be a refusal
     * @throws NoActiveNodeException if no node answered and the user does not want to wait longer
     */
    public Line call(Line request) throws IOException {
        unknownOutcome = false;
        while (true) {
            try {
                return callActiveNode(request);
            } catch (NoActiveNodeException e) {
                if (!callbacks.shouldContinueSearch()) {
                    throw e;
                }
            }
        }
    }

    /** Sends a request with these elements to the active node. */
    public Line call(Object... elements) throws IOException {
        return call(Line.of(elements));
    }

    private Line callActiveNode(Line request) throws IOException {
        deadline = System.nanoTime() + searchTimeout.toNanos();
        Exception failure = null;
        while (System.nanoTime() - deadline < 0) {
            boolean sent = false;
            try {
                Line reply = connection == null ? connectAndLogIn() : null;
                if (reply == null) {
                    sent = true;
                    reply = connection.call(request);
                }
                reached = true;
                if (reply.isError("408")) {
                    // Error 408 means that the session timed out. The server sent it before it received our request, so
                    // the request was not executed.
                    close();
                    loginAgain(reply);
                } else if (isRetryable(reply)) {
                    unknownOutcome |= sent && reply.getText(3, "").equals("?");
                    close();
                    namedCoordinator = reply.isError("307") ? HostPort.parse(reply.getText(2)) : null;
                } else {
                    return reply;
                }
            } catch (IOException | Refusal e) {
                unknownOutcome |= sent;
                failure = e;
                close();
            }
        }
        throw new NoActiveNodeException(nodes, request, reached, unknownOutcome, failure);
    }

    /**
     * Returns whether the request should be repeated. That is the case for a redirect to another node (307), and for a
     * node that is temporarily unavailable (503).
     */
    private static boolean isRetryable(Line reply) {
        return reply.isError("307") || reply.isError("503");
    }

    /**
     * Connects to the next node, asks it for the addresses of the other nodes, and repeats the user's login if there
     * was one.
     *
     * @return null if the connection is ready for the pending request. If the node cannot accept the login at the
     *     moment, its reply is returned instead, and the request must not be sent. The node might become active just
     *     then, and would reject the request because the client is not logged in
     */
    private Line connectAndLogIn() throws IOException {
        currentNode = chooseNextNode();
        connection = new LineConnection(currentNode, sockets, REPLY_TIMEOUT);
        for (String known : connection.call("NOS").getTextsFrom(3)) {
            HostPort node = HostPort.parse(known);
            if (!nodes.contains(node)) {
                nodes.add(node);
            }
        }
        if (!callbacks.language().equals("pt")) {
            connection.call("IDIOMA", callbacks.language());
        }
        while (login != null) {
            Line reply = connection.call(login);
            if (reply.isError("401") && newLogin != null) {
                reply = connection.call(newLogin);
            }
            if (reply.isOk()) {
                return null;
            }
            if (isRetryable(reply)) {
                return reply;
            }
            loginAgain(reply);
        }
        return null;
    }

    /**
     * Chooses the node to try next: the coordinator from the last redirect, or else the next known node. Sleeps briefly
     * each time all known nodes have been tried.
     */
    private HostPort chooseNextNode() {
        HostPort coordinator = namedCoordinator;
        namedCoordinator = null;
        if (coordinator != null && !coordinator.equals(currentNode)) {
            return coordinator;
        }
        if (nextNode >= nodes.size()) {
            nextNode = 0;
            pause();
        }
        return nodes.get(nextNode++);
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while looking for the active node", e);
        }
    }

    /**
     * Asks the user to log in again. The deadline for finding an active node is extended by the time that the user
     * takes.
     */
    private void loginAgain(Line refusal) {
        long start = System.nanoTime();
        login = login == null ? null : callbacks.loginAgain(login, refusal);
        deadline += System.nanoTime() - start;
    }

    /** Sends a login request. If it succeeds, the client repeats it automatically on each new connection. */
    public Line login(Object... elements) throws IOException {
        login = null;
        Line request = Line.of(elements);
        Line reply = call(request);
        login = reply.isOk() ? request : null;
        return reply;
    }

    /**
     * Sends a request that changes the password of the logged-in user. If the reply is lost, the password may already
     * have changed, so the client tries both the old and the new password when it logs in again to repeat the request.
     *
     * @param elements the elements of the request
     */
    public Line changePassword(String newPassword, Object... elements) throws IOException {
        newLogin = login == null ? null : login.slice(0, login.size() - 1).with(newPassword);
        try {
            Line reply = call(elements);
            login = reply.isOk() ? newLogin : login;
            return reply;
        } finally {
            newLogin = null;
        }
    }

    /** Ends the session by closing the connection. The next request opens a new one. */
    public void logout() {
        login = null;
        close();
    }

    /** Returns the node of the current or last connection. */
    public HostPort currentNode() {
        return currentNode;
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
