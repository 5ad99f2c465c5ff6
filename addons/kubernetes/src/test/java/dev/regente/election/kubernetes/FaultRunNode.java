package dev.regente.election.kubernetes;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Lead;
import dev.regente.election.Safety;
import dev.regente.election.Security;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A process of {@link FaultRunIT}, with one election of each kind. Prints {@code LEADS kind token before after} each time that it finds a
 * lead valid, between these times of the monotonic clock, which all processes of a machine share. Reads {@code isolate} and {@code heal}.
 */
final class FaultRunNode {
    static final List<String> KINDS = List.of("leased", "leased-without-peers", "tokens");

    private FaultRunNode() {}

    /** Arguments: the kubeconfig, the key file, the prefix of the clusters' names, the lease in milliseconds. */
    public static void main(String[] args) throws Exception {
        KubernetesLeases store = KubernetesLeases.fromKubeconfig(Path.of(args[0]));
        List<Election> elections = new CopyOnWriteArrayList<>();
        for (String kind : KINDS) {
            ElectionBuilder builder = Election.builder(args[2] + "-" + kind)
                    .register(store)
                    .bind("127.0.0.1:0")
                    .lease(Duration.ofMillis(Long.parseLong(args[3])))
                    .safety(kind.equals("tokens") ? Safety.TOKENS : Safety.LEASED)
                    .security(kind.endsWith("without-peers") ? Security.NONE : Security.key(Path.of(args[1])))
                    .onElected(lead -> new Thread(() -> report(kind, lead)).start());
            new Thread(() -> elections.add(start(builder))).start();
        }
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            for (Election election : elections) {
                election.control().isolate(line.equals("isolate"));
            }
        }
        System.exit(0);
    }

    /** Tries again, as the kubelet would, while the API server is away. */
    private static Election start(ElectionBuilder builder) {
        while (true) {
            try {
                return builder.build().start();
            } catch (ElectionStartException e) {
                pause(500);
            }
        }
    }

    private static void report(String kind, Lead lead) {
        System.out.println("GOT " + kind + " " + lead.token());
        for (long before = System.nanoTime(); lead.isValid(); before = System.nanoTime()) {
            System.out.println("LEADS " + kind + " " + lead.token() + " " + before + " " + System.nanoTime());
            pause(20);
        }
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
