package dev.regente.distribution;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** A seller who remembers every acknowledged sale, and compares that with each node's own copy. All sales have the same amount. */
final class Ledger {
    private static final String SELLER = "\"cpf\":\"45678901234\",\"password\":\"a seller password\"";

    private final Machine till;
    private final List<String> acknowledged = new ArrayList<>();
    private int sold;
    private String token = "";

    /** @param till has the authority's certificate as {@code ca.pem} */
    Ledger(Machine till) {
        this.till = till;
    }

    static String url(int node) {
        return "https://sales-" + node + ".example.org:8101";
    }

    /** Returns a command that saves the answer in the file {@code answer}, and fails for an error status. */
    private String curl(int node, String path) {
        String session = token.isEmpty() ? "" : " -H 'Authorization: Bearer " + token + "'";
        return "curl -fsS -m 60 --cacert ca.pem -o answer" + session + " '" + url(node) + path + "'";
    }

    private void post(int node, String path, String fields) throws InterruptedException {
        String command =
                curl(node, path + "?forward=true") + " -H 'Content-Type: application/json' -d '{" + fields + "}'";
        await(command, () -> till.succeeds(command));
    }

    private List<String> answered(String field) {
        return Pattern.compile('"' + field + "\":\"([^\"]+)\"")
                .matcher(String.join("", Site.lines(till.home().resolve("answer"))))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Lets the first manager open the seller's account. */
    void register(int node) throws InterruptedException {
        post(node, "/api/session", "\"cpf\":\"11122233344\",\"password\":\"a manager password\"");
        token = answered("token").get(0);
        post(node, "/api/users", SELLER + ",\"name\":\"Ana\",\"birthYear\":1990,\"role\":\"seller\"");
        logIn(node);
    }

    void logIn(int node) throws InterruptedException {
        token = "";
        post(node, "/api/session", SELLER);
        token = answered("token").get(0);
    }

    /** Records a sale through a node, and returns its id. */
    String sell(int node) throws InterruptedException {
        String id = "sale-" + ++sold;
        post(node, "/api/sales", "\"id\":\"" + id + "\",\"store\":\"south-1\",\"amount\":\"10.00\"");
        acknowledged.add(id);
        return id;
    }

    /** Forgets a sale that the procedure is documented to lose. */
    void writeOff(String id) {
        assertThat(acknowledged.remove(id)).isTrue();
    }

    boolean isReady(int node) {
        return till.succeeds(curl(node, "/health/ready"));
    }

    /** Records one more sale, and checks that each node is ready and has exactly the acknowledged ones. */
    void check(Collection<Integer> nodes) throws InterruptedException {
        for (int node : nodes) {
            await("node " + node + " is ready", () -> isReady(node));
        }
        String last = sell(nodes.iterator().next());
        for (int node : nodes) {
            String list = curl(node, "/api/sales?stale=true&limit=500");
            await(
                    "node " + node + " has " + last,
                    () -> till.succeeds(list) && answered("id").contains(last));
            assertThat(answered("id"))
                    .as("the sales of node " + node)
                    .containsExactlyInAnyOrderElementsOf(acknowledged);
        }
    }
}
