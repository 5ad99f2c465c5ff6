import dev.regente.election.Election;
import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.FileGuard;
import dev.regente.election.fencing.StaleTokenException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A cluster node that appends to a shared file while it leads. The guard rejects writes of a replaced leader. */
public final class Worker {
    public static void main(String[] args) throws Exception {
        int self = Integer.parseInt(args[0]);
        String peers = args[1];
        Path shared = Path.of(args[2]);
        FencingGuard guard = FileGuard.open(shared.resolve("guard"));
        Election election = Election.builder("workers")
                .node(self)
                .peers(peers)
                .data(shared.resolve("node" + self))
                .onElected(lead -> {
                    guard.seal(lead.token());
                    System.out.println("elected, token " + lead.token());
                })
                .onRevoked((lead, reason) -> System.out.println("revoked, token " + lead.token() + ": " + reason))
                .build()
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(election::close));
        StandardOpenOption[] append = {StandardOpenOption.CREATE, StandardOpenOption.APPEND};
        while (true) {
            try {
                election.runIfLeader(token -> guard.run(
                        token, () -> Files.writeString(shared.resolve("work.txt"), token + " " + self + "\n", append)));
            } catch (NotLeaderException | StaleTokenException e) {
                // Another node is the leader and does the work.
            }
            Thread.sleep(20);
        }
    }
}
