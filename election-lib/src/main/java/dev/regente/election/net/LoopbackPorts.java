package dev.regente.election.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds free ports for nodes that all run on one machine, in a test or a demonstration. Thread-safe.
 *
 * <p>The ports are below the ephemeral range, from which the operating system picks the ports of outgoing connections.
 * Otherwise an outgoing connection could get the port of a node that is down, and the node could not restart.
 *
 * <p>To reserve port N, this class locks byte N of an empty temporary file that all processes of the same user share.
 * Programs that do not use this class ignore these locks, so start the nodes soon after finding the ports.
 */
public final class LoopbackPorts {
    private static final int LOWEST = 20_000;
    private static final int HIGHEST = 32_000;
    private static final int MAX_RESERVED = 200;

    /**
     * The file locks that reserve the ports which this process found most recently, oldest first. The operating system
     * releases them when the process exits.
     */
    private static final Deque<FileLock> RESERVED = new ArrayDeque<>();

    private static @Nullable FileChannel locks;

    private LoopbackPorts() {}

    /**
     * Finds {@code count} free ports of the loopback address, all different.
     *
     * @throws IOException if there are not enough free ports
     */
    public static synchronized List<Integer> find(int count) throws IOException {
        List<Integer> found = new ArrayList<>();
        int start = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST);
        for (int i = 0; i < HIGHEST - LOWEST && found.size() < count; i++) {
            int port = LOWEST + (start - LOWEST + i) % (HIGHEST - LOWEST);
            if (tryReserve(port)) {
                found.add(port);
            }
        }
        if (found.size() < count) {
            throw new IOException("cannot find " + count + " free ports between " + LOWEST + " and " + HIGHEST);
        }
        return found;
    }

    /**
     * Finds a number that gives a free port when any of these different offsets is added to it.
     *
     * @throws IOException if there is none
     */
    public static synchronized int findBase(List<Integer> offsets) throws IOException {
        int start = ThreadLocalRandom.current().nextInt(HIGHEST - LOWEST);
        for (int i = 0; i < HIGHEST - LOWEST; i++) {
            int base = LOWEST + (start + i) % (HIGHEST - LOWEST);
            List<Integer> ports = offsets.stream().map(offset -> base + offset).toList();
            if (ports.stream().allMatch(port -> port >= LOWEST && port < HIGHEST)
                    && ports.stream().allMatch(LoopbackPorts::tryReserve)) {
                return base;
            }
        }
        throw new IOException(
                "cannot find free ports at the offsets " + offsets + " between " + LOWEST + " and " + HIGHEST);
    }

    /**
     * Finds {@code count} free ports, and returns a list of peers with the ids 1 to {@code count} on these ports. The
     * list has the format that an election's builder accepts: {@code 1=127.0.0.1:20481,2=...}
     *
     * @throws IOException if there are not enough free ports
     */
    public static String peers(int count) throws IOException {
        return peers(find(count));
    }

    /**
     * Returns a list of peers like {@link #peers(int)}, but with ephemeral ports, which the operating system chooses.
     * Such ports do not collide with the fixed ports of other programs. Use them only for nodes that never restart.
     */
    public static String findEphemeralPeers(int count) throws IOException {
        Set<Integer> ports = new HashSet<>();
        while (ports.size() < count) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                ports.add(socket.getLocalPort());
            }
        }
        return peers(List.copyOf(ports));
    }

    /** Formats the ports as a list of peers, numbered from 1. */
    private static String peers(List<Integer> ports) {
        return IntStream.rangeClosed(1, ports.size())
                .mapToObj(id -> id + "=127.0.0.1:" + ports.get(id - 1))
                .collect(Collectors.joining(","));
    }

    /** Reserves a port. Returns false if the port is in use, or this process or another one has reserved it. */
    private static boolean tryReserve(int port) {
        try {
            if (locks == null || !locks.isOpen()) {
                Path file = Path.of(
                        System.getProperty("java.io.tmpdir"), "regente-ports-" + System.getProperty("user.name"));
                locks = FileChannel.open(
                        file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            }
            FileLock lock = locks.tryLock(port, 1, false);
            if (lock == null) {
                return false;
            } else if (!isFree(port)) {
                lock.release();
                return false;
            }
            RESERVED.add(lock);
            if (RESERVED.size() > MAX_RESERVED) {
                RESERVED.remove().release();
            }
            return true;
        } catch (OverlappingFileLockException e) {
            return false;
        } catch (IOException | InvalidPathException e) {
            // Even without the lock file, a free port is very likely to stay free.
            return isFree(port);
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
