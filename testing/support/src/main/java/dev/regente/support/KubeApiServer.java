package dev.regente.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Runs the installed {@code kube-apiserver} and etcd for tests, on free loopback ports and with RBAC. There is no kubelet
 * and no controller, so objects are validated and stored, but no pod runs. A start takes seconds of processor time, so
 * tests share one server.
 */
public final class KubeApiServer implements AutoCloseable {
    private static final String INSTALLATION =
            "micromamba create -p DIR -c conda-forge kubernetes-server kubernetes-client etcd, and put DIR/bin on the PATH";
    private static final long START_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Path directory;
    private final String adminToken = UUID.randomUUID().toString();
    private final List<Socket> reservations = List.of(reservePort(), reservePort(), reservePort());
    private final List<Integer> ports =
            reservations.stream().map(Socket::getLocalPort).toList();
    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final Thread stopAtExit = new Thread(() -> processes.forEach(Process::destroyForcibly), "kubernetes-stop");
    private Process server;

    private KubeApiServer(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        if (!System.getProperty("os.name").equals("Linux")) {
            releasePorts();
        }
    }

    /**
     * Starts a server and waits until it is ready. If the required programs are not installed, the calling test is
     * {@linkplain Programs skipped}.
     *
     * @param directory an empty directory for its data and its logs
     */
    public static KubeApiServer start(Path directory) throws IOException, InterruptedException {
        for (String program : List.of("kube-apiserver", "kubectl", "etcd")) {
            Programs.require(program, INSTALLATION);
        }
        KubeApiServer started = new KubeApiServer(directory);
        Runtime.getRuntime().addShutdownHook(started.stopAtExit);
        started.createCredentials();
        String peers = "http://127.0.0.1:" + started.ports.get(2);
        started.launch(
                "etcd",
                "--data-dir=etcd --unsafe-no-fsync --listen-client-urls=%1$s --advertise-client-urls=%1$s"
                                .formatted(started.etcdUrl())
                        + " --listen-peer-urls=%1$s --initial-advertise-peer-urls=%1$s --initial-cluster=default=%1$s"
                                .formatted(peers));
        started.startApiServer();
        return started;
    }

    /**
     * Reserves a port, so that no other process takes it before the server starts or restarts. Linux never hands out
     * the port of a bound socket as a free port, but it still lets the server bind the port, because the reserving
     * socket does not listen.
     */
    private static Socket reservePort() throws IOException {
        Socket socket = new Socket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return socket;
    }

    private void releasePorts() {
        try {
            for (Socket reservation : reservations) {
                reservation.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String etcdUrl() {
        return "http://127.0.0.1:" + ports.get(1);
    }

    private void createCredentials() throws IOException, InterruptedException {
        // The certificate is self-signed, and also serves as the CA for client certificates.
        runOpenssl("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=kube-apiserver"
                + " -addext subjectAltName=IP:127.0.0.1 -keyout ca.key -out ca.crt");
        Files.writeString(directory.resolve("tokens.csv"), adminToken + ",admin,1,system:masters\n");
        writeKubeconfig("kubeconfig", port(), "default", "token: " + adminToken);
    }

    /** Runs {@code openssl} in this server's directory, which contains {@code ca.crt} and {@code ca.key}. */
    public void runOpenssl(String arguments) throws IOException, InterruptedException {
        Programs.require("openssl", "apt-get install openssl");
        if (launch("openssl", arguments).waitFor() != 0) {
            throw new IOException("openssl failed: " + Files.readString(directory.resolve("openssl.log")));
        }
    }

    private Process launch(String program, String arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Programs.find(program).orElseThrow().toString()));
        command.addAll(List.of(arguments.split(" ")));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(program + ".log").toFile())
                .start();
        processes.add(process);
        return process;
    }

    /** Kills the API server, and leaves etcd running. */
    public void kill() {
        Programs.kill(server);
    }

    /**
     * Starts the API server process, and waits until it is ready. Tests call this method to restart the server after
     * {@link #kill}.
     */
    public void startApiServer() throws IOException, InterruptedException {
        // The server may advertise a loopback address only if the endpoint reconciler is off. The ServiceAccount
        // admission plugin is off because no controller creates service accounts.
        server = launch(
                "kube-apiserver",
                "--etcd-servers=" + etcdUrl() + " --bind-address=127.0.0.1 --secure-port=" + port()
                        + " --advertise-address=127.0.0.1 --endpoint-reconciler-type=none"
                        + " --service-cluster-ip-range=10.96.0.0/24 --authorization-mode=RBAC"
                        + " --tls-cert-file=ca.crt --tls-private-key-file=ca.key --client-ca-file=ca.crt"
                        + " --token-auth-file=tokens.csv --service-account-issuer=https://127.0.0.1"
                        + " --service-account-key-file=ca.crt --service-account-signing-key-file=ca.key"
                        + " --disable-admission-plugins=ServiceAccount");
        long begin = System.nanoTime();
        while (!isReady()) {
            if (server.waitFor(200, TimeUnit.MILLISECONDS) || System.nanoTime() - begin > START_LIMIT_NANOS) {
                close();
                throw new IOException(
                        "kube-apiserver did not start:\n" + Files.readString(directory.resolve("kube-apiserver.log")));
            }
        }
    }

    /**
     * Returns whether the server is ready. This also checks for the namespace {@code default}, which the server may
     * create after it reports that it is ready.
     */
    private boolean isReady() throws InterruptedException {
        try {
            runKubectl("get", "--request-timeout=30s", "--raw", "/readyz");
            runKubectl("get", "--request-timeout=30s", "--raw", "/api/v1/namespaces/default");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the port of the API server. */
    public int port() {
        return ports.get(0);
    }

    /** Returns the directory with {@code ca.crt}, and the {@code kubeconfig} of an administrator. */
    public Path directory() {
        return directory;
    }

    /**
     * Writes a kubeconfig into the {@link #directory}.
     *
     * @param loopbackPort the port of this server, or of a proxy for it
     * @param user the credentials in YAML, such as {@code token: abc}
     */
    public Path writeKubeconfig(String name, int loopbackPort, String namespace, String user) throws IOException {
        return Files.writeString(directory.resolve(name), """
                apiVersion: v1
                kind: Config
                clusters: [{ name: own, cluster: { server: "https://127.0.0.1:%d", certificate-authority: ca.crt } }]
                users: [{ name: own, user: { %s } }]
                contexts: [{ name: own, context: { cluster: own, user: own, namespace: %s } }]
                current-context: own
                """.formatted(loopbackPort, user, namespace));
    }

    /**
     * Runs {@code kubectl} as an administrator, and returns what it printed. If {@code kubectl} fails, the exception
     * contains that output.
     */
    public String runKubectl(String... arguments) throws IOException, InterruptedException {
        return runKubectlWithInput("", arguments);
    }

    /** Like {@link #runKubectl}, but passes {@code input} as the standard input. */
    public String runKubectlWithInput(String input, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Programs.find("kubectl").orElseThrow().toString(),
                "--kubeconfig=" + directory.resolve("kubeconfig"),
                "--cache-dir=" + directory.resolve("cache")));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException("kubectl " + String.join(" ", arguments) + ": " + output);
        }
        return output;
    }

    /** Kills the server and its etcd, and waits until they have exited. */
    @Override
    public void close() {
        processes.forEach(Programs::kill);
        releasePorts();
        Runtime.getRuntime().removeShutdownHook(stopAtExit);
    }
}
