package dev.regente.sales.http;

import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.database.ScannedRankings;
import dev.regente.sales.http.access.AccountLimits;
import dev.regente.sales.http.access.ClientIdentifier;
import dev.regente.sales.http.access.OriginPolicy;
import dev.regente.sales.http.access.PasswordHasher;
import dev.regente.sales.http.access.RateLimiter;
import dev.regente.sales.http.api.AccountRoutes;
import dev.regente.sales.http.api.BatchRoutes;
import dev.regente.sales.http.api.CatalogRoutes;
import dev.regente.sales.http.api.ImportRoutes;
import dev.regente.sales.http.api.ListRoutes;
import dev.regente.sales.http.api.ReportRoutes;
import dev.regente.sales.http.api.SaleRoutes;
import dev.regente.sales.http.api.SalesGateway;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.RouteTable;
import dev.regente.sales.http.exchange.SlowClientGuard;
import dev.regente.sales.http.monitoring.EventRoutes;
import dev.regente.sales.http.monitoring.NodeRoutes;
import dev.regente.sales.http.node.DemoControls;
import dev.regente.sales.http.node.HttpsCertificateReloader;
import dev.regente.sales.http.node.NodeHealth;
import dev.regente.sales.http.node.RouteContext;
import dev.regente.sales.http.node.ServerMetrics;
import dev.regente.sales.http.pages.DemoRoutes;
import dev.regente.sales.http.pages.PageRoutes;
import dev.regente.sales.http.routing.CoordinatorRouter;
import dev.regente.sales.http.routing.RequestForwarder;
import dev.regente.sales.log.DaemonThreads;
import dev.regente.sales.table.ShopCurrency;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * The HTTP server of one node of the sales system. It configures Jetty and registers all routes.
 *
 * <p>All errors are sent as problem details (RFC 9457), so a client never sees a stack trace or one of Jetty's error
 * pages. No thread waits for a client or for the replicated log, so a few threads can serve many clients.
 */
public final class SalesHttp implements AutoCloseable {
    private static final int MAX_THREADS = 12;
    private static final int MIN_THREADS = 4;
    private static final int MAX_WORKERS = 12;
    private static final int MAX_WAITING = 2_000;
    private static final int MAX_CONNECTIONS = 5_000;
    private static final int IDLE_MILLIS = 30_000;
    /** The idle timeout while the number of connections is at its limit. */
    private static final int IDLE_MILLIS_AT_LIMIT = 1_000;

    private static final int STOP_MILLIS = 2_000;
    /**
     * The size of each socket's send buffer. It limits the operating system's memory that a client occupies by not
     * reading its response.
     */
    private static final int SEND_BUFFER_BYTES = 128 * 1024;

    private final Server server;
    private final ServerConnector connector;
    private final ThreadPoolExecutor workers;

    /** Runs slow reports. They get half of the database's connections, so that sales and logins always find one. */
    private final ThreadPoolExecutor scanners = createPool(SalesDataReader.CONNECTIONS / 2, "http-report");

    private final Optional<HttpsCertificateReloader> certificate;
    private final PasswordHasher passwords;
    private final NodeRoutes node;
    private final EventRoutes events;
    private final CoordinatorRouter router;
    private final RequestHandler handler;

    /**
     * Starts the server.
     *
     * @throws UncheckedIOException if the port is in use
     * @throws IllegalArgumentException with a one-line message, if the certificate is invalid
     */
    public static SalesHttp start(HttpSettings settings, RouteContext services, NodeHealth health) {
        SalesHttp http = new SalesHttp(settings, services, health);
        try {
            http.server.start();
            return http;
        } catch (IOException e) {
            http.close();
            throw new UncheckedIOException(e);
        } catch (Exception e) {
            http.close();
            throw new IllegalStateException("Cannot start the HTTP server: " + e.getMessage(), e);
        }
    }

    private SalesHttp(HttpSettings settings, RouteContext services, NodeHealth health) {
        certificate = settings.tls().map(files -> new HttpsCertificateReloader(files, settings.publicHost()));
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, MIN_THREADS);
        threads.setName("http");
        threads.setDaemon(true);
        workers = createPool(MAX_WORKERS, "http-worker");
        Scheduler scheduler = new ScheduledExecutorScheduler("http-timeouts", true);
        server = new Server(threads, scheduler, null);
        BatchingExecutor shortTasks = new BatchingExecutor(threads);
        connector = createConnector(settings, shortTasks);
        server.addConnector(connector);
        NetworkConnectionLimit limit = new NetworkConnectionLimit(MAX_CONNECTIONS, connector);
        limit.setEndPointIdleTimeout(IDLE_MILLIS_AT_LIMIT);
        server.addBean(limit);
        server.setErrorHandler(new MalformedRequestHandler());
        // By default Jetty would wait for idle clients when it stops.
        server.setStopTimeout(0);

        ServerMetrics metrics = new ServerMetrics(services.log(), services.database(), health);
        certificate.ifPresent(metrics::registerExpiryGauge);
        ClientIdentifier clients = new ClientIdentifier(services.log(), settings.proxies());
        RateLimiter limiter = new RateLimiter(settings.limits(), clients, metrics);
        AccountLimits limits =
                new AccountLimits(services, clients, settings.limits().newAccount());
        RequestForwarder forwarding = new RequestForwarder(
                workers,
                certificate,
                settings.proxyTrust(),
                settings.plainAllowed(),
                services.log().secret(),
                Map.of(ImportRoutes.PATH, ImportRoutes.DEADLINE));
        SalesGateway api = new SalesGateway(services, limiter, workers, scanners, shortTasks);
        OriginPolicy origins = new OriginPolicy(services);
        PageRoutes pages = new PageRoutes(services, origins);
        passwords = new PasswordHasher(services.passwordCost());
        node = new NodeRoutes(services, metrics, health, certificate);
        events = new EventRoutes(services, api, settings.maxHold().dividedBy(2));
        RouteTable routes = new RouteTable();
        pages.addTo(routes);
        addNodeRoutes(routes);
        router = new CoordinatorRouter(services.log(), forwarding, workers, settings.maxHold());
        addAccountRoutes(routes, router, new AccountRoutes(services, api, passwords), limits);
        addSalesRoutes(routes, router, services, api, metrics);
        services.demo().ifPresent(demo -> new DemoRoutes(services.log(), demo, forwarding).addTo(routes));
        SlowClientGuard slowClients =
                new SlowClientGuard(Runtime.getRuntime().maxMemory() / 4, scheduler, metrics::countDropped);
        handler = new RequestHandler(routes, slowClients, workers, metrics, exchange -> {
            services.demo().ifPresent(DemoControls::awaitResume);
            exchange.setHeader(ShopCurrency.HEADER, services.currency().getCurrencyCode());
            if (certificate.isPresent() && !exchange.isEncrypted()) {
                throw Problem.of(400, "needs-https", "this node serves HTTPS; use https:// instead of http://");
            }
            if (pages.addCorsHeadersAndAnswerPreflight(exchange)) {
                return false;
            }
            origins.rejectForeignOrigin(exchange);
            limiter.enforceLimits(exchange);
            exchange.setHeader("Cache-Control", "no-store").setHeader("X-Content-Type-Options", "nosniff");
            return true;
        });
        server.setHandler(handler);
    }

    private static ThreadPoolExecutor createPool(int size, String name) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                size,
                size,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING),
                DaemonThreads.newDaemonFactory(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private ServerConnector createConnector(HttpSettings settings, BatchingExecutor shortTasks) {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        Executor threads = server.getThreadPool();
        // When several responses are sent together, their connections all become ready to read the next request at the
        // same time. These read tasks are short, so they run in batches on a few threads.
        Executor executor = task -> (task instanceof Connection ? shortTasks : threads).execute(task);
        ServerConnector made = new ServerConnector(server, executor, null, null, 1, 1, createConnectionFactories(http));
        made.setHost(settings.host());
        made.setPort(settings.port());
        made.setIdleTimeout(IDLE_MILLIS);
        made.setAcceptQueueSize(MAX_CONNECTIONS);
        made.setAcceptedSendBufferSize(SEND_BUFFER_BYTES);
        return made;
    }

    /**
     * Creates Jetty's connection factories, which determine the protocols that the port speaks: HTTP without a
     * certificate, and HTTPS with a certificate. An HTTPS port also accepts plain HTTP, but only to answer with an
     * error that tells the client to use {@code https://}.
     */
    private ConnectionFactory[] createConnectionFactories(HttpConfiguration http) {
        HttpConnectionFactory plain = new HttpConnectionFactory(http);
        if (certificate.isEmpty()) {
            return new ConnectionFactory[] {plain};
        }
        // Do not check the host name that the client asks for (SNI). The certificate was validated for this node's
        // advertised host, but clients may reach the node under other names.
        http.addCustomizer(new SecureRequestCustomizer(false));
        SslConnectionFactory encrypted =
                new SslConnectionFactory(certificate.get().sslContextFactory(), HttpVersion.HTTP_1_1.asString());
        return new ConnectionFactory[] {new DetectorConnectionFactory(encrypted), plain};
    }

    /** Adds the routes that every node answers itself, without forwarding the request to the leader. */
    private void addNodeRoutes(RouteTable routes) {
        routes.addNonBlockingGet("/api/openapi.json", node::serveOpenApi)
                .addNonBlockingGet("/api/cluster", node::serveClusterStatus)
                .addNonBlockingGet("/health/live", node::serveLiveness)
                .addNonBlockingGet("/health/ready", node::serveReadiness)
                .addNonBlockingGet("/metrics", node::serveMetrics)
                .addGet("/api/events", events::serveEventStream);
    }

    private static void addAccountRoutes(
            RouteTable routes, CoordinatorRouter routing, AccountRoutes accounts, AccountLimits limits) {
        routes.addPost(
                        "/api/session",
                        limits.limitPasswordChecks(
                                accounts.rejectSampleLogins(routing.routeToCoordinator(accounts::logIn))))
                .addGet("/api/session", routing.routeRead(accounts::getCurrentUser))
                .addDelete("/api/session", routing.routeToCoordinator(accounts::logOut))
                .addPost(
                        "/api/session/password",
                        limits.limitPasswordChecks(routing.routeToCoordinator(accounts::changePassword)))
                .addPost(
                        "/api/users",
                        limits.limitNewAccounts(
                                accounts.requireApproval(routing.routeToCoordinator(accounts::createAccount))))
                .addGet("/api/users", routing.routeRead(accounts::listAccounts))
                .addPost("/api/users/{cpf}/password", routing.routeToCoordinator(accounts::resetPassword))
                .addPost("/api/users/{cpf}/close", routing.routeToCoordinator(accounts::closeAccount));
    }

    private void addSalesRoutes(
            RouteTable routes,
            CoordinatorRouter routing,
            RouteContext services,
            SalesGateway api,
            ServerMetrics metrics) {
        CatalogRoutes catalog = new CatalogRoutes(api);
        SaleRoutes sales = new SaleRoutes(services, api, metrics);
        BatchRoutes batches = new BatchRoutes(services, api);
        ListRoutes lists = new ListRoutes(api, services, workers);
        ReportRoutes reports = new ReportRoutes(api, new ScannedRankings());
        routes.addNonBlockingPost("/api/sales", routing.routeIdempotentToCoordinator(sales::recordSale))
                .addPost("/api/sales/{id}/void", routing.routeToCoordinator(sales::voidSale))
                .addPost("/api/batches", routing.routeIdempotentToCoordinator(batches::recordBatch))
                .addUploadPost(
                        "/api/import-preview",
                        ImportRoutes.MAX_FILE_BYTES,
                        routing.routeUpload(new ImportRoutes(services, api, workers)::previewFile))
                .addPost("/api/imports/{id}/void", routing.routeToCoordinator(batches::voidImport))
                .addPost("/api/imports/{id}/restore", routing.routeToCoordinator(batches::restoreImport))
                .addPost("/api/chains", routing.routeToCoordinator(catalog::addChain))
                .addPost("/api/stores", routing.routeToCoordinator(catalog::addStore))
                .addGet("/api/sales", routing.routeRead(lists::listSales))
                .addGet("/api/sales.csv", routing.routeRead(lists::exportCsv))
                .addGet("/api/sales/{id}", routing.routeRead(sales::findSale))
                .addGet("/api/batches/{id}", routing.routeRead(batches::findBatch))
                .addGet("/api/imports", routing.routeRead(batches::listImports))
                .addGet("/api/imports/{id}", routing.routeRead(batches::findImport))
                .addGet("/api/audit", routing.routeRead(lists::listAudit))
                .addGet("/api/chains", routing.routeRead(catalog::listChains))
                .addGet("/api/stores", routing.routeRead(catalog::listStores));
        reports.createRoutesByName()
                .forEach((name, call) -> routes.addGet("/api/reports/" + name, routing.routeRead(call)));
    }

    /** Returns the port on which the server listens. */
    public int port() {
        return connector.getLocalPort();
    }

    /** Returns how many requests wait for a coordinator at this moment. */
    int countHeldRequests() {
        return router.countHeldRequests();
    }

    /** Records that the node has finished starting. Until then, {@code /health/ready} reports that it is not ready. */
    public void markStarted() {
        node.markStarted();
    }

    @Override
    public void close() {
        events.close();
        certificate.ifPresent(HttpsCertificateReloader::close);
        try {
            connector.close();
            handler.awaitIdle(STOP_MILLIS);
            server.stop();
        } catch (Exception e) {
            throw new IllegalStateException("Cannot stop the HTTP server: " + e.getMessage(), e);
        } finally {
            workers.shutdownNow();
            scanners.shutdownNow();
            passwords.close();
        }
    }
}
