package dev.regente.election.kubernetes;

import dev.regente.election.lease.LeaseStore;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.SlotStore;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A lease store that uses the Lease objects of a Kubernetes namespace, so that the pods of a plain Deployment can elect
 * a leader. It needs the RBAC verbs {@code get}, {@code create} and {@code update} on {@code leases}.
 *
 * <pre>{@code
 * Election.builder("orders").register(KubernetesLeases.inCluster()).whileLeader(lead -> work(lead)).build().start();
 * }</pre>
 *
 * <p>With {@code security(Security.key(file))} the candidates also connect to each other, and notice a killed leader at
 * once. The shared key in that file is never stored in a Lease.
 *
 * <p>Immutable and thread-safe. Creating an instance reads files but sends no request. Fencing tokens keep growing if
 * any single Lease is deleted, but not if all Leases are deleted or etcd is restored from a backup.
 *
 * <p>If the Lease with the list of candidates is deleted, each candidate writes back what it knows within 10 s. A pod
 * that starts in that time never gets the number of the pod that leads the unnamed election. The new pod may briefly
 * have the same number as the leader of a named election, until that leader reclaims it.
 */
public final class KubernetesLeases implements LeaseStore {
    /** The lease duration of an election that does not set one: 15 s, the same as Kubernetes' own components use. */
    public static final Duration DEFAULT_LEASE = Duration.ofSeconds(15);

    private static final Duration DEFAULT_RENEWAL = Duration.ofSeconds(2);
    private static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private final ApiServerClient server;
    private final String namespace;
    private final @Nullable String address;
    private final boolean startsInOutage;

    private KubernetesLeases(
            ApiServerClient server, String namespace, @Nullable String address, boolean startsInOutage) {
        if (!namespace.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
            throw new IllegalArgumentException(
                    "'" + namespace + "' is not a namespace name: use 1 to 63 lower-case letters, digits and hyphens");
        }
        this.server = server;
        this.namespace = namespace;
        this.address = address;
        this.startsInOutage = startsInOutage;
    }

    private static KubernetesLeases of(ApiServerAccess access) {
        return new KubernetesLeases(new ApiServerClient(access), access.namespace(), null, false);
    }

    /**
     * Creates a store that uses the service account and the namespace of this pod. Outside a pod, it uses the files
     * that {@code KUBECONFIG} names.
     *
     * @throws IllegalArgumentException if the process is not in a pod and {@code KUBECONFIG} is not set, or a file
     *     cannot be used
     */
    public static KubernetesLeases inCluster() {
        return createFromEnvironment(System.getenv(), SERVICE_ACCOUNT, false);
    }

    /**
     * Creates a store from the files that {@code KUBECONFIG} names, even inside a pod, as {@code kubectl} does. If that
     * variable is not set, it uses the service account of this pod. It never falls back to {@code ~/.kube/config},
     * whose current context may be a production cluster.
     *
     * @throws IllegalArgumentException if the process is not in a pod and {@code KUBECONFIG} is not set, or a file
     *     cannot be used
     */
    public static KubernetesLeases fromEnvironment() {
        return createFromEnvironment(System.getenv(), SERVICE_ACCOUNT, true);
    }

    /**
     * Creates a store from the current context of a kubeconfig, with a token, a token file, a client certificate or an
     * {@code exec} plugin. A plugin is a program that the file names, so use only files that you trust.
     *
     * <p>Regente refuses {@code auth-provider}, impersonation, {@code tls-server-name} and
     * {@code insecure-skip-tls-verify}.
     *
     * <ul>
     *   <li>Credentials may rotate without a restart. Token files, the CA file and client certificates are read again
     *       for each request, also in a pod. A token or client certificate inside the kubeconfig is read again when the
     *       API server refuses it. The context, its server and its user stay those of the start.
     *   <li>A slow {@code exec} plugin delays no renewal. Regente runs the plugin again in the background when half of
     *       the time until its token expires has passed. The plugin may take up to 30 s. If the kubeconfig sets
     *       {@code provideClusterInfo}, the plugin gets the description of the Kubernetes cluster.
     *   <li>The proxy is the kubeconfig's {@code proxy-url}, or else {@code HTTPS_PROXY}, except for loopback addresses
     *       and for the domains, addresses and networks in {@code NO_PROXY}. It must be an HTTP proxy without a
     *       password. A {@code proxy-url} with SOCKS, HTTPS or a password refuses the start; for such an
     *       {@code HTTPS_PROXY}, Regente logs a warning and connects directly. A pod that uses its service account
     *       never uses a proxy.
     * </ul>
     *
     * @throws IllegalArgumentException if the file cannot be used
     */
    public static KubernetesLeases fromKubeconfig(Path file) {
        return of(Kubeconfig.read(List.of(file), System.getenv()));
    }

    static KubernetesLeases createFromEnvironment(
            Map<String, String> environment, Path serviceAccount, boolean prefersKubeconfig) {
        String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        List<Path> files = Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator))
                .filter(name -> !name.isEmpty())
                .map(Path::of)
                .toList();
        if (!files.isEmpty() && (prefersKubeconfig || host.isEmpty())) {
            return of(Kubeconfig.read(files, environment));
        }
        if (host.isEmpty()) {
            throw new IllegalArgumentException(
                    "this process is not running in a Kubernetes pod (KUBERNETES_SERVICE_HOST is not set):"
                            + " outside a cluster, set KUBECONFIG to the path of a kubeconfig");
        }
        return of(ApiServerAccess.ofPod(
                host, environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443"), serviceAccount));
    }

    /**
     * Returns a copy that keeps its Leases in the given namespace, instead of the namespace of the pod or the
     * kubeconfig context.
     */
    public KubernetesLeases inNamespace(String name) {
        return new KubernetesLeases(server, name, address, startsInOutage);
    }

    /**
     * Returns a copy that tells other candidates to reach this node at the given {@code host:port}. Use it if that
     * address differs from the pod's address and the port that the node opens.
     */
    public KubernetesLeases reachableAt(String hostAndPort) {
        KubernetesLeases store =
                new KubernetesLeases(server, namespace, Objects.requireNonNull(hostAndPort), startsInOutage);
        store.settings(); // throws if the address is malformed
        return store;
    }

    /**
     * Returns a copy that lets a node start while the API server is unavailable (timeouts, refused connections, 429 or
     * 5xx). The node is a follower until the API server answers. Missing permissions and wrong certificates still make
     * startup fail.
     *
     * <p>A {@code 403 Forbidden} at the start is an {@code ElectionStartException} that is marked as temporary.
     */
    public KubernetesLeases startingDuringOutages() {
        return new KubernetesLeases(server, namespace, address, true);
    }

    /**
     * Returns a store that records the {@linkplain Schedule slots} of jobs, using two Leases for each job.
     *
     * @param cluster the cluster name that was passed to {@link dev.regente.election.Election#builder}
     */
    public SlotStore slots(String cluster) {
        return new KubernetesSlotStore(new LeaseApiClient(server, namespace), new LeaseNames(cluster));
    }

    @Override
    public Session open(String cluster) {
        return new LeaseSession(new LeaseApiClient(server, namespace), new LeaseNames(cluster), readHostName());
    }

    @Override
    public Settings settings() {
        return new Settings("API server", false, true, address, Settings.INTERVAL);
    }

    @Override
    public Duration defaultLease() {
        return DEFAULT_LEASE;
    }

    /**
     * Returns how often the leader renews a lease of the given duration: every 2 s for the default lease, and
     * proportionally less often for a longer one. The interval is never more than a third of the lease.
     */
    @Override
    public Duration renewalInterval(Duration lease) {
        Duration scaled = lease.dividedBy(DEFAULT_LEASE.toSeconds()).multipliedBy(DEFAULT_RENEWAL.toSeconds());
        return Collections.min(List.of(lease.dividedBy(3), Collections.max(List.of(DEFAULT_RENEWAL, scaled))));
    }

    /**
     * Returns whether a node may start although the store has failed with {@code failure}. That is allowed only with
     * {@link #startingDuringOutages}, and only for a temporary failure.
     */
    @Override
    public boolean startsDespite(IOException failure) {
        return startsInOutage && failure instanceof OutageException;
    }

    /** Returns the host name, which in a pod is the name of the pod. */
    private static String readHostName() {
        String name = System.getenv("HOSTNAME");
        try {
            return name == null || name.isBlank() ? InetAddress.getLocalHost().getHostName() : name;
        } catch (IOException e) {
            return "unknown-host";
        }
    }

    @Override
    public String toString() {
        return "the Leases of the namespace " + namespace;
    }
}
