package dev.regente.sales.http.pages;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.http.access.OriginPolicy;
import dev.regente.sales.http.exchange.AuthenticatedUser;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.ResponseJson;
import dev.regente.sales.http.exchange.RouteTable;
import dev.regente.sales.http.node.DemoControls;
import dev.regente.sales.http.node.RouteContext;
import dev.regente.sales.http.routing.CoordinatorRouter;
import dev.regente.sales.table.ShopCurrency;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves the web pages from memory: the manager's page at {@code /}, the seller's page at {@code /sell}, and the
 * cluster page at {@code /cluster}. Every node serves the same pages.
 *
 * <p>The pages load nothing from other sites and contain no inline scripts. They may send requests to all nodes of this
 * cluster, so that a page keeps working when the node that served it fails.
 */
public final class PageRoutes {
    private static final String FOLDER = "/dev/regente/sales/web/";
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");
    /** The scripts shared with the simulator's trace viewer, which draw the nodes and explain election events. */
    private static final List<String> VIEWER = List.of("stage.js", "explained.js");

    private final RouteContext services;
    private final OriginPolicy origins;
    /** The pages by their paths. */
    private final Map<String, Page> pages = new TreeMap<>();
    /** The scripts, styles and images by name. Each is loaded on its first request. */
    private final Map<String, Page> files = new ConcurrentHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // The content of a served file, with its media type and its ETag.
    private record Page(byte[] bytes, String type, String tag) {}

    public PageRoutes(RouteContext services, OriginPolicy origins) {
        this.services = services;
        this.origins = origins;
        pages.put("/", loadFile("manager.html"));
        pages.put("/sell", loadFile("sell.html"));
        pages.put("/cluster", loadFile("cluster.html"));
        pages.put("/favicon.ico", loadFile("icon.svg"));
        VIEWER.forEach(name -> files.put(name, loadFromViewer(name)));
    }

    private Page getOrLoadFile(String name) {
        boolean isThere = files.containsKey(name)
                || (name.matches("[a-z-]+[.](js|css|svg)") && PageRoutes.class.getResource(FOLDER + name) != null);
        if (!isThere) {
            throw RouteTable.createNotFound();
        }
        return files.computeIfAbsent(name, PageRoutes::loadFile);
    }

    private static Page loadFile(String name) {
        return createPage(
                readResource(PageRoutes.class, FOLDER + name), TYPES.get(name.substring(name.lastIndexOf('.') + 1)));
    }

    /** Reads a file from the class path. */
    public static byte[] readResource(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the file " + name + " is missing from the program: build it again");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Loads a script of the simulator's trace viewer. If the viewer is not on the class path, the script is served as
     * an empty file. The cluster page then shows no picture of the nodes, and shows raw election events instead of
     * explanations.
     */
    private static Page loadFromViewer(String name) {
        String path = "/dev/regente/sim/view/" + name;
        return createPage(
                PageRoutes.class.getResource(path) == null ? new byte[0] : readResource(PageRoutes.class, path),
                TYPES.get("js"));
    }

    private static Page createPage(byte[] bytes, String type) {
        return new Page(
                bytes, type, '"' + HexFormat.of().formatHex(AuthenticatedUser.computeSha256(bytes), 0, 8) + '"');
    }

    public void addTo(RouteTable routes) {
        pages.forEach((path, page) -> routes.addNonBlockingGet(path, exchange -> servePage(exchange, page)));
        routes.addNonBlockingGet(
                "/web/{name}", exchange -> servePage(exchange, getOrLoadFile(exchange.pathParam("name"))));
        ObjectNode demo =
                ResponseJson.newObject().put("controls", services.demo().isPresent());
        demoAddress().ifPresent(address -> demo.put("address", address.toString()));
        routes.addNonBlockingGet("/api/demo", exchange -> exchange.sendResponse(200, demo));
    }

    private Optional<URI> demoAddress() {
        return services.demo().flatMap(DemoControls::supervisorAddress);
    }

    private void servePage(ClientExchange exchange, Page page) {
        // The browser revalidates the page each time, and gets 304 while it is unchanged.
        exchange.setHeader("Cache-Control", "no-cache").setHeader("ETag", page.tag());
        exchange.setHeader("Content-Security-Policy", buildContentSecurityPolicy())
                .setHeader("Referrer-Policy", "no-referrer")
                .setHeader("X-Frame-Options", "DENY")
                // This lets the service worker in /web/ serve the seller's page offline.
                .setHeader("Service-Worker-Allowed", "/sell");
        if (page.tag().equals(exchange.header("If-None-Match"))) {
            exchange.sendResponse(304, "", new byte[0]);
        } else {
            exchange.sendResponse(200, page.type(), page.bytes());
        }
    }

    private String buildContentSecurityPolicy() {
        List<String> allowed = new ArrayList<>(origins.listKnownOrigins());
        demoAddress().flatMap(OriginPolicy::toOrigin).ifPresent(allowed::add);
        return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self' "
                + String.join(" ", allowed)
                + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    }

    /**
     * Adds CORS headers if the request comes from a page of this cluster, and answers the request if it is a CORS
     * preflight request. Allowing these cross-origin requests is safe because the session token travels in a header and
     * never in a cookie, so a browser never attaches the token by itself.
     *
     * @return true if the request was a preflight request and has been answered
     */
    public boolean addCorsHeadersAndAnswerPreflight(ClientExchange exchange) {
        String origin = exchange.header("Origin");
        if (origin == null || !origins.isClusterOrigin(origin)) {
            return false;
        }
        exchange.setHeader("Access-Control-Allow-Origin", origin)
                .setHeader("Vary", "Origin")
                .setHeader("Access-Control-Allow-Methods", "GET, POST, DELETE")
                .setHeader("Access-Control-Allow-Headers", "Authorization, Content-Type, Last-Event-ID")
                .setHeader(
                        "Access-Control-Expose-Headers",
                        "Retry-After, " + ShopCurrency.HEADER + ", " + CoordinatorRouter.AGE_HEADER)
                .setHeader("Access-Control-Max-Age", "600");
        boolean preflight = exchange.method().equals("OPTIONS");
        if (preflight) {
            exchange.sendResponse(204, "", new byte[0]);
        }
        return preflight;
    }
}
