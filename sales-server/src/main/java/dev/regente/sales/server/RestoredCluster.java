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
 * The members of the cluster from which a backup was made. A restore leaves them in the file {@code restored} of the data directory, which
 * also tells the node that it belongs to a new cluster.
 *
 * @param peers the members as a value of {@code --peers}; empty if they were never changed
 * @param removed the numbers that were removed before the backup
 */
record RestoredCluster(String peers, Set<Integer> removed) {
    static final String FILE = "restored";
    static final RestoredCluster UNCHANGED = new RestoredCluster("", Set.of());

    /** Returns what a backup of this data directory has to know of the members. */
    static RestoredCluster ofNode(Path data) throws IOException {
        RestoredCluster earlier = read(data).orElse(UNCHANGED);
        Optional<Members.Stored> stored = Members.stored(data);
        if (stored.isEmpty()) {
            return earlier;
        }
        Set<Integer> removed = new TreeSet<>(earlier.removed);
        removed.addAll(stored.get().removed());
        String peers = stored.get().peers();
        removed.removeIf(number -> ("," + peers).contains("," + number + "="));
        return new RestoredCluster(peers, removed);
    }

    /**
     * Reads the file of a data directory; empty if no backup was restored into it.
     *
     * @throws IllegalArgumentException if it cannot be read
     */
    static Optional<RestoredCluster> read(Path data) {
        Path file = data.resolve(FILE);
        try {
            return Files.exists(file) ? Optional.of(parse(Files.readString(file))) : Optional.empty();
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + DatabaseException.reason(e), e);
        }
    }

    /** Reads the form of {@link #text}. An empty text stands for members that were never changed. */
    static RestoredCluster parse(String text) {
        List<String> lines = text.strip().lines().toList();
        if (lines.isEmpty()) {
            return UNCHANGED;
        }
        if (lines.size() != 2
                || !lines.get(0).startsWith("peers ")
                || !lines.get(1).matches("removed( [0-9]{1,9})*")) {
            throw new IllegalArgumentException("the members of the backup, in the file '" + FILE
                    + "' of the data directory, are damaged: empty that file, and give the members with --peers");
        }
        return new RestoredCluster(
                lines.get(0).substring("peers ".length()),
                Stream.of(lines.get(1).split(" ")).skip(1).map(Integer::valueOf).collect(Collectors.toSet()));
    }

    String text() {
        String numbers = removed.stream().sorted().map(each -> " " + each).collect(Collectors.joining());
        return peers.isEmpty() ? "" : "peers " + peers + "\nremoved" + numbers + "\n";
    }

    /** Writes the file of a data directory; durable on return. */
    void write(Path data) throws IOException {
        Path file = data.resolve(FILE);
        Files.writeString(file, text(), StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        PrivateFiles.giveToOwnerOfDirectory(file);
    }

    /**
     * Whether these members take the place of the options. They do only if the options are surely out of date: they name a voter that was
     * removed, and this node is where it was. Any other options may be meant, as on other machines or for fewer nodes.
     */
    boolean replaces(ElectionConfig options) {
        String place = options.self().number() + "=" + options.addresses().get(options.self());
        boolean isWhereItWas = Stream.of(peers.split(",")).anyMatch(each -> (each + "/").startsWith(place + "/"));
        return isWhereItWas
                && options.roster().voters().stream().map(NodeId::number).anyMatch(removed::contains);
    }

    /** Whether the restored cluster has changed its members since. They override both the options and the backup. */
    private static boolean hasStoredMembers(Path data) {
        try {
            return Members.stored(data).isPresent();
        } catch (IOException e) {
            // the start reports it
            return false;
        }
    }

    /** What the operator should know about these options; empty if they name the voters of the backup. */
    Optional<String> advice(ElectionConfig options, Path data) {
        if (hasStoredMembers(data)) {
            return Optional.empty();
        }
        if (replaces(options)) {
            return Optional.of(
                    "--peers names a voter that was removed before the backup, so this node takes the members"
                            + " of the backup. Give all nodes --peers " + peers
                            + "; if you mean the options as they are, empty "
                            + data.resolve(FILE) + " on all nodes");
        }
        boolean isObserverByMistake = !options.roster().votes(options.self())
                && Stream.of(peers.split(","))
                        .anyMatch(
                                each -> each.startsWith(options.self().number() + "=") && !each.contains("/observer"));
        return isObserverByMistake
                ? Optional.of(
                        "--peers lists this node as an observer, but it had a vote at the time of the backup. Start"
                                + " all nodes with --peers " + peers + ", or give the command: regente server add "
                                + options.self().number() + "="
                                + options.addresses().get(options.self()))
                : Optional.empty();
    }
}
