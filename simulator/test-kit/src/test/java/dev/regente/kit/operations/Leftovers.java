package dev.regente.kit.operations;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/** Finds what the closed nodes of a cluster still hold. */
final class Leftovers {
    private Leftovers() {}

    /** Call it on a thread of the episode's group. */
    static Optional<String> find(Cluster cluster) {
        int connections = cluster.relays.countOpenConnections();
        if (connections > 0) {
            return Optional.of(connections + " connections are open");
        }
        return cluster.machines.stream()
                .flatMap(each -> findSocket(each).stream())
                .findFirst()
                .or(Leftovers::findThread)
                .or(() -> findOpenFile(cluster.directory));
    }

    private static Optional<String> findSocket(Machine machine) {
        try {
            new ServerSocket(machine.port, 1, InetAddress.getLoopbackAddress()).close();
        } catch (IOException e) {
            return Optional.of("the port of " + machine + " is in use");
        }
        return machine.database.openConnectionCount() == 0
                ? Optional.empty()
                : Optional.of(machine + " has a connection to the database");
    }

    /** All nodes of the process share the thread that writes the log. */
    private static Optional<String> findThread() {
        Thread[] threads = new Thread[1000];
        return Arrays.stream(threads, 0, Thread.currentThread().getThreadGroup().enumerate(threads))
                .map(Thread::getName)
                .filter(name -> name.startsWith("regente") && !name.startsWith("regente-log"))
                .map(name -> "the thread " + name + " runs")
                .findFirst();
    }

    /** Only Linux shows the open files. */
    private static Optional<String> findOpenFile(Path directory) {
        for (File descriptor : Objects.requireNonNullElse(new File("/proc/self/fd").listFiles(), new File[0])) {
            try {
                Path file = Files.readSymbolicLink(descriptor.toPath());
                if (file.startsWith(directory)) {
                    return Optional.of(file + " is open");
                }
            } catch (IOException ignored) {
                // The file was closed meanwhile.
            }
        }
        return Optional.empty();
    }
}
