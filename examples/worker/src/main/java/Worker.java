import dev.regente.election.Election;
import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.FileGuard;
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
        StandardOpenOption[] append = {StandardOpenOption.CREATE, StandardOpenOption.APPEND};
        Election election = Election.builder("workers")
                .node(self)
                .peers(peers)
                .data(shared.resolve("node" + self))
                .whileLeader(lead -> {
                    guard.seal(lead.token());
                    System.out.println("elected, token " + lead.token());
                    String line = lead.token() + " " + self + "\n";
                    while (!lead.isStopRequested()) {
                        guard.run(lead.token(), () -> Files.writeString(shared.resolve("work.txt"), line, append));
                        Thread.sleep(20);
                    }
                })
                .onRevoked((lead, reason) -> System.out.println("revoked, token " + lead.token() + ": " + reason))
                .build()
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(election::close));
        Thread.sleep(Long.MAX_VALUE); // stands for the rest of your server
    }
}
