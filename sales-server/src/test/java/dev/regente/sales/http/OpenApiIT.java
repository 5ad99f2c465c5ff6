package dev.regente.sales.http;

import static dev.regente.sales.http.HttpFixture.ANA;
import static dev.regente.sales.http.HttpFixture.LUCAS;
import static dev.regente.sales.http.HttpFixture.sale;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sales.http.api.ImportRoutes;
import dev.regente.sales.http.api.ReportRoutes;
import dev.regente.sales.http.exchange.ClientExchange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the OpenAPI description with the running server, in both directions. */
class OpenApiIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** These routes stop and pause the server: they are described here, and tested elsewhere. */
    private static final String DEMO = "/api/demo/";

    @TempDir
    Path dir;

    private HttpFixture server;
    private JsonNode description;
    private String manager;
    private String seller;
    private final Set<String> calledRoutes = new TreeSet<>();

    @BeforeEach
    void start() throws IOException, InterruptedException {
        server = new HttpFixture(dir);
        description = JSON.readTree(server.client
                .send(
                        HttpRequest.newBuilder(server.uri("/api/openapi.json")).build(),
                        HttpResponse.BodyHandlers.ofString())
                .body());
        manager = server.logIn(LUCAS);
        seller = server.logIn(ANA);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Set<String> describedRoutes() {
        Set<String> all = new TreeSet<>();
        description
                .path("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .fieldNames()
                        .forEachRemaining(
                                method -> all.add(method.toUpperCase(java.util.Locale.ROOT) + " " + path.getKey())));
        return all;
    }

    @Test
    void longResponseIsCompressedIfClientAcceptsGzip() throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(server.uri("/api/openapi.json"))
                .header("Accept-Encoding", "gzip, br")
                .build();
        HttpResponse<byte[]> answer = server.client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        assertThat(answer.headers().firstValue("Content-Encoding")).contains("gzip");
        try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(answer.body()))) {
            assertThat(JSON.readTree(plain)).isEqualTo(description);
        }
    }

    @Test
    void describedRoutesAreTheRegisteredOnes() throws IOException {
        Pattern registration = Pattern.compile(
                "\\.add(?:NonBlocking|Upload)?(Get|Post|Delete)\\(\\s*\"((?:/api|/health|/metrics)[^\"]*)\"");
        Set<String> registered = new TreeSet<>();
        Path sources = Path.of("src/main/java/dev/regente/sales/http");
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                registration
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(found -> registered.add(
                                found.group(1).toUpperCase(java.util.Locale.ROOT) + " " + found.group(2)));
            }
        }
        // the reports stand in one table
        assertThat(registered.remove("GET /api/reports/")).isTrue();
        new ReportRoutes(null, null)
                .createRoutesByName()
                .keySet()
                .forEach(name -> registered.add("GET /api/reports/" + name));
        assertThat(registered).hasSizeGreaterThan(30);
        assertThat(describedRoutes()).isEqualTo(registered);
    }

    private String send(String method, String route, String path, String token, String body, int status) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.uri(path))
                .method(
                        method,
                        body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        calledRoutes.add(method + " " + route);
        try {
            HttpResponse<InputStream> response =
                    server.client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            String type =
                    response.headers().firstValue("Content-Type").orElse("").split(";")[0];
            String text;
            try (InputStream in = response.body()) {
                text = type.equals("text/event-stream")
                        ? new String(in.readNBytes(6), StandardCharsets.UTF_8)
                        : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
            assertThat(response.statusCode())
                    .as(method + " " + path + " " + text)
                    .isEqualTo(status);
            JsonNode said = resolve(description
                            .path("paths")
                            .path(route)
                            .path(method.toLowerCase(java.util.Locale.ROOT))
                            .path("responses")
                            .path(Integer.toString(status)))
                    .path("content")
                    .path(type);
            assertThat(said.isMissingNode())
                    .as("%s %s answers %s %s, which is not described", method, route, status, type)
                    .isFalse();
            if (type.endsWith("json")) {
                check(said.path("schema"), JSON.readTree(text), method + " " + path);
            }
            return text;
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Returns the part of the description to which this refers, or the given node if it is no reference. */
    private JsonNode resolve(JsonNode given) {
        if (!given.has("$ref")) {
            return given;
        }
        JsonNode named = description.at(given.path("$ref").asText().substring(1));
        assertThat(named.isMissingNode()).as(given.toString()).isFalse();
        return named;
    }

    /**
     * Checks a value against the part of JSON Schema that the description uses. A field that is not described fails.
     */
    private void check(JsonNode given, JsonNode value, String at) {
        JsonNode schema = resolve(given);
        Set<String> types = new TreeSet<>();
        if (schema.path("type").isArray()) {
            schema.path("type").forEach(type -> types.add(type.asText()));
        } else {
            types.add(schema.path("type").asText());
        }
        assertThat(types).as(at + " is " + value).contains(typeOf(value));
        if (value.isTextual() && schema.has("pattern")) {
            assertThat(value.asText()).as(at).matches(schema.path("pattern").asText());
        }
        if (schema.has("enum")) {
            Set<String> words = new TreeSet<>();
            schema.path("enum").forEach(word -> words.add(word.asText()));
            assertThat(words).as(at).contains(value.asText());
        }
        if (value.isArray()) {
            value.forEach(item -> check(schema.path("items"), item, at + "[]"));
        }
        if (value.isObject() && schema.has("properties")) {
            schema.path("required")
                    .forEach(field -> assertThat(value.has(field.asText()))
                            .as(at + " has " + field)
                            .isTrue());
            value.properties().forEach(field -> {
                assertThat(schema.path("properties").has(field.getKey()))
                        .as(at + " has " + field.getKey() + ", which is not described")
                        .isTrue();
                check(schema.path("properties").path(field.getKey()), field.getValue(), at + "." + field.getKey());
            });
        }
    }

    private static String typeOf(JsonNode value) {
        if (value.isTextual()) {
            return "string";
        } else if (value.isIntegralNumber()) {
            return "integer";
        } else if (value.isBoolean()) {
            return "boolean";
        } else if (value.isArray()) {
            return "array";
        }
        return value.isNull() ? "null" : "object";
    }

    private void read(String route, String path, int status) {
        send("GET", route, path, manager, null, status);
        // a supervisor may send HEAD requests
        HttpResponse<String> head = server.send("HEAD", path, manager, null).response();
        assertThat(head.statusCode()).as("HEAD " + path).isEqualTo(status);
        assertThat(head.body()).isEmpty();
        assertThat(head.headers().firstValue("Content-Type")).isPresent();
    }

    private void write(String route, String path, String token, String body, int status) {
        send("POST", route, path, token, body, status);
    }

    private void assertRejected(String route, String name, String value) {
        String path = route + "?" + name + "=" + value;
        String said = send("GET", route, path, manager, null, 400);
        assertThat(said).as(path).contains("bad-" + name).containsPattern("the parameter '?" + name);
    }

    /** An invalid position in a list must not return its first page, nor an empty one. */
    @Test
    void numericParametersHaveBoundsAndAreRejectedOutside() {
        Set<String> bounded = new TreeSet<>();
        description
                .path("paths")
                .properties()
                .forEach(path -> path.getValue().path("get").path("parameters").forEach(given -> {
                    JsonNode parameter = resolve(given);
                    JsonNode schema = parameter.path("schema");
                    String name = parameter.path("name").asText();
                    String at = path.getKey() + " " + name;
                    if (!parameter.path("in").asText().equals("query")) {
                        return;
                    }
                    if (schema.path("type").asText().equals("integer")) {
                        assertThat(schema.has("minimum")).as(at).isTrue();
                        assertRejected(
                                path.getKey(),
                                name,
                                Long.toString(schema.path("minimum").asLong() - 1));
                        bounded.add(at);
                    }
                    if (schema.has("maximum")) {
                        assertRejected(
                                path.getKey(),
                                name,
                                Long.toString(schema.path("maximum").asLong() + 1));
                    }
                    if (schema.has("pattern")) {
                        assertRejected(path.getKey(), name, "-1");
                        bounded.add(at);
                    }
                }));
        assertThat(bounded)
                .containsExactly(
                        "/api/audit before",
                        "/api/audit limit",
                        "/api/events after",
                        "/api/sales after",
                        "/api/sales limit");
    }

    /** Code generators name the methods of a client by operation id, and use the first server. */
    @Test
    void operationIdsAreUniqueAndServerIsNamed() {
        assertThat(description.path("paths").findValuesAsText("operationId"))
                .doesNotHaveDuplicates()
                .hasSameSizeAs(describedRoutes());
        assertThat(description.at("/servers/0/url").asText()).isNotEmpty();
    }

    @Test
    void tooLargeRequestIsRejectedAsDescribedOnEveryRoute() {
        String large = " ".repeat((int) ClientExchange.MAX_BODY_BYTES + 1);
        for (String route : describedRoutes()) {
            if (route.startsWith("POST") && !route.contains(DEMO)) {
                String path = route.substring("POST ".length());
                String body =
                        path.equals("/api/import-preview") ? " ".repeat((int) ImportRoutes.MAX_FILE_BYTES + 1) : large;
                write(path, path.replace("{id}", "a").replace("{cpf}", ANA), manager, body, 413);
            }
        }
        assertThat(calledRoutes).hasSizeGreaterThan(8);
    }

    @Test
    void everyRouteRespondsAsDescribed() {
        write("/api/session", "/api/session", null, HttpFixture.login(ANA, "demo"), 200);
        write("/api/session", "/api/session", null, HttpFixture.login(ANA, "wrong"), 401);
        read("/api/session", "/api/session", 200);
        send("GET", "/api/session", "/api/session", null, null, 401);
        write(
                "/api/session/password",
                "/api/session/password",
                seller,
                "{\"current\":\"demo\",\"password\":\"abcd\"}",
                200);
        write(
                "/api/users",
                "/api/users",
                null,
                "{\"cpf\":\"11122233344\",\"name\":\"Rosa\",\"birthYear\":1980,\"password\":\"rosa\",\"role\":\"seller\"}",
                201);
        read("/api/users", "/api/users", 200);
        write("/api/users/{cpf}/password", "/api/users/" + ANA + "/password", manager, "{\"password\":\"demo\"}", 200);
        write("/api/users/{cpf}/close", "/api/users/" + HttpFixture.JOAO + "/close", manager, null, 200);
        read("/api/users", "/api/users", 200);
        seller = server.logIn(ANA);
        read("/api/chains", "/api/chains", 200);
        write("/api/chains", "/api/chains", manager, "{\"id\":\"c\",\"name\":\"C\"}", 201);
        write("/api/chains", "/api/chains", manager, "{\"id\":\"c\",\"name\":\"C\"}", 200);
        read("/api/stores", "/api/stores", 200);
        String store = "{\"id\":\"s\",\"name\":\"S\",\"cnpj\":\"11111111000101\",\"chain\":\"c\"}";
        write("/api/stores", "/api/stores", manager, store, 201);
        write("/api/stores", "/api/stores", seller, store, 403);
        String tagged = sale("a", "martins-1", "1,00").replace("}", ",\"product\":\"p\",\"note\":\"n\"}");
        write("/api/sales", "/api/sales", seller, tagged, 201);
        write("/api/sales", "/api/sales", seller, tagged, 200);
        write("/api/sales", "/api/sales", seller, sale("a", "martins-1", "2,00"), 409);
        write("/api/sales", "/api/sales", seller, sale("b", "nowhere", "2,00"), 404);
        write("/api/sales", "/api/sales", seller, "{", 400);
        read("/api/sales", "/api/sales?limit=2", 200);
        read("/api/sales", "/api/sales?limit=0", 400);
        read("/api/sales.csv", "/api/sales.csv", 200);
        read("/api/sales/{id}", "/api/sales/a", 200);
        read("/api/sales/{id}", "/api/sales/none", 404);
        write("/api/sales/{id}/void", "/api/sales/a/void", manager, "{\"reason\":\"x\"}", 200);
        read("/api/sales/{id}", "/api/sales/a", 200);
        String batch = "{\"id\":\"b\",\"sales\":[" + sale("b-1", "martins-1", "1") + "]}";
        write("/api/batches", "/api/batches", seller, batch, 201);
        write(
                "/api/batches",
                "/api/batches",
                seller,
                batch.replace("martins-1", "nowhere").replace("\"b\"", "\"c\""),
                409);
        read("/api/batches/{id}", "/api/batches/b", 200);
        String imported = batch.replace("{\"id\":\"b\",", "{\"id\":\"d\",\"import\":\"i\",")
                .replace("b-1", "d-1");
        write("/api/batches", "/api/batches", seller, imported, 201);
        read("/api/imports", "/api/imports", 200);
        String preview = "/api/import-preview";
        write(preview, preview + "?store=martins-1", seller, "valor;tipo\n7,00;venda\n2,00;devolução\n1;2;3", 200);
        write(preview, preview + "?store=martins-1", seller, "valor;tipo\n7,00;venda\n2,00;brinde", 200);
        write(preview, preview + "?store=martins-1", seller, "valor;canal\n7,00;feira\n2,00;site", 200);
        write(preview, preview, seller, "nothing", 200);
        write(preview, preview + "?order=x", seller, "nothing", 400);
        write("/api/imports/{id}/void", "/api/imports/i/void", manager, "{\"reason\":\"x\"}", 200);
        read("/api/imports/{id}", "/api/imports/i", 200);
        read("/api/imports/{id}", "/api/imports/none", 404);
        write("/api/imports/{id}/restore", "/api/imports/i/restore", manager, "{\"reason\":\"x\"}", 200);
        String paid = sale("p", "martins-1", "1,00").replace("}", ",\"payment\":\"pix\",\"customer\":\"Bia\"}");
        write("/api/sales", "/api/sales", seller, paid, 201);
        read("/api/reports/payments", "/api/reports/payments", 200);
        read("/api/reports/customers", "/api/reports/customers", 200);
        read("/api/audit", "/api/audit?limit=2", 200);
        read("/api/reports/seller", "/api/reports/seller?cpf=" + ANA, 200);
        read("/api/reports/store", "/api/reports/store?store=martins-1", 200);
        read("/api/reports/chain", "/api/reports/chain?chain=c&from=2023-01-01", 200);
        read("/api/reports/chain", "/api/reports/chain?chain=none", 404);
        read("/api/reports/network", "/api/reports/network?from=2023-01-20&to=2023-02-10", 200);
        read("/api/reports/network", "/api/reports/network?from=2023-02-10&to=2023-01-20", 400);
        for (String of : new String[] {"seller", "store", "chain"}) {
            read("/api/reports/best-" + of, "/api/reports/best-" + of, 200);
        }
        read("/api/reports/by-day", "/api/reports/by-day", 200);
        read("/api/reports/by-month", "/api/reports/by-month", 200);
        read("/api/reports/by-day", "/api/reports/by-day?store=none", 404);
        read("/api/reports/by-month", "/api/reports/by-month?chain=none", 404);
        read("/api/cluster", "/api/cluster", 200);
        read("/api/demo", "/api/demo", 200);
        read("/api/events", "/api/events", 200);
        read("/api/openapi.json", "/api/openapi.json", 200);
        read("/health/live", "/health/live", 200);
        read("/health/ready", "/health/ready", 503);
        server.http.markStarted();
        read("/health/ready", "/health/ready", 200);
        read("/metrics", "/metrics", 200);
        send("DELETE", "/api/session", "/api/session", seller, null, 200);

        Set<String> routesNotCalled = describedRoutes();
        routesNotCalled.removeAll(calledRoutes);
        routesNotCalled.removeIf(route -> route.contains(DEMO));
        assertThat(routesNotCalled).isEmpty();
    }
}
