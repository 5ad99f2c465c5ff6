package dev.regente.sales.server;

import dev.regente.election.ElectionConfig;
import dev.regente.election.Members;
import dev.regente.election.kernel.NodeId;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.database.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster's member list as recorded in a backup. The restore command writes this list to a file named {@code
 * restored} in the data directory. From the existence of that file, the node also knows that it belongs to a new
 * cluster.
 *
 * @param peers the members in the format of {@code --peers}; empty if the membership was never changed
 * @param removed the ids of the nodes that were removed before the backup
 */
record BackupMembership(String peers, Set<Integer> removed) {
    static final String FILE = "restored";
    static final BackupMembership UNCHANGED = new BackupMembership("", Set.of());

    /** Returns the membership to record in a backup of this data directory. */
    static BackupMembership readForBackup(Path data) throws IOException {
        BackupMembership earlier = readRestoredFile(data).orElse(UNCHANGED);
        Optional<Members.Stored> stored = Members.stored(data);
        if (stored.isEmpty()) {
            return earlier;
        }
        Set<Integer> removed = new TreeSet<>(earlier.removed);
        removed.addAll(stored.get().removed());
        String peers = stored.get().peers();
        removed.removeIf(number -> ("," + peers).contains("," + number + "="));
        return new BackupMembership(peers, removed);
    }

    /**
     * Reads the file {@code restored} in a data directory. Returns empty if no backup was restored into that directory.
     *
     * @throws IllegalArgumentException if the file cannot be read
     */
    static Optional<BackupMembership> readRestoredFile(Path data) {
        Path file = data.resolve(FILE);
        try {
            return Files.exists(file) ? Optional.of(parse(Files.readString(file))) : Optional.empty();
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + DatabaseException.describeReason(e), e);
        }
    }

    /** Parses the format of {@link #format}. An empty text means that the membership was never changed. */
    static BackupMembership parse(String text) {
        List<String> lines = text.strip().lines().toList();
        if (lines.isEmpty()) {
            return UNCHANGED;
        }
        if (lines.size() != 2
                || !lines.get(0).startsWith("peers ")
                || !lines.get(1).matches("removed( [0-9]{1,9})*")) {
            throw new IllegalArgumentException("the backup's member list in the file '" + FILE
                    + "' in the data directory is damaged. Empty that file, and set the members with --peers");
        }
        return new BackupMembership(
                lines.get(0).substring("peers ".length()),
                Stream.of(lines.get(1).split(" ")).skip(1).map(Integer::valueOf).collect(Collectors.toSet()));
    }

    String format() {
        String numbers = removed.stream().sorted().map(each -> " " + each).collect(Collectors.joining());
        return peers.isEmpty() ? "" : "peers " + peers + "\nremoved" + numbers + "\n";
    }

    /** Writes the file {@code restored} in a data directory. The file is durable when this method returns. */
    void writeRestoredFile(Path data) throws IOException {
        Path file = data.resolve(FILE);
        Files.writeString(file, format(), StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        PrivateFiles.copyOwnerFromParent(file);
    }

    /**
     * Returns whether the backup's member list overrides {@code --peers}. That is the case only if {@code --peers} is
     * clearly outdated: the option names a voter that was removed, and this node has the same address as in the backup.
     * Any other difference may be intended, for example when restoring on other machines or on fewer nodes.
     *
     * @param options the configuration that the command line gives, including {@code --peers}
     */
    boolean overridesPeers(ElectionConfig options) {
        String place = options.self().number() + "=" + options.addresses().get(options.self());
        boolean hasSameAddress = Stream.of(peers.split(",")).anyMatch(each -> (each + "/").startsWith(place + "/"));
        return hasSameAddress
                && options.roster().voters().stream().map(NodeId::number).anyMatch(removed::contains);
    }

    /**
     * Returns whether the membership was changed after the restore. The member list that the election has stored then
     * overrides both the options and the backup.
     */
    private static boolean hasStoredMembers(Path data) {
        try {
            return Members.stored(data).isPresent();
        } catch (IOException e) {
            // The election reports an unreadable directory when it starts.
            return false;
        }
    }

    /**
     * Returns a warning if {@code --peers} conflicts with the backup's membership; empty if there is nothing to report.
     */
    Optional<String> findPeersWarning(ElectionConfig options, Path data) {
        if (hasStoredMembers(data)) {
            return Optional.empty();
        }
        if (overridesPeers(options)) {
            return Optional.of("--peers names a voter that was removed before the backup, so this node uses the"
                    + " backup's members instead. Start all nodes with --peers " + peers
                    + ". If your --peers is intended, empty the file "
                    + data.resolve(FILE) + " on all nodes");
        }
        boolean isObserverByMistake = !options.roster().votes(options.self())
                && Stream.of(peers.split(","))
                        .anyMatch(
                                each -> each.startsWith(options.self().number() + "=") && !each.contains("/observer"));
        return isObserverByMistake
                ? Optional.of("--peers lists this node as an observer, but it was a voter at the time of"
                        + " the backup. Start all nodes with --peers " + peers
                        + ", or see \"Add a machine\" in docs/sales/operations.md")
                : Optional.empty();
    }
}
