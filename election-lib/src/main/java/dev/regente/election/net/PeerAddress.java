package dev.regente.election.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One address of a peer, with the results of resolving its host name. Each resolved socket address is called a target.
 * The {@link PeerDialler} performs the look-ups. Used on the event loop only.
 */
final class PeerAddress {
    static final long LOOKUP_INTERVAL_NANOS = 500_000_000;

    /**
     * The maximum number of concurrent look-ups. A DNS resolver retries a lost query only after about five seconds, so
     * this class starts new look-ups while an earlier look-up still hangs.
     */
    static final int MOST_RUNNING = 10;

    /**
     * How many letters of a host name {@link #varyLetterCase} changes to bypass the JVM's DNS cache. That gives enough
     * spellings for the 30 s during which the JVM caches an address.
     */
    private static final int RESPELLED_LETTERS = 6;

    /**
     * One look-up of the host name. {@code host} is the name with the letter case to use for this look-up, and later
     * look-ups have a higher {@code number}.
     */
    record Lookup(long number, String host) {}

    final Address address;
    private List<InetAddress> found = List.of();
    private @Nullable InetAddress lastWorking;
    private long started;
    private long startedNanos;
    private long newestAnswer;
    private int running;
    private boolean hasFailed;

    PeerAddress(Address address) {
        this.address = address;
        if (address.isLiteral()) {
            try {
                found = List.of(address.resolve());
            } catch (UnknownHostException e) {
                hasFailed = true;
            }
        }
    }

    /**
     * Returns the socket addresses to dial, which are the result of the last successful look-up. While look-ups fail,
     * the address at which the peer last answered is included too.
     */
    List<InetSocketAddress> listTargets() {
        List<InetAddress> hosts = new ArrayList<>(found);
        if (hasFailed && lastWorking != null && !hosts.contains(lastWorking)) {
            hosts.add(lastWorking);
        }
        return hosts.stream()
                .map(host -> new InetSocketAddress(host, address.port()))
                .toList();
    }

    /**
     * Records that the peer has answered at this target. Ignores a target that belongs to another address of the peer.
     */
    void recordSuccess(InetSocketAddress target) {
        if (listTargets().contains(target)) {
            lastWorking = target.getAddress();
        }
    }

    boolean isResolving() {
        return running > 0;
    }

    /** Says why {@link #listTargets} is empty. */
    String describeProblem() {
        return hasFailed
                ? "the name " + address.host() + " is unknown"
                : "the look-up of the name " + address.host() + " has not returned";
    }

    /**
     * Returns the look-up to start now, or null if none is due. The caller must pass its result to {@link
     * #finishLookup}.
     */
    @Nullable
    Lookup startLookup(long now) {
        if (address.isLiteral()
                || running >= MOST_RUNNING
                || (started > 0 && now - startedNanos < LOOKUP_INTERVAL_NANOS)) {
            return null;
        }
        running++;
        startedNanos = now;
        started++;
        // Every second look-up uses the original spelling, because some systems match the names in their hosts file
        // case-sensitively.
        return new Lookup(started, started % 2 == 1 ? address.host() : varyLetterCase(address.host(), started / 2));
    }

    /** Stores the result of a look-up, which is empty if it failed. Returns whether it found a new target. */
    boolean finishLookup(Lookup lookup, List<InetAddress> result) {
        running--;
        if (lookup.number() < newestAnswer) {
            return false;
        }
        List<InetSocketAddress> before = listTargets();
        hasFailed = result.isEmpty();
        if (!hasFailed) {
            newestAnswer = lookup.number();
            found = result;
        }
        return !before.containsAll(listTargets());
    }

    /**
     * Returns the host name with the case of some letters changed, differently for each {@code round}, in order to
     * bypass the JVM's DNS cache. DNS ignores case, but the cache does not. The cache keeps a failure for 10 s and an
     * address for 30 s. A library must not shorten these times, because they apply to the whole application.
     */
    static String varyLetterCase(String host, long round) {
        char[] spelling = host.toCharArray();
        List<Integer> letters = new ArrayList<>();
        for (int i = 0; i < spelling.length && letters.size() < RESPELLED_LETTERS; i++) {
            if (spelling[i] < 128 && Character.isLetter(spelling[i])) {
                letters.add(i);
            }
        }
        long flips = letters.isEmpty() ? 0 : 1 + round % ((1L << letters.size()) - 1);
        for (int bit = 0; bit < letters.size(); bit++) {
            int place = letters.get(bit);
            char letter = spelling[place];
            if ((flips >> bit & 1) == 1) {
                spelling[place] =
                        Character.isUpperCase(letter) ? Character.toLowerCase(letter) : Character.toUpperCase(letter);
            }
        }
        return new String(spelling);
    }
}
