package dev.regente.election.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Derives the names of a cluster's Leases. The names are stored in Kubernetes, so the scheme must never change.
 * Different inputs never get the same name.
 */
record LeaseNames(String cluster) {
    /** The name that the library uses if a node has only one election. */
    static final String SINGLE_ELECTION = "election";

    private static final int MAX_PART = 63;
    private static final int HASH_BYTES = 8;

    /** Returns the name of the Lease that stores the leader and the fencing token of the given election. */
    String electionLeaseName(String name) {
        return toNamePart(cluster) + (name.equals(SINGLE_ELECTION) ? "" : "." + toNamePart(name));
    }

    /** Returns the name of the Lease that all elections of the cluster share. */
    String stateLeaseName() {
        return toNamePart(cluster) + ".regente.state";
    }

    /**
     * Returns the name of one of the two Leases that each hold a copy of a job's scheduled runs; {@code copy} is 1 or
     * 2.
     */
    String slotsLeaseName(String job, int copy) {
        return toNamePart(cluster) + ".slots" + copy + "." + toNamePart(job);
    }

    /**
     * Converts a cluster, election or job name to a part of a Lease name. The name stays unchanged if Kubernetes allows
     * it and it has no dot or double hyphen. Any other name is simplified, and two hyphens and a hash are appended, so
     * that the result cannot collide with an unchanged name.
     */
    private static String toNamePart(String name) {
        if (name.length() <= MAX_PART && name.matches("[a-z0-9]+(-[a-z0-9]+)*")) {
            return name;
        }
        String readable = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        readable = readable.substring(0, Math.min(readable.length(), MAX_PART - 2 - 2 * HASH_BYTES))
                .replaceAll("^-|-$", "");
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(name.getBytes(UTF_8));
            return (readable.isEmpty() ? "x" : readable) + "--" + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available, although every JDK must provide it", e);
        }
    }
}
