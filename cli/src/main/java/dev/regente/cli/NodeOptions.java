package dev.regente.cli;

import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Role;
import dev.regente.election.picocli.AlgorithmConverter;
import dev.regente.election.picocli.MemberOptions;
import dev.regente.election.picocli.NodeRoleConverter;
import dev.regente.election.picocli.PriorityConverter;
import dev.regente.election.picocli.SecurityOptions;
import dev.regente.election.picocli.TimingOptions;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a node that takes part in an election, for {@code regente node} and {@code regente run}. */
final class NodeOptions {
    @Option(names = "--id", required = true, paramLabel = "N", description = "The number of this node, 1 or more.")
    int id;

    @Option(
            names = "--peers",
            required = true,
            paramLabel = "1=HOST:PORT,...",
            description = "All nodes with this one, the same text on each; /observer after the address of an observer.")
    private String peers;

    @Option(
            names = "--cluster",
            defaultValue = "regente",
            description = "Its name; nodes of others are refused (regente).")
    String cluster;

    @Option(
            names = "--algorithm",
            defaultValue = "bully",
            converter = AlgorithmConverter.class,
            description = "Who is nominated: bully or ring (bully).")
    private Algorithm algorithm;

    @Mixin
    TimingOptions timing;

    @Option(
            names = "--priority",
            converter = PriorityConverter.class,
            description = "Priority (0). The highest is preferred as leader; ties go to the higher node number."
                    + " never: it only votes.")
    private Integer priority;

    @Option(
            names = "--role",
            converter = NodeRoleConverter.class,
            description = "What this node may do: voter, witness or observer (as in --peers, or voter).")
    private Role role;

    @Option(names = "--data", paramLabel = "DIR", description = "Directory for this node's votes.")
    Path data;

    @Option(names = "--volatile", description = "Keep nothing: a restarted node may break its promises.")
    private boolean volatileData;

    @Option(names = "--bind", paramLabel = "HOST:PORT", description = "Where to listen, if not as --peers says.")
    private String bind;

    @Mixin
    private SecurityOptions security;

    @Mixin
    private MemberOptions memberRights;

    /** Creates the description of the node. */
    ElectionBuilder describe() {
        if (data == null && !volatileData) {
            throw new IllegalArgumentException("give --data DIR, or --volatile for a node that forgets its promises");
        }
        ElectionBuilder builder = Election.builder(cluster).node(id).algorithm(algorithm);
        timing.describe(builder);
        try {
            builder.peers(peers);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--peers: " + e.getMessage());
        }
        if (priority != null) {
            builder.priority(priority);
        }
        if (role != null) {
            builder.role(role);
        }
        if (data != null) {
            builder.data(data);
        }
        if (volatileData) {
            builder.volatileData();
        }
        security.describe(builder);
        memberRights.describe(builder);
        if (bind != null) {
            builder.bind(bind);
        }
        return builder;
    }
}
