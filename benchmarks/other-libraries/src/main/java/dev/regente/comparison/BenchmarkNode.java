package dev.regente.comparison;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the command-line arguments of one node in the failover benchmark, and prints its election events for the
 * benchmark to read. Every node program takes the arguments {@code ID 1=HOST:PORT,2=HOST:PORT,... DIRECTORY
 * HEARTBEAT-MS TIMEOUT-MS}.
 */
record BenchmarkNode(int id, List<String> addresses, String directory, int heartbeatMillis, int timeoutMillis) {

    static BenchmarkNode of(String[] args) {
        List<String> addresses = new ArrayList<>();
        for (String peer : args[1].split(",", -1)) {
            addresses.add(peer.substring(peer.indexOf('=') + 1));
        }
        return new BenchmarkNode(
                Integer.parseInt(args[0]), addresses, args[2], Integer.parseInt(args[3]), Integer.parseInt(args[4]));
    }

    String address() {
        return addresses.get(id - 1);
    }

    int port() {
        return Integer.parseInt(address().substring(address().indexOf(':') + 1));
    }

    /** Reports the leader that this node now knows, or 0 if it knows none. */
    void reportLeader(int leader) {
        long now = System.nanoTime();
        System.out.println("{\"event\":\"leader\",\"nanos\":" + now + ",\"leader\":" + leader + "}");
    }

    /**
     * Reports that this node has joined the election. This is needed for libraries that do not tell followers who
     * leads.
     */
    void reportJoined() {
        System.out.println("{\"event\":\"joined\",\"nanos\":" + System.nanoTime() + "}");
    }

    /**
     * Reports that this node has become the leader. This is needed for libraries that do not tell followers who leads.
     */
    void reportElected() {
        System.out.println("{\"event\":\"leads\",\"nanos\":" + System.nanoTime() + "}");
    }

    /** Reports that this node is no longer the leader. */
    void reportRevoked() {
        System.out.println("{\"event\":\"revoked\",\"nanos\":" + System.nanoTime() + "}");
    }

    /**
     * Blocks until this process is terminated or its parent has exited. {@code leave} is the action that leaves the
     * election gracefully. It runs as a shutdown hook, so it does not run after SIGKILL.
     */
    static void blockUntilExit(Runnable leave) throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(leave));
        exitAtEndOfInput();
    }

    /**
     * Waits until standard input is closed, and then exits this process. Standard input is a pipe from the parent
     * process, so it closes when the parent exits.
     */
    static void exitAtEndOfInput() throws IOException {
        while (System.in.read() >= 0) {
            // Discard the input, because only its end matters.
        }
        System.exit(0);
    }
}
