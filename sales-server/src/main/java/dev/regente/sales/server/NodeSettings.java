package dev.regente.sales.server;

import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionConfig;
import dev.regente.election.Preemption;
import dev.regente.election.Safety;
import dev.regente.election.Security;
import dev.regente.election.picocli.DurationConverter;
import dev.regente.election.picocli.MemberOptions;
import dev.regente.election.picocli.PreemptionConverter;
import dev.regente.election.picocli.SecurityOptions;
import dev.regente.election.picocli.TimingOptions;
import dev.regente.election.tls.ServerTls;
import dev.regente.sales.http.AccountRules;
import dev.regente.sales.http.AddressRange;
import dev.regente.sales.http.HttpSettings;
import dev.regente.sales.http.Rate;
import dev.regente.sales.http.RequestLimits;
import dev.regente.sales.log.ReplicatedLog;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The settings of one sales server: the options of {@code regente server}. */
public final class NodeSettings {
    private static final Duration DEFAULT_HOLD_DOWN = Duration.ofSeconds(3);

    @Option(names = "--id", paramLabel = "N", description = "The number of this node, 1 or more.")
    Integer id;

    @Option(
            names = "--peers",
            paramLabel = "LIST",
            description = "All nodes with this one, as 1=HOST:PORT,2=HOST:PORT,...; the same on all nodes.")
    private String peers;

    @Option(
            names = "--bind",
            paramLabel = "HOST:PORT",
            description = "Where to listen for the other nodes, if not at this node's address in --peers.")
    private String bind;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            converter = HttpAddress.class,
            description = "Where this node answers HTTP, or HTTPS with --https-cert.")
    HostPort http;

    @Option(
            names = "--advertise",
            paramLabel = "URL",
            description = "Where callers reach this node, if that is not --http.")
    private URI advertised;

    @Option(
            names = "--https-cert",
            paramLabel = "FILE",
            description = {
                "The certificate with which this node answers HTTPS, in PEM, followed by the intermediate ones. It names the host of --advertise or --http. With --https-password a PKCS #12 file with",
                "the key in it. Read again when it changes."
            })
    private Path httpsCert;

    @Option(names = "--https-key", paramLabel = "FILE", description = "The private key of --https-cert, in PEM.")
    private Path httpsKey;

    @Option(
            names = "--https-password",
            paramLabel = "FILE",
            description = "The file with the password of --https-cert, if that is PKCS #12.")
    private Path httpsPassword;

    @Option(
            names = "--https-ca",
            paramLabel = "FILE",
            description = {
                "The certificates of the authorities of all nodes' --https-cert, in PEM, for what nodes forward to",
                "each other; without it those that Java trusts. Without --https-cert, those of the proxies that end TLS."
            })
    private Path httpsCa;

    @Option(
            names = "--limit-session",
            paramLabel = "RATE",
            defaultValue = "20000/s",
            description = {
                "Requests with one session, as 20/s or 300/m, with :BURST for how many at once (without it twice the",
                "number); off for no limit. ${DEFAULT-VALUE} unless set."
            })
    private String limitSession;

    @Option(
            names = "--limit-address",
            paramLabel = "RATE",
            defaultValue = "500/s:2000",
            description = "Requests without a session from one address; ${DEFAULT-VALUE} unless set.")
    private String limitAddress;

    @Option(
            names = "--limit-login",
            paramLabel = "RATE",
            defaultValue = "20/s:200",
            description = "Logins, new accounts and new passwords from one address; ${DEFAULT-VALUE} unless set.")
    private String limitLogin;

    @Option(
            names = "--limit-accounts",
            paramLabel = "RATE",
            defaultValue = "5/m:30",
            description = "New accounts from one address, unless a manager opens them; ${DEFAULT-VALUE} unless set.")
    private String limitAccounts;

    @Option(
            names = "--proxies",
            paramLabel = "LIST",
            split = ",",
            converter = Range.class,
            description = {
                "The addresses of proxies in front of this node, as 10.0.0.7,10.1.0.0/16. For limits, a client is then"
                        + " the",
                "last address in X-Forwarded-For that is no proxy's; without it all their clients share one limit."
            })
    private List<AddressRange> proxies = List.of();

    @Option(
            names = "--registration",
            paramLabel = "WHO",
            defaultValue = "OPEN",
            description = {
                "OPEN (the default): sellers open their own accounts. MANAGERS: only managers open accounts. The same"
                        + " on",
                "all nodes."
            })
    private Registration registration;

    @Option(names = "--data", paramLabel = "DIR", description = "The directory of this node; created if it is missing.")
    Path data;

    @Option(
            names = "--store",
            paramLabel = "URL",
            description = {
                "A PostgreSQL database that all nodes share, instead of a log of their own:",
                "jdbc:postgresql://HOST/DATABASE?user=USER."
            })
    String store;

    @Option(
            names = "--store-password",
            paramLabel = "FILE",
            description = {
                "The file whose first line is the password for --store; without it the environment variable",
                "REGENTE_STORE_PASSWORD."
            })
    private Path storePassword;

    @Option(
            names = "--demo-data",
            description = {
                "Fill an empty system with sample data. Its invented users, with the password demo, are the seller Ana,",
                "CPF 45678901234, the manager Lucas, 56789012345, and others. Only where no other machine reaches this node."
            })
    boolean demoData;

    @Option(
            names = "--demo-controls",
            description = "Let the cluster page pause, kill and restart nodes. For demonstrations.")
    boolean demoControls;

    @Option(
            names = "--demo-address",
            paramLabel = "URL",
            description = {
                "Where the program that started this node answers on this machine. The cluster page asks it for the",
                "sales of its client and for replays of elections. With --demo-controls."
            })
    URI demoAddress;

    @Option(
            names = "--demo-pages",
            paramLabel = "URL",
            split = ",",
            description = "The addresses of all nodes of a demonstration: their pages may ask this node at once.")
    List<URI> demoPages = List.of();

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            converter = Zone.class,
            defaultValue = "America/Sao_Paulo",
            description = "The time zone of dates; ${DEFAULT-VALUE} unless set.")
    ZoneId zone;

    @Option(
            names = "--session-ttl",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "8h",
            description = "How long a login lasts; ${DEFAULT-VALUE} unless set.")
    Duration sessionTtl;

    @Option(
            names = "--clock-tolerance",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "10s",
            description =
                    "A node whose wall clock differs by more from the cluster's median clock says so, and uses that; ${DEFAULT-VALUE} unless set.")
    private Duration clockTolerance;

    @Option(names = "--check-digits", description = "Refuse new accounts whose CPF fails its check digits.")
    boolean checkDigits;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            defaultValue = "sales",
            description = "The name of the cluster; ${DEFAULT-VALUE} unless set.")
    String cluster;

    @Option(
            names = "--algorithm",
            defaultValue = "BULLY",
            description = "The election algorithm: ${COMPLETION-CANDIDATES}.")
    private Algorithm algorithm;

    @Option(
            names = "--safety",
            defaultValue = "TOKENS",
            description = "TOKENS (the default) or LEASED; the log is safe with both.")
    private Safety safety;

    @Mixin
    private TimingOptions timing;

    @Option(
            names = "--preemption",
            paramLabel = "POLICY",
            converter = PreemptionConverter.class,
            description = "When the principal takes over again: sticky, manual or after-stable:TIME;"
                    + " after-stable:3s unless set, or twice a longer --timeout or --lease.")
    private Preemption preemption;

    @Mixin
    private SecurityOptions security;

    @Mixin
    private MemberOptions memberRights = new MemberOptions();

    @Option(names = "--no-rehearsal", description = "Skip the JVM warm-up: faster start, slower first failover.")
    boolean skipRehearsal;

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Also write every event of the election, with its effects, to this file, in at most"
                    + " 3 files of 20 MB; regente sim view shows those of all nodes together.")
    Path trace;

    /** The settings of the log. Not an option: only tests change them, to truncate the log early. */
    ReplicatedLog.Settings log = ReplicatedLog.Settings.DEFAULTS;

    /** Parses and checks options. */
    static NodeSettings of(String... options) {
        NodeSettings settings = new NodeSettings();
        new CommandLine(settings).parseArgs(options);
        settings.check();
        return settings;
    }

    /**
     * Checks that the options fit together. Required options are checked here and not by the parser, because
     * subcommands do not need them.
     *
     * @throws IllegalArgumentException with a one-line message that names the option
     * @throws java.io.UncheckedIOException if the name of this machine is unknown at this moment
     */
    void check() {
        required("--id", id);
        required("--peers", peers);
        required("--http", http);
        required("--data", data);
        rejectIf(
                advertised == null && !http.isUrlHost(),
                "--http " + http.host()
                        + " has characters that the host of a URL cannot have, such as an underscore, so"
                        + " nothing can be forwarded to this node: use letters, digits, dots and hyphens, or give such a"
                        + " name with --advertise " + scheme() + "://HOST:PORT");
        rejectIf(
                store != null && !store.startsWith("jdbc:postgresql:"),
                "--store is a URL like jdbc:postgresql://db.example/sales?user=sales");
        rejectIf(
                safety == Safety.CLASSIC,
                "--safety classic has no tokens, and without them two coordinators could both record sales");
        boolean encrypted = tls().isPresent();
        boolean insecure = security.insecure();
        rejectIf(
                demoControls && !isLocalOnly(),
                "--demo-controls let anybody stop nodes: use them with --http on a loopback address only, and without"
                        + " an --advertise that leads other machines there");
        rejectIf(
                demoData && !(isLocalOnly() && proxies.isEmpty()),
                "--demo-data creates a manager whose password is public: use it with --http on a loopback address only,"
                        + " without --proxies, and without an --advertise that leads other machines there; create a real manager with"
                        + " init-manager");
        List<URI> demoAddresses = new ArrayList<>(demoPages);
        Optional.ofNullable(demoAddress).ifPresent(demoAddresses::add);
        for (URI address : demoAddresses) {
            rejectIf(
                    !demoControls || !isOnThisMachine(address),
                    "--demo-address and --demo-pages are for --demo-controls and begin with http://127.0.0.1:PORT, not "
                            + address);
        }
        rejectIf(
                !insecure && !encrypted && !http.isLoopback("--http"),
                "--http " + http.host() + " can be reached from other machines and HTTP is"
                        + " not encrypted: give a certificate with --https-cert, put a TLS proxy in front of a loopback"
                        + " address, or accept it with --insecure");
        rejectIf(
                advertised == null && http.isWildcard(),
                "--http " + http.host() + " is no address to call: say with --advertise " + scheme()
                        + "://HOST:PORT where callers reach this node");
        if (advertised != null) {
            checkAdvertised(encrypted, insecure);
        }
        rejectIf(
                sessionTtl.compareTo(Duration.ofMinutes(1)) < 0 || sessionTtl.compareTo(Duration.ofDays(30)) > 0,
                "--session-ttl is 1m to 720h");
        limits();
    }

    private void checkAdvertised(boolean encrypted, boolean insecure) {
        boolean plain = "http".equalsIgnoreCase(advertised.getScheme());
        rejectIf(
                advertised.getHost() == null || !(plain || "https".equalsIgnoreCase(advertised.getScheme())),
                "--advertise " + advertised + " is no address like " + scheme()
                        + "://sales1.example:8101, whose host has" + " only letters, digits, dots and hyphens");
        rejectIf(
                plain && encrypted,
                "--advertise " + advertised + " is http://, and this node answers HTTPS: write https://");
        rejectIf(
                plain && !insecure && !new HostPort(publicHost(), 0).isLoopback("--advertise"),
                "--advertise " + advertised + " sends callers to another machine and HTTP is not encrypted: give a"
                        + " certificate with --https-cert, advertise the https:// address of a TLS"
                        + " proxy, or accept it with --insecure");
    }

    /** Whether only this machine reaches this node, as far as the options tell. */
    private boolean isLocalOnly() {
        return http.isLoopback("--http")
                && (advertised == null
                        || String.valueOf(advertised.getHost()).matches("localhost|127(\\.[0-9]{1,3}){3}|\\[::1]"));
    }

    private static boolean isOnThisMachine(URI address) {
        return address.toString().matches("http://127\\.0\\.0\\.1:[0-9]{1,5}(/[A-Za-z0-9/-]*)?");
    }

    private static void required(String option, Object value) {
        rejectIf(value == null, "the option " + option + " is missing");
    }

    private static void rejectIf(boolean wrong, String why) {
        if (wrong) {
            throw new IllegalArgumentException(why);
        }
    }

    /**
     * The URL of the shared database, with the password, which other users could read on the command line.
     *
     * @throws IllegalArgumentException if the password cannot be read, or others can read it too
     */
    String storeWithPassword() {
        String password = System.getenv("REGENTE_STORE_PASSWORD");
        if (storePassword != null) {
            password = Security.password("--store-password", storePassword);
        }
        return password == null
                ? store
                : store + (store.contains("?") ? "&" : "?") + "password="
                        + URLEncoder.encode(password, StandardCharsets.UTF_8);
    }

    /** The election of this node, without the log's or other kernels. */
    ElectionBuilder election() {
        Optional<RestoredCluster> restored = RestoredCluster.read(data);
        if (restored.isEmpty()) {
            return election(peers);
        }
        return election(restored.get().replaces(options()) ? restored.get().peers() : peers)
                .restored();
    }

    /** The election as the options alone describe it. */
    ElectionConfig options() {
        return election(peers).build().config();
    }

    private ElectionBuilder election(String members) {
        ElectionBuilder builder = Election.builder(cluster)
                .node(id)
                .peers(members)
                .safety(safety)
                .algorithm(algorithm)
                .preemption(preemption())
                .clockTolerance(clockTolerance)
                .data(data);
        timing.describe(builder);
        security.describe(builder);
        if (bind != null) {
            builder.bind(bind);
        }
        memberRights.describe(builder);
        return builder;
    }

    /** By default, a returning principal takes over once it has been well for longer than failure detection takes. */
    private Preemption preemption() {
        if (preemption != null) {
            return preemption;
        }
        Duration longest = timing.timeout().compareTo(timing.lease()) > 0 ? timing.timeout() : timing.lease();
        Duration twice = longest.multipliedBy(2);
        return Preemption.afterStable(twice.compareTo(DEFAULT_HOLD_DOWN) > 0 ? twice : DEFAULT_HOLD_DOWN);
    }

    HttpSettings httpSettings() {
        Optional<SSLContext> proxyTrust = tls().isPresent()
                ? Optional.empty()
                : Optional.ofNullable(httpsCa).map(ServerTls::trusting);
        return new HttpSettings(
                http.host(), http.port(), publicHost(), tls(), proxyTrust, limits(), proxies, security.insecure());
    }

    AccountRules accountRules() {
        return new AccountRules(checkDigits, registration == Registration.OPEN, isLocalOnly());
    }

    private Optional<ServerTls.Source> tls() {
        if (httpsCert == null && httpsKey == null && httpsPassword == null) {
            return Optional.empty();
        }
        rejectIf(
                httpsCert == null || (httpsKey == null) == (httpsPassword == null),
                "HTTPS needs --https-cert, and --https-key for PEM or --https-password for PKCS #12");
        return Optional.of(new ServerTls.Source(httpsCert, httpsKey, httpsPassword, httpsCa));
    }

    private RequestLimits limits() {
        return new RequestLimits(
                rate("--limit-session", limitSession),
                rate("--limit-address", limitAddress),
                rate("--limit-login", limitLogin),
                rate("--limit-accounts", limitAccounts));
    }

    private static Optional<Rate> rate(String option, String text) {
        try {
            return text.strip().equals("off") ? Optional.empty() : Optional.of(Rate.parse(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(option + ": " + e.getMessage() + ", and not off", e);
        }
    }

    /** The host by which clients and other nodes reach this node, without brackets. */
    private String publicHost() {
        String host = advertised == null ? http.host() : advertised.getHost();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    private String scheme() {
        return tls().isPresent() ? "https" : "http";
    }

    /** The URL on which the node listens, with the actual port. */
    String url(int port) {
        return http.url(scheme(), port);
    }

    /** The URL by which clients reach the node. */
    URI advertised(int port) {
        return advertised != null ? advertised : URI.create(url(port));
    }

    /** Who opens accounts of sellers. */
    enum Registration {
        OPEN,
        MANAGERS
    }

    /** Parses an address or a range of addresses. */
    static final class Range implements ITypeConverter<AddressRange> {
        @Override
        public AddressRange convert(String text) {
            try {
                return AddressRange.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    /** Parses {@code HOST:PORT}. */
    static final class HttpAddress implements ITypeConverter<HostPort> {
        @Override
        public HostPort convert(String text) {
            try {
                return HostPort.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    /** Parses a time zone: {@code America/Sao_Paulo}, {@code UTC}, {@code -03:00}. */
    static final class Zone implements ITypeConverter<ZoneId> {
        @Override
        public ZoneId convert(String text) {
            try {
                return ZoneId.of(text);
            } catch (DateTimeException e) {
                throw new TypeConversionException("'" + text + "' is not a time zone such as America/Sao_Paulo or UTC");
            }
        }
    }
}
