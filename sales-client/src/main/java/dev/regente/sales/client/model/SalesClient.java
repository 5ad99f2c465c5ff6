package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.file.SaleBatch;
import dev.regente.sales.file.model.Place;
import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.file.text.SafeText;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * A client of the sales service for one user. Every method blocks until its request gets a definite answer or the
 * deadline passes. Requests are retried across failovers with the same session and ids, so a sale is recorded at most
 * once. Thread-safe after the login.
 */
public final class SalesClient {
    private static final Duration STATUS_TIMEOUT = Duration.ofMillis(1500);

    private final NodeList nodes;
    private final Trust trust;
    private final ClusterHttp http;
    private volatile Session session;

    /** Creates a client that uses the JVM's default trust store. */
    public SalesClient(NodeList nodes, RetryPolicy retries, Locale language, boolean plainHttpAllowed) {
        this(nodes, retries, language, plainHttpAllowed, Trust.ofJava());
    }

    /**
     * Creates a client without a session.
     *
     * @param language the language of the server's messages
     * @param plainHttpAllowed whether passwords and sessions may be sent unencrypted to other machines
     * @param trust the accepted certificate authorities
     */
    public SalesClient(NodeList nodes, RetryPolicy retries, Locale language, boolean plainHttpAllowed, Trust trust) {
        this.nodes = nodes;
        this.trust = trust;
        this.http = new ClusterHttp(nodes, retries, language, plainHttpAllowed, trust);
    }

    /**
     * Sets the listener that is informed, on the calling thread, when a request has to search for another coordinator.
     */
    public void setFailoverListener(FailoverListener listener) {
        http.setListener(listener);
    }

    /** Continues with a session opened earlier; null for none. */
    public void resume(Session earlier) {
        session = earlier;
    }

    /** Returns the current session, or null. */
    public Session session() {
        return session;
    }

    /** Returns the known nodes. */
    public List<NodeAddress> nodes() {
        return nodes.inOrder();
    }

    /**
     * Opens a session and discovers the other nodes of the cluster.
     *
     * @param password not stored
     */
    public Session login(String cpf, String password) throws SalesException {
        ObjectNode body = object().put("cpf", cpf).put("password", password);
        // If a lost response leads to a second session, the unused one expires.
        JsonNode answer = http.send(new Request("POST", "/api/session", body, null, false, false))
                .body();
        String token = answer.path("token").asText("");
        String role = answer.path("role").asText("");
        if (token.isEmpty() || role.isEmpty()) {
            throw SalesException.notDone(
                    SalesException.Kind.BAD_REPLY, nodes.first().toString(), "token, role");
        }
        session = new Session(token, SafeText.of(answer.path("name").asText("")), role);
        discoverNodes();
        return session;
    }

    /** Ends the session at the server. This client forgets it even if that fails. */
    public void logOut() throws SalesException {
        String token = token();
        session = null;
        http.send(new Request("DELETE", "/api/session", null, token, false, false));
    }

    /** Asks for the other nodes of the cluster, and adds them to the known ones. Does nothing if no node responds. */
    public void discoverNodes() throws SalesException {
        try {
            http.discoverNodes();
        } catch (InterruptedException e) {
            throw SalesException.interrupted();
        }
    }

    public List<Place> stores() throws SalesException {
        return places("/api/stores", "stores");
    }

    public List<Place> chains() throws SalesException {
        return places("/api/chains", "chains");
    }

    /** Returns all sellers; their ids are their CPFs. Managers only. */
    public List<Place> sellers() throws SalesException {
        return places("/api/users?role=seller", "users");
    }

    private List<Place> places(String path, String field) throws SalesException {
        JsonNode answer = get(path);
        JsonNode list = answer.isArray() ? answer : answer.path(field);
        List<Place> found = new ArrayList<>();
        for (JsonNode item : list) {
            String id = field.equals("users")
                    ? item.path("cpf").asText()
                    : item.path("id").asText();
            found.add(new Place(id, SafeText.of(item.path("name").asText(id))));
        }
        return found;
    }

    /** Records a sale. If the outcome is unknown, it is safe to call this again with the same sale. */
    public Receipt sell(Sale sale) throws SalesException {
        SaleDetails details = sale.details();
        ObjectNode body = object().put("id", sale.id().toString())
                .put("store", sale.store())
                .put("amount", sale.amount())
                .put("date", sale.date())
                .put("returned", details.returned() ? true : null)
                .put("original", details.original())
                .put("payment", details.payment())
                .put("customer", details.customer())
                .removeNulls();
        ClusterHttp.Reply reply = http.send(Request.sale("/api/sales", body, token()));
        return new Receipt(reply.status() == 200, reply.body());
    }

    /**
     * Records a batch of sales, all or none. Repeating a batch with the same id records nothing twice. A refusal lists
     * the errors. A batch counts as repeated only if it was recorded before this call.
     *
     * @param importId the id of the import that they belong to, which can be voided as a whole; null for none
     * @param file the file name to show to users; null for none
     */
    public Receipt sellAll(SaleBatch batch, UUID importId, String file) throws SalesException {
        ObjectNode body = object().put("id", batch.id().toString());
        if (importId != null) {
            body.put("import", importId.toString()).put("file", file);
        }
        body.putPOJO("sales", batch.fields());
        ClusterHttp.Reply reply = http.send(Request.sale("/api/batches", body, token()));
        // after a lost response, the recorded batch is most likely the one just sent
        return new Receipt(reply.status() == 200 && !reply.lostBefore(), reply.body());
    }

    /** Returns a page of sales, the latest first; its {@code next} is the beginning of the next page, or null. */
    public JsonNode sales(SalesQuery query) throws SalesException {
        return get(query.path());
    }

    /** Returns the latest entries of the audit trail; managers only. */
    public JsonNode audit(int limit) throws SalesException {
        return get("/api/audit?limit=" + limit);
    }

    /** Changes the password of the logged-in user. */
    public JsonNode changePassword(String current, String next) throws SalesException {
        try {
            return post(
                    "/api/session/password", object().put("current", current).put("password", next));
        } catch (SalesException e) {
            // The server's message blames the CPF or the password, but here only the password can be wrong.
            throw e.reason().equals(SalesException.WRONG_LOGIN)
                    ? e.as(SalesException.Kind.WRONG_PASSWORD, e.reason(), List.of())
                    : e;
        }
    }

    /** Creates a chain; a repeat with the same id creates no second one. Managers only. */
    public JsonNode addChain(String id, String name) throws SalesException {
        return post("/api/chains", object().put("id", id).put("name", name));
    }

    /** Creates a store; a repeat with the same id creates no second one. Managers only. */
    public JsonNode addStore(String id, String name, String cnpj, String chain) throws SalesException {
        ObjectNode body =
                object().put("id", id).put("name", name).put("cnpj", cnpj).put("chain", chain);
        return post("/api/stores", body);
    }

    /** Returns a recorded sale from the coordinator. */
    public JsonNode sale(String id) throws SalesException {
        return get("/api/sales/" + encoded(id));
    }

    private static String encoded(String id) {
        return URLEncoder.encode(id, StandardCharsets.UTF_8);
    }

    /**
     * Looks up a resource. Returns empty if it does not exist, and an empty JSON object if it belongs to another user
     * or the servers are too old to have this route.
     */
    Optional<JsonNode> find(String path) throws SalesException {
        try {
            return Optional.of(get(path));
        } catch (SalesException e) {
            if (e.status() == 403 || e.reason().equals("no-such-route")) {
                return Optional.of(object());
            }
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Voids a sale; managers only. */
    public JsonNode voidSale(String id, String reason) throws SalesException {
        return post("/api/sales/" + encoded(id) + "/void", object().put("reason", reason));
    }

    /** Returns the latest imports; managers only. */
    public JsonNode imports() throws SalesException {
        return get("/api/imports");
    }

    /**
     * Voids or restores all sales of an import; managers only. The server changes some of them with each request: if
     * this fails halfway, calling it again changes the rest.
     *
     * @param restore true to restore the sales, false to void them
     * @param alike whether to restore sales even if they have since been imported again
     * @return the number of changed sales
     */
    public int changeImport(String id, String reason, boolean restore, boolean alike) throws SalesException {
        String path = "/api/imports/" + encoded(id) + (restore ? "/restore" : "/void");
        int changed = 0;
        JsonNode answer;
        do {
            ObjectNode body = object().put("reason", reason);
            answer = post(path, alike ? body.put("alike", true) : body);
            changed += answer.path("changed").asInt();
        } while (answer.path("more").asBoolean());
        return changed;
    }

    /** Returns the response of {@code GET /api/reports/...}. */
    public JsonNode report(ReportQuery query) throws SalesException {
        return get(query.path());
    }

    /** Creates an account for a seller; needs no session. */
    public JsonNode signUp(String cpf, String name, int birthYear, String password) throws SalesException {
        return http.send(Request.write("/api/users", user(cpf, name, birthYear, password, "seller"), null))
                .body();
    }

    private static ObjectNode user(String cpf, String name, int birthYear, String password, String role) {
        return object().put("cpf", cpf)
                .put("name", name)
                .put("birthYear", birthYear)
                .put("password", password)
                .put("role", role);
    }

    /** Creates an account; managers only. */
    public JsonNode addUser(String cpf, String name, int birthYear, String password, String role)
            throws SalesException {
        return post("/api/users", user(cpf, name, birthYear, password, role));
    }

    /** Sets the password of another user; also unlocks the account, or opens a closed one; managers only. */
    public JsonNode resetPassword(String cpf, String password) throws SalesException {
        return post("/api/users/" + cpf + "/password", object().put("password", password));
    }

    /** Closes an account: its logins end, its sales stay; managers only. */
    public JsonNode closeUser(String cpf) throws SalesException {
        return post("/api/users/" + cpf + "/close", object());
    }

    /**
     * Asks every known node once for its view of the cluster, without a session.
     *
     * @throws SalesException only if interrupted; a node that does not respond is part of the result
     */
    public List<NodeStatus> status() throws SalesException {
        discoverNodes();
        List<NodeStatus> views = new ArrayList<>();
        for (NodeAddress node : nodes.inOrder()) {
            try {
                views.add(new NodeStatus(node, clusterAt(node, STATUS_TIMEOUT), null));
            } catch (IOException e) {
                views.add(new NodeStatus(
                        node, null, SafeText.of(Objects.requireNonNullElse(e.getMessage(), "no connection"))));
            } catch (InterruptedException e) {
                throw SalesException.interrupted();
            }
        }
        return views;
    }

    /**
     * Opens the stream of cluster events. It includes sales if {@code withSales} is set and the session is a manager's.
     */
    public EventStream events(boolean withSales) {
        return new EventStream(
                nodes, withSales && session != null ? session.token() : null, http::maySendSecrets, trust);
    }

    /**
     * Asks one node once for its view of the cluster, without a session.
     *
     * @throws IOException if the node does not respond within {@code timeout}
     */
    public JsonNode clusterAt(NodeAddress node, Duration timeout) throws IOException, InterruptedException {
        return http.get(node, "/api/cluster", null, timeout);
    }

    /**
     * Reads one node's own copy of a resource, which may be outdated ({@code ?stale=true}). Sends one request and
     * follows no redirect.
     *
     * @param path the path and query
     * @return empty if the node has no such resource
     * @throws IOException if the node gives no other response within {@code timeout}
     */
    public Optional<JsonNode> copyAt(NodeAddress node, String path, Duration timeout)
            throws IOException, InterruptedException, SalesException {
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException(node + " is not a known node");
        }
        try {
            return Optional.of(http.get(node, path, token(), timeout));
        } catch (FileNotFoundException e) {
            return Optional.empty();
        }
    }

    private JsonNode get(String path) throws SalesException {
        return http.send(Request.read(path, token())).body();
    }

    private JsonNode post(String path, JsonNode body) throws SalesException {
        return http.send(Request.write(path, body, token())).body();
    }

    private String token() throws SalesException {
        Session current = session;
        if (current == null) {
            throw SalesException.notDone(SalesException.Kind.NO_SESSION);
        }
        return current.token();
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
