package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Builds the table of who may call each route, by calling it anonymously, as a seller and as a manager. The server
 * needs the sample data and the demo controls.
 */
public final class Access {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ANA = "45678901234";
    private static final String JOAO = "12345678901";
    private static final String LUCAS = "56789012345";
    private static final String REASON = "{\"reason\": \"x\"}";
    private static final String NO_BODY = "";

    private static final String START = "| route | nobody | seller | manager |";
    private static final Set<Integer> REFUSED = Set.of(401, 403);

    /** The demonstration's routes are called for a node that does not exist: they would stop this one. */
    private static final List<Example> EXAMPLES = List.of(
            new Example("GET /", "/"),
            new Example("GET /sell", "/sell"),
            new Example("GET /cluster", "/cluster"),
            new Example("GET /api/openapi.json", "/api/openapi.json"),
            new Example("GET /api/cluster", "/api/cluster"),
            new Example("GET /api/events", "/api/events"),
            new Example("GET /health/live", "/health/live"),
            new Example("GET /health/ready", "/health/ready"),
            new Example("GET /metrics", "/metrics"),
            new Example("GET /api/demo", "/api/demo"),
            new Example("POST /api/demo/kill", "/api/demo/kill?node=99"),
            new Example("POST /api/demo/pause", "/api/demo/pause?node=99", "{\"seconds\": 1}"),
            new Example("POST /api/demo/restart", "/api/demo/restart?node=99"),
            new Example("POST /api/session", "/api/session", "{\"cpf\": \"" + JOAO + "\", \"password\": \"demo\"}"),
            new Example("GET /api/session", "/api/session"),
            new Example("POST /api/users", "/api/users", account("seller"))
                    .butNot("only sellers'", "/api/users", account("manager")),
            new Example("GET /api/users", "/api/users"),
            new Example(
                    "POST /api/users/{cpf}/password", "/api/users/00000000000/password", "{\"password\": \"demo\"}"),
            new Example("POST /api/users/{cpf}/close", "/api/users/00000000000/close"),
            new Example("GET /api/stores", "/api/stores"),
            new Example("GET /api/chains", "/api/chains"),
            new Example("POST /api/chains", "/api/chains", "{\"id\": \"access\", \"name\": \"Access\"}"),
            new Example(
                    "POST /api/stores",
                    "/api/stores",
                    "{\"id\": \"access\", \"name\": \"A\", \"cnpj\": \"11111111000909\", \"chain\": \"atakadao\"}"),
            new Example(
                    "POST /api/sales", "/api/sales", "{\"id\": \"NEW\", \"store\": \"martins-1\", \"amount\": \"1\"}"),
            new Example("GET /api/sales/{id}", "/api/sales/demo-4").butNot("own", "/api/sales/demo-1", NO_BODY),
            new Example("POST /api/sales/{id}/void", "/api/sales/none/void", REASON),
            new Example("GET /api/sales", "/api/sales").butNot("own", "/api/sales?seller=" + JOAO, NO_BODY),
            new Example("GET /api/sales.csv", "/api/sales.csv").butNot("own", "/api/sales.csv?seller=" + JOAO, NO_BODY),
            new Example("POST /api/batches", "/api/batches", batch(ANA, "access-ana"))
                    .butNot("own", "/api/batches", batch(JOAO, "access-all")),
            new Example("GET /api/batches/{id}", "/api/batches/none"),
            new Example("POST /api/import-preview", "/api/import-preview?store=martins-1", "valor\n1,00"),
            new Example("GET /api/imports", "/api/imports"),
            new Example("GET /api/imports/{id}", "/api/imports/access-ana")
                    .butNot("own", "/api/imports/access-all", NO_BODY),
            new Example("POST /api/imports/{id}/void", "/api/imports/none/void", REASON),
            new Example("POST /api/imports/{id}/restore", "/api/imports/none/restore", REASON),
            new Example("GET /api/audit", "/api/audit"),
            new Example("GET /api/reports/seller", "/api/reports/seller?cpf=" + ANA),
            new Example("GET /api/reports/store", "/api/reports/store?store=martins-1"),
            new Example("GET /api/reports/chain", "/api/reports/chain?chain=atakadao"),
            new Example("GET /api/reports/network", "/api/reports/network"),
            new Example("GET /api/reports/payments", "/api/reports/payments"),
            new Example("GET /api/reports/customers", "/api/reports/customers"),
            new Example("GET /api/reports/by-day", "/api/reports/by-day"),
            new Example("GET /api/reports/by-month", "/api/reports/by-month"),
            new Example("GET /api/reports/best-seller", "/api/reports/best-seller"),
            new Example("GET /api/reports/best-store", "/api/reports/best-store"),
            new Example("GET /api/reports/best-chain", "/api/reports/best-chain"),
            // the last two end sessions of the user
            new Example(
                    "POST /api/session/password",
                    "/api/session/password",
                    "{\"current\": \"demo\", \"password\": \"demo\"}"),
            new Example("DELETE /api/session", "/api/session"));

    /**
     * A request that the route accepts from everybody who may call it.
     *
     * @param part what the route allows to those who may not send the other request
     * @param otherPath of the other request; null if there is none
     */
    private record Example(String route, String path, String body, String part, String otherPath, String otherBody) {
        Example(String route, String path) {
            this(route, path, NO_BODY);
        }

        Example(String route, String path, String body) {
            this(route, path, body, null, null, null);
        }

        Example butNot(String what, String other, String with) {
            return new Example(route, path, body, what, other, with);
        }

        String method() {
            return route.substring(0, route.indexOf(' '));
        }
    }

    private final HttpClient client;
    private final URI node;
    private final String parameter;

    /**
     * Calls the routes of this node.
     *
     * @param parameter added to each request, such as {@code forward=true}; empty for none
     */
    public Access(HttpClient client, URI node, String parameter) {
        this.client = client;
        this.node = node;
        this.parameter = parameter;
    }

    private static String account(String role) {
        return "{\"cpf\": \"NUMBER\", \"name\": \"Eva\", \"birthYear\": 1980, \"password\": \"demo\", \"role\": \""
                + role + "\"}";
    }

    private static String batch(String seller, String source) {
        return "{\"id\": \"NEW\", \"import\": \"" + source + "\", \"sales\": [{\"id\": \"NEW\", \"seller\": \"" + seller
                + "\", \"store\": \"martins-1\", \"amount\": \"1\"}]}";
    }

    /** The routes that the server describes, and so all that it has; and the pages. */
    public static Set<String> routes() throws IOException {
        Set<String> routes = new TreeSet<>(Set.of("GET /", "GET /sell", "GET /cluster"));
        try (InputStream in = SalesHttp.class.getResourceAsStream("openapi.json")) {
            JSON.readTree(in)
                    .path("paths")
                    .properties()
                    .forEach(path -> path.getValue()
                            .fieldNames()
                            .forEachRemaining(
                                    method -> routes.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey())));
        }
        return routes;
    }

    /** Calls every route in every role: {@code yes}, {@code no} or what a part of the callers may, by route. */
    public Map<String, List<String>> find(boolean reading) throws IOException, InterruptedException {
        // as the manager, so that there is an import of another user
        String lucas = logIn(LUCAS);
        send("POST", "/api/batches", lucas, batch(JOAO, "access-all"));
        String[] tokens = {null, logIn(ANA), lucas};
        send("POST", "/api/batches", tokens[1], batch(ANA, "access-ana"));
        Map<String, List<String>> found = new LinkedHashMap<>();
        for (Example example : EXAMPLES) {
            if (reading && !example.method().equals("GET")) {
                continue;
            }
            List<String> answers = new ArrayList<>();
            for (String token : tokens) {
                boolean allowed = isAllowed(example.method(), example.path(), token, example.body());
                boolean all = allowed
                        && (example.otherPath() == null
                                || isAllowed(example.method(), example.otherPath(), token, example.otherBody()));
                answers.add(all ? "yes" : allowed ? example.part() : "no");
            }
            found.put(example.route(), answers);
        }
        return found;
    }

    private String logIn(String cpf) throws IOException, InterruptedException {
        String login = "{\"cpf\": \"" + cpf + "\", \"password\": \"demo\"}";
        while (true) {
            Response answer = send("POST", "/api/session", null, login);
            if (answer.status() == 200) {
                String token = JSON.readTree(answer.text()).get("token").asText();
                // a node that answers from its own copy learns of a session a moment later
                while (send("GET", "/api/session", token, NO_BODY).status() != 200) {
                    Thread.sleep(20);
                }
                return token;
            }
            // the sample data may still be missing
            assertThat(answer.status()).as(answer.text()).isEqualTo(401);
            Thread.sleep(50);
        }
    }

    private boolean isAllowed(String method, String path, String token, String body)
            throws IOException, InterruptedException {
        Response answer = send(method, path, token, body);
        int status = answer.status();
        // a batch lists the reason for each of its sales
        boolean refused =
                REFUSED.contains(status) || (status == 409 && answer.text().contains("\"not-a-manager\""));
        boolean found = Set.of(404, 409).contains(status) && !answer.text().contains("no-such-route");
        assertThat(refused || status < 300 || found)
                .as("%s %s answers %s: is the example right?", method, path, answer)
                .isTrue();
        assertThat(refused && token == null ? status : 401)
                .as("%s %s without a session", method, path)
                .isEqualTo(401);
        return !refused;
    }

    private record Response(int status, String text) {}

    /** Sends a request, again while there is no coordinator. */
    private Response send(String method, String path, String token, String body)
            throws IOException, InterruptedException {
        String all = parameter.isEmpty() || !path.startsWith("/api/")
                ? path
                : path + (path.contains("?") ? "&" : "?") + parameter;
        String text = body.replace("NEW", UUID.randomUUID().toString())
                .replace("NUMBER", String.format("%011d", System.nanoTime() % 100_000_000_000L));
        HttpRequest.Builder request = HttpRequest.newBuilder(node.resolve(all))
                .method(
                        method,
                        text.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(text));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        while (true) {
            HttpResponse<InputStream> response =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream in = response.body()) {
                boolean endless =
                        response.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream");
                if (response.statusCode() != 503) {
                    return new Response(
                            response.statusCode(),
                            endless ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
            Thread.sleep(50);
        }
    }

    // ---- the table in the documents

    static Path page() {
        return Path.of(System.getProperty("regente.home", "..")).resolve("docs").resolve("reference/routes.md");
    }

    static String table(Map<String, List<String>> access) {
        StringBuilder text = new StringBuilder(START + "\n|---|---|---|---|\n");
        access.forEach((route, answers) -> text.append("| `")
                .append(route)
                .append("` | ")
                .append(String.join(" | ", answers))
                .append(" |\n"));
        return text.toString();
    }

    /** The table of the page. */
    static String documentedTable() throws IOException {
        String text = Files.readString(page());
        int start = text.indexOf(START);
        assertThat(start).as("the table of %s", page()).isNotNegative();
        int end = text.indexOf("\n\n", start);
        return text.substring(start, end < 0 ? text.length() : end + 1);
    }

    /** Who may call each route, as the page says. */
    public static Map<String, List<String>> documented() throws IOException {
        Map<String, List<String>> access = new LinkedHashMap<>();
        documentedTable().lines().skip(2).forEach(line -> {
            String[] cells = line.split(" *\\| *");
            access.put(cells[1].replace("`", ""), List.of(cells[2], cells[3], cells[4]));
        });
        return access;
    }
}
