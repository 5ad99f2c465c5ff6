import dev.regente.election.Election;
import dev.regente.election.fencing.FencingGuard;
import dev.regente.election.fencing.FileGuard;
import dev.regente.election.fencing.StaleTokenException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An example server that hands out consecutive ticket numbers to clients. Only the leader issues numbers; the other
 * nodes tell the client the leader's port.
 */
public final class TicketServer {
    private final int basePort;
    private final Path last;
    private final FencingGuard guard;
    private final Election election;

    private TicketServer(int self, String peers, Path shared, int basePort) throws Exception {
        this.basePort = basePort;
        last = shared.resolve("ticket.txt");
        guard = FileGuard.open(shared.resolve("ticket-guard"));
        election = Election.builder("tickets")
                .node(self)
                .peers(peers)
                .data(shared.resolve("tickets" + self))
                .build()
                .start();
    }

    /**
     * Starts one node. The arguments are the node's number, the list of peers, the directory that all nodes share, and
     * the base port. The node accepts clients on the base port plus its own number.
     */
    public static void main(String[] args) throws Exception {
        int self = Integer.parseInt(args[0]);
        int basePort = Integer.parseInt(args[3]);
        TicketServer server = new TicketServer(self, args[1], Path.of(args[2]), basePort);
        try (ServerSocket socket = new ServerSocket(basePort + self, 50, InetAddress.getLoopbackAddress())) {
            while (true) {
                Socket client = socket.accept();
                new Thread(() -> server.serve(client)).start(); // a silent client blocks only its own thread
            }
        }
    }

    /** Replies to each line that a client sends. */
    private void serve(Socket client) {
        try (client;
                BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream()));
                PrintStream out = new PrintStream(client.getOutputStream(), true)) {
            while (in.readLine() != null) {
                out.println(issueTicketOrRedirect());
            }
        } catch (IOException e) {
            System.out.println("the connection to a client failed: " + e.getMessage());
        }
    }

    private synchronized String issueTicketOrRedirect() throws IOException {
        try {
            AtomicLong number = new AtomicLong();
            if (election.tryAsLeader(token -> number.set(guard.call(token, this::takeNumber)))) {
                return "your number is " + number;
            }
        } catch (StaleTokenException e) {
            // This node was replaced after the check, and the new leader has issued a number.
        }
        return election.leadership()
                .leader()
                .map(leader -> "ask the leader at port " + (basePort + leader.number()))
                .orElse("nobody leads now, ask again");
    }

    /**
     * Increments and returns the ticket number. The guard runs this method only for the leader with the latest token,
     * so a replaced leader cannot issue a number twice.
     */
    private long takeNumber() throws IOException {
        long number = Files.exists(last) ? Long.parseLong(Files.readString(last)) + 1 : 1;
        Path written = Files.writeString(last.resolveSibling("ticket.new"), String.valueOf(number));
        Files.move(written, last, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        return number;
    }
}
