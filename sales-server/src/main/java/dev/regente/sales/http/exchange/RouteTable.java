package dev.regente.sales.http.exchange;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.jetty.http.pathmap.MatchedResource;
import org.eclipse.jetty.http.pathmap.PathMappings;
import org.eclipse.jetty.http.pathmap.ServletPathSpec;
import org.eclipse.jetty.http.pathmap.UriTemplatePathSpec;
import org.eclipse.jetty.util.URIUtil;

/** The routing table, which maps a method and path to a route. Routes for {@code GET} also answer {@code HEAD}. */
public final class RouteTable {
    /** The path pattern that is reported in metrics for requests that match no route. */
    static final String NONE = "none";

    private final PathMappings<Map<String, Endpoint>> byPath = new PathMappings<>();

    /**
     * Answers a request. If the route throws an exception or its stage fails, the client receives an error response.
     */
    public interface Route {
        CompletionStage<?> answer(ClientExchange exchange);
    }

    /** A route that never blocks, and that has sent its response by the time it returns. */
    public interface NonBlockingRoute {
        void answer(ClientExchange exchange);
    }

    /**
     * A route, together with the settings that say how the server runs it.
     *
     * @param quick whether the route never blocks, in which case it runs on the thread that reads requests instead of a
     *     worker thread
     * @param maxBytes the maximum size of the request body
     */
    public record Endpoint(Route route, boolean quick, long maxBytes) {
        Endpoint(Route route, boolean quick) {
            this(route, quick, ClientExchange.MAX_BODY_BYTES);
        }

        static Endpoint of(NonBlockingRoute route) {
            CompletionStage<Void> done = CompletableFuture.completedFuture(null);
            return new Endpoint(
                    exchange -> {
                        route.answer(exchange);
                        return done;
                    },
                    true);
        }
    }

    /**
     * The route that matches a request.
     *
     * @param pattern the route's path with placeholders, such as {@code /api/sales/{id}}. The number of patterns is
     *     fixed, so they can be used as labels of metrics.
     * @param parameters the values of the placeholders in this request
     */
    public record Match(String pattern, Map<String, String> parameters, Endpoint endpoint) {

        private static Match createRefusal(NonBlockingRoute refusal) {
            return new Match(NONE, Map.of(), Endpoint.of(refusal));
        }
    }

    public RouteTable addGet(String path, Route route) {
        return add("GET", path, new Endpoint(route, false));
    }

    public RouteTable addPost(String path, Route route) {
        return add("POST", path, new Endpoint(route, false));
    }

    /** Adds a {@code POST} route for a file of up to {@code maxBytes}, which only clients with a session may send. */
    public RouteTable addUploadPost(String path, long maxBytes, Route route) {
        return add("POST", path, new Endpoint(route, false, maxBytes));
    }

    public RouteTable addDelete(String path, Route route) {
        return add("DELETE", path, new Endpoint(route, false));
    }

    /**
     * Adds a {@code GET} route that never blocks. Its requests need no worker thread, so they are answered even if all
     * workers are busy.
     */
    public RouteTable addNonBlockingGet(String path, NonBlockingRoute route) {
        return add("GET", path, Endpoint.of(route));
    }

    /** Adds a {@code POST} route that never blocks, as {@link #addNonBlockingGet} does for {@code GET}. */
    public RouteTable addNonBlockingPost(String path, Route route) {
        return add("POST", path, new Endpoint(route, true));
    }

    private RouteTable add(String method, String path, Endpoint endpoint) {
        var spec =
                path.contains("{") ? new UriTemplatePathSpec(path) : new ServletPathSpec(path.equals("/") ? "" : path);
        Map<String, Endpoint> methods = byPath.get(spec);
        if (methods == null) {
            methods = new TreeMap<>();
            byPath.put(spec, methods);
        }
        methods.put(method, endpoint);
        return this;
    }

    public static Problem createNotFound() {
        return Problem.of(404, "no-such-route", "there is no route with this path; /api/openapi.json lists the routes");
    }

    /** Returns the route for a request. If none matches, returns a route that answers 404 or 405. */
    public Match find(String method, String requestPath) {
        // A trailing slash is ignored.
        String path = requestPath.length() > 1 && requestPath.endsWith("/")
                ? requestPath.substring(0, requestPath.length() - 1)
                : requestPath;
        MatchedResource<Map<String, Endpoint>> found = byPath.getMatched(path);
        if (found == null) {
            return Match.createRefusal(exchange -> {
                throw createNotFound();
            });
        }
        Map<String, Endpoint> methods = found.getResource();
        Endpoint endpoint = methods.get(method.equals("HEAD") ? "GET" : method);
        if (endpoint == null) {
            return Match.createRefusal(exchange -> {
                List<String> names = List.copyOf(methods.keySet());
                exchange.setHeader("Allow", String.join(", ", names) + (names.contains("GET") ? ", HEAD" : ""));
                throw Problem.of(
                        405,
                        "wrong-method",
                        "this path does not support this HTTP method; the Allow header lists those that it does");
            });
        }
        if (found.getPathSpec() instanceof UriTemplatePathSpec template) {
            Map<String, String> parameters = new TreeMap<>(template.getPathParams(path));
            parameters.replaceAll((name, value) -> URIUtil.decodePath(value));
            return new Match(template.getDeclaration(), parameters, endpoint);
        }
        return new Match(path, Map.of(), endpoint);
    }
}
