import dev.regente.bench.tool.PostgresServer;
import dev.regente.kit.FreePorts;
import dev.regente.support.KubeApiServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs a command of {@code benchmarks/figures} beside a new Kubernetes API server and a new PostgreSQL, both on loopback.
 * The command gets {@code KUBECONFIG}, and {@code API_SERVER_PORT} and {@code POSTGRESQL_PORT}, which ask for no password.
 */
public class WithStores {
    public static void main(String[] command) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(Path.of("target", "figures").toAbsolutePath(), "stores");
        int status;
        try (KubeApiServer kubernetes = KubeApiServer.start(directory.resolve("kubernetes"));
                PostgresServer database = new PostgresServer(directory.resolve("postgresql"))) {
            String kubeconfig = kubernetes.directory().resolve("kubeconfig").toString();
            int proxyPort = FreePorts.find(1).get(0);
            Process proxy = new ProcessBuilder("kubectl", "--kubeconfig=" + kubeconfig, "proxy", "--port=" + proxyPort)
                    .redirectError(directory.resolve("proxy.log").toFile())
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(proxy::destroy));
            if (proxy.inputReader().readLine() == null) {
                throw new IOException("kubectl proxy did not start; its log is in " + directory);
            }
            int databasePort = URI.create(database.url().replace("jdbc:", "")).getPort();
            ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
            builder.environment().put("KUBECONFIG", kubeconfig);
            builder.environment().put("API_SERVER_PORT", String.valueOf(proxyPort));
            builder.environment().put("POSTGRESQL_PORT", String.valueOf(databasePort));
            status = builder.start().waitFor();
        }
        System.exit(status);
    }
}
