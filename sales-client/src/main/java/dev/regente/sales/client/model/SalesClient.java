package dev.regente.sales.client.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.file.SaleBatch;
import dev.regente.sales.file.model.CatalogEntry;
import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.file.text.TextSanitizer;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * A client of the sales service for one user. Requests are served by the coordinator, which is the cluster's leader.
 * Every method blocks until its request gets a definite answer or the deadline passes. Requests are retried across
 * failovers with the same session and ids, so a sale is recorded at most once.
 *
 * <p>Users are identified by their CPF (Brazilian taxpayer number). This class is thread-safe after the login.
 */
public final class SalesClient {
    private static final Duration STATUS_TIMEOUT = Duration.ofMillis(1500);
    private static final Duration LONG_STATUS_TIMEOUT = Duration.ofSeconds(5);

    private final TrustedNodes nodes;
    private final TrustedAuthorities trust;
    private final ClusterHttpClient http;
    private volatile Session session;

    /** Creates a client that uses the JVM's default trust store. */
    public SalesClient(TrustedNodes nodes, RetryPolicy retries, Locale language, boolean plainHttpAllowed) {
        this(nodes, retries, language, plainHttpAllowed, TrustedAuthorities.ofDefaultTrustStore());
    }

    /**
     * Creates a client without a session.
     *
     * @param language the language of the server's messages
     * @param plainHttpAllowed whether passwords and sessions may be sent unencrypted to other machines
     * @param trust the accepted certificate authorities
     */
    public SalesClient(
            TrustedNodes nodes,
            RetryPolicy retries,
            Locale language,
            boolean plainHttpAllowed,
            TrustedAuthorities trust) {
        this.nodes = nodes;
        this.trust = trust;
        this.http = new ClusterHttpClient(nodes, retries, language, plainHttpAllowed, trust);
    }

    /**
     * Sets the listener that is informed, on the calling thread, when a request has to search for another coordinator.
     */
    public void setFailoverListener(FailoverListener listener) {
        http.setListener(listener);
    }

    /** Continues with a session that was opened earlier. Passing null clears the session. */
    public void resumeSession(Session earlier) {
        session = earlier;
    }

    /** Returns the current session, or null. */
    public Session session() {
        return session;
    }

    /** Returns the known nodes. */
    public List<NodeAddress> nodes() {
        return nodes.listInPreferredOrder();
    }

    /**
     * Opens a session and discovers the other nodes of the cluster.
     *
     * @param password the user's password, which this client does not store
     */
    public Session login(String cpf, String password) throws SalesException {
        ObjectNode body = newJsonObject().put("cpf", cpf).put("password", password);
        // The login is sent as a request that changes no data, because repeating it is harmless: if a lost response
        // leads to a second session, the unused session expires.
        JsonNode answer = http.send(
                        new ApiRequest("POST", "/api/session", body, null, false, false).withIdempotencyKey())
                .body();
        String token = answer.path("token").asText("");
        String role = answer.path("role").asText("");
        if (token.isEmpty() || role.isEmpty()) {
            throw SalesException.notDone(
                    SalesException.Kind.BAD_REPLY, nodes.firstToTry().toString(), "token, role");
        }
        session = new Session(token, TextSanitizer.sanitize(answer.path("name").asText("")), role);
        discoverNodes();
        return session;
    }

    /** Ends the session on the server. This client forgets the session even if the request fails. */
    public void logOut() throws SalesException {
        String token = requireToken();
        session = null;
        http.send(new ApiRequest("DELETE", "/api/session", null, token, false, false));
    }

    /** Fetches the cluster's member list and adds its nodes to the known nodes. Does nothing if no node responds. */
    public void discoverNodes() throws SalesException {
        try {
            http.discoverNodes();
        } catch (InterruptedException e) {
            throw SalesException.interrupted();
        }
    }

    /** Fetches all stores from the server. */
    public List<CatalogEntry> fetchStores() throws SalesException {
        return fetchCatalogEntries("/api/stores", "stores");
    }

    /** Fetches all retail chains from the server. */
    public List<CatalogEntry> fetchChains() throws SalesException {
        return fetchCatalogEntries("/api/chains", "chains");
    }

    /** Fetches all sellers. Their ids are their CPFs. Managers only. */
    public List<CatalogEntry> fetchSellers() throws SalesException {
        return fetchCatalogEntries("/api/users?role=seller", "users");
    }

    private List<CatalogEntry> fetchCatalogEntries(String path, String field) throws SalesException {
        JsonNode answer = get(path);
        JsonNode list = answer.isArray() ? answer : answer.path(field);
        List<CatalogEntry> found = new ArrayList<>();
        for (JsonNode item : list) {
            String id = field.equals("users")
                    ? item.path("cpf").asText()
                    : item.path("id").asText();
            found.add(new CatalogEntry(
                    id, TextSanitizer.sanitize(item.path("name").asText(id))));
        }
        return found;
    }

    /** Records a sale. If the outcome is unknown, it is safe to call this again with the same sale. */
    public Receipt recordSale(Sale sale) throws SalesException {
        SaleDetails details = sale.details();
        ObjectNode body = newJsonObject()
                .put("id", sale.id().toString())
                .put("store", sale.store())
                .put("amount", sale.amount())
                .put("date", sale.date())
                .put("returned", details.returned() ? true : null)
                .put("original", details.original())
                .put("payment", details.payment())
                .put("customer", details.customer())
                .removeNulls();
        ClusterHttpClient.Reply reply = http.send(ApiRequest.forRecordingSales("/api/sales", body, requireToken()));
        return new Receipt(reply.status() == 200, reply.body());
    }

    /**
     * Records a batch of sales, all or none. Repeating a batch with the same id records nothing twice. If the server
     * rejects the batch, the exception lists the error of each rejected sale. The receipt says {@code repeated} only if
     * the batch was recorded before this call, and not if one of this call's own retries found it recorded.
     *
     * @param importId the id of the import that the sales belong to, or null; an import can later be voided as a whole
     * @param file the file name to show to users, or null
     */
    public Receipt recordBatch(SaleBatch batch, UUID importId, String file) throws SalesException {
        ObjectNode body = newJsonObject().put("id", batch.id().toString());
        if (importId != null) {
            body.put("import", importId.toString()).put("file", file);
        }
        body.putPOJO("sales", batch.toRequestFields());
        ClusterHttpClient.Reply reply = http.send(ApiRequest.forRecordingSales("/api/batches", body, requireToken()));
        // If the response to an earlier attempt was lost, that attempt most likely recorded the batch, so it does not
        // count as repeated.
        return new Receipt(reply.status() == 200 && !reply.lostBefore(), reply.body());
    }

    /**
     * Returns a page of sales, newest first. Its field {@code next} is the cursor for the next page, or null on the
     * last page.
     */
    public JsonNode fetchSales(SalesQuery query) throws SalesException {
        return get(query.toRequestPath());
    }

    /** Returns the latest entries of the audit trail; managers only. */
    public JsonNode fetchAuditTrail(int limit) throws SalesException {
        return get("/api/audit?limit=" + limit);
    }

    /** Returns the shop's currency, as the last response has named it. Sends no request. */
    public Currency currency() {
        return http.currency();
    }

    /** Asks the servers for the shop's currency. */
    public Currency fetchCurrency() throws SalesException {
        get("/api/session");
        return currency();
    }

    /** Returns the time zone in which the servers date sales. */
    public ZoneId fetchZone() throws SalesException {
        String zone = get("/api/session").path("zone").asText();
        try {
            return ZoneId.of(zone);
        } catch (DateTimeException e) {
            throw SalesException.notDone(SalesException.Kind.UNKNOWN_ZONE, TextSanitizer.sanitize(zone));
        }
    }

    /** Changes the password of the logged-in user. */
    public JsonNode changePassword(String current, String next) throws SalesException {
        try {
            return post(
                    "/api/session/password",
                    newJsonObject().put("current", current).put("password", next));
        } catch (SalesException e) {
            // The server's message blames the CPF or the password, but here only the password can be wrong.
            throw e.reason().equals(SalesException.WRONG_LOGIN)
                    ? e.withKind(SalesException.Kind.WRONG_PASSWORD, e.reason(), List.of())
                    : e;
        }
    }

    /** Creates a chain of stores. A retry with the same id does not create a second chain. Managers only. */
    public JsonNode addChain(String id, String name) throws SalesException {
        return post("/api/chains", newJsonObject().put("id", id).put("name", name));
    }

    /** Creates a store. A retry with the same id does not create a second store. Managers only. */
    public JsonNode addStore(String id, String name, String cnpj, String chain) throws SalesException {
        ObjectNode body = newJsonObject()
                .put("id", id)
                .put("name", name)
                .put("cnpj", cnpj)
                .put("chain", chain);
        return post("/api/stores", body);
    }

    /** Returns a recorded sale from the coordinator. */
    public JsonNode fetchSale(String id) throws SalesException {
        return get("/api/sales/" + urlEncode(id));
    }

    private static String urlEncode(String id) {
        return URLEncoder.encode(id, StandardCharsets.UTF_8);
    }

    /**
     * Fetches the resource at {@code path}, or returns an empty {@code Optional} if it does not exist. If the resource
     * belongs to another user, the result is a JSON object without fields.
     */
    Optional<JsonNode> findResource(String path) throws SalesException {
        try {
            return Optional.of(get(path));
        } catch (SalesException e) {
            if (e.status() == 403) {
                return Optional.of(newJsonObject());
            }
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Voids a sale; managers only. */
    public JsonNode voidSale(String id, String reason) throws SalesException {
        return post("/api/sales/" + urlEncode(id) + "/void", newJsonObject().put("reason", reason));
    }

    /** Returns the latest imports; managers only. */
    public JsonNode fetchImports() throws SalesException {
        return get("/api/imports");
    }

    /**
     * Voids or restores all sales of an import; managers only. The server changes a limited number of sales per
     * request. If this method fails halfway, calling it again changes the remaining sales.
     *
     * @param restore true to restore the sales, false to void them
     * @param alike whether to restore sales even if they have since been imported again
     * @return the number of changed sales
     */
    public int voidOrRestoreImport(String id, String reason, boolean restore, boolean alike) throws SalesException {
        String path = "/api/imports/" + urlEncode(id) + (restore ? "/restore" : "/void");
        int changed = 0;
        JsonNode answer;
        do {
            ObjectNode body = newJsonObject().put("reason", reason);
            ApiRequest step = ApiRequest.forWrite(path, alike ? body.put("alike", true) : body, requireToken());
            answer = http.send(step.withIdempotencyKey()).body();
            changed += answer.path("changed").asInt();
        } while (answer.path("more").asBoolean());
        return changed;
    }

    /** Fetches a report and returns the response of {@code GET /api/reports/...}. */
    public JsonNode fetchReport(ReportQuery query) throws SalesException {
        return get(query.toRequestPath());
    }

    /** Creates an account for a seller; needs no session. */
    public JsonNode signUp(String cpf, String name, int birthYear, String password) throws SalesException {
        return http.send(ApiRequest.forWrite(
                        "/api/users", buildUserBody(cpf, name, birthYear, password, "seller"), null))
                .body();
    }

    private static ObjectNode buildUserBody(String cpf, String name, int birthYear, String password, String role) {
        return newJsonObject()
                .put("cpf", cpf)
                .put("name", name)
                .put("birthYear", birthYear)
                .put("password", password)
                .put("role", role);
    }

    /** Creates an account; managers only. */
    public JsonNode addUser(String cpf, String name, int birthYear, String password, String role)
            throws SalesException {
        return post("/api/users", buildUserBody(cpf, name, birthYear, password, role));
    }

    /**
     * Sets the password of another user. This also unlocks a locked account and reopens a closed one. Managers only.
     */
    public JsonNode resetPassword(String cpf, String password) throws SalesException {
        return post("/api/users/" + cpf + "/password", newJsonObject().put("password", password));
    }

    /** Closes an account. Its sessions end, but its sales are kept. Managers only. */
    public JsonNode closeUser(String cpf) throws SalesException {
        return post("/api/users/" + cpf + "/close", newJsonObject());
    }

    /**
     * Asks every known node for its view of the cluster, without a session. If none responds, or one with HTTPS does
     * not, all are asked again with a longer timeout: on a slow link, the TLS handshake alone can exceed the normal one.
     *
     * @throws SalesException only if interrupted; a node that does not respond is part of the result
     */
    public List<NodeStatus> fetchStatus() throws SalesException {
        discoverNodes();
        List<NodeStatus> views = fetchStatusOfAllMembers(STATUS_TIMEOUT);
        boolean handshakeMayBeSlow = views.stream()
                .anyMatch(
                        view -> !view.hasResponded() && view.address().scheme().equals("https"));
        if (!handshakeMayBeSlow && views.stream().anyMatch(NodeStatus::hasResponded)) {
            return views;
        }
        http.raiseConnectTimeout(LONG_STATUS_TIMEOUT);
        return fetchStatusOfAllMembers(LONG_STATUS_TIMEOUT);
    }

    /**
     * Also asks the members that the responses name, because the discovery may have timed out. A node that knows no
     * coordinator may have been removed, so its list counts only if no node knows one.
     */
    private List<NodeStatus> fetchStatusOfAllMembers(Duration timeout) throws SalesException {
        List<NodeStatus> views = fetchStatus(timeout);
        List<NodeStatus> responses =
                views.stream().filter(NodeStatus::hasResponded).toList();
        List<NodeStatus> withCoordinator = responses.stream()
                .filter(view -> view.cluster().path("leader").isNumber())
                .toList();
        (withCoordinator.isEmpty() ? responses : withCoordinator)
                .forEach(view -> http.addMembers(view.cluster(), view.address()));
        return views.size() == nodes().size() ? views : fetchStatus(timeout);
    }

    /** Asks all nodes at once, so that those that are switched off cost only one timeout. */
    private List<NodeStatus> fetchStatus(Duration timeout) throws SalesException {
        List<Callable<NodeStatus>> requests = nodes.listInPreferredOrder().stream()
                .<Callable<NodeStatus>>map(node -> () -> fetchStatusOf(node, timeout))
                .toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAll(requests).stream().map(Future::resultNow).toList();
        } catch (InterruptedException e) {
            throw SalesException.interrupted();
        }
    }

    private NodeStatus fetchStatusOf(NodeAddress node, Duration timeout) throws InterruptedException {
        try {
            return new NodeStatus(node, fetchClusterViewFrom(node, timeout), null);
        } catch (IOException e) {
            return new NodeStatus(
                    node, null, TextSanitizer.sanitize(Objects.requireNonNullElse(e.getMessage(), "no connection")));
        }
    }

    /**
     * Opens the stream of cluster events. The stream includes sales if {@code withSales} is set and the user is a
     * manager.
     */
    public EventStream openEventStream(boolean withSales) {
        return new EventStream(
                nodes, withSales && session != null ? session.token() : null, http::maySendSecrets, trust);
    }

    /**
     * Asks one node once for its view of the cluster, without a session.
     *
     * @throws IOException if the node does not respond within {@code timeout}
     */
    public JsonNode fetchClusterViewFrom(NodeAddress node, Duration timeout) throws IOException, InterruptedException {
        return http.getFromNode(node, "/api/cluster", null, timeout);
    }

    /**
     * Reads one node's own copy of a resource, which may be outdated ({@code ?stale=true}). Sends one request and
     * follows no redirect.
     *
     * @param path the path and query
     * @return empty if the node has no such resource
     * @throws IOException if the node responds with another error, or not within {@code timeout}
     */
    public Optional<JsonNode> fetchLocalCopyFrom(NodeAddress node, String path, Duration timeout)
            throws IOException, InterruptedException, SalesException {
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException(node + " is not a known node of this client's cluster");
        }
        try {
            return Optional.of(http.getFromNode(node, path, requireToken(), timeout));
        } catch (FileNotFoundException e) {
            return Optional.empty();
        }
    }

    private JsonNode get(String path) throws SalesException {
        return http.send(ApiRequest.forRead(path, requireToken())).body();
    }

    private JsonNode post(String path, JsonNode body) throws SalesException {
        return http.send(ApiRequest.forWrite(path, body, requireToken())).body();
    }

    private String requireToken() throws SalesException {
        Session current = session;
        if (current == null) {
            throw SalesException.notDone(SalesException.Kind.NO_SESSION);
        }
        return current.token();
    }

    private static ObjectNode newJsonObject() {
        return JsonNodeFactory.instance.objectNode();
    }
}
