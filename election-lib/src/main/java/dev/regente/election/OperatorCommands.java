package dev.regente.election;

import static dev.regente.election.files.ShellWords.quote;

import dev.regente.election.founding.Voters;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.members.StoredMembersFormatter;
import dev.regente.election.members.StoredVotes;
import dev.regente.election.protocol.Configuration.Member;
import dev.regente.election.protocol.ElectionSettings.Times;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the commands in a node's messages from its settings, so that they work as printed. Each result can follow the
 * word "run".
 */
record OperatorCommands(ElectionConfig config, MemberOptions options, boolean hasNamedElections) {

    /** Returns only the name of an action, for another node, whose options this one does not know. */
    String name(String action) {
        return "'" + options.adminCommand() + " " + action + "'";
    }

    /** Only the application knows the names of its elections, so the command cannot replace their disk. */
    String replace() {
        return hasNamedElections ? "the application with replacesLostDisk()" : formatReplacement("replace");
    }

    String replaceByForce() {
        return hasNamedElections
                ? "the application with replacesLostDiskRiskingRepeatedTokens()"
                : formatReplacement("replace --force");
    }

    private String formatReplacement(String action) {
        return name(action + " --cluster " + quote(config.cluster()) + " --id "
                + config.self().number() + " --peers "
                + quote(StoredMembersFormatter.formatAsPeers(config.members())) + formatData() + " --safety "
                + ElectionEvent.toHyphenated(config.safety())
                + (config.algorithm() == Algorithm.BULLY ? "" : " --algorithm ring")
                + (config.bind().equals(ownAddress()) ? "" : " --bind " + quote(config.bind()))
                + formatTimes() + formatCredentials());
    }

    private String formatTimes() {
        boolean areUsual = config.heartbeat().toNanos() == Times.USUAL.heartbeatNanos()
                && config.timeout().toNanos() == Times.USUAL.timeoutNanos()
                && config.lease().toNanos() == Times.USUAL.leaseNanos();
        return areUsual
                ? ""
                : formatTime("--heartbeat", config.heartbeat())
                        + formatTime("--timeout", config.timeout())
                        + formatTime("--lease", config.lease());
    }

    private static String formatTime(String option, Duration time) {
        return " " + option + " "
                + BigDecimal.valueOf(time.toNanos(), 6).stripTrailingZeros().toPlainString() + "ms";
    }

    String forceAlone() {
        return name("force-alone" + formatData() + formatIdAndCredentials());
    }

    /** Returns the command for a directory whose stored voters lack this node. */
    String forceAloneAsOutsider() {
        return name("force-alone" + formatData() + " --peers " + quote(ownPlace()) + formatIdAndCredentials());
    }

    /** Returns the action that adds a node with the role and the address in the settings. */
    String formatAddition(NodeId id) {
        Member added = new Member(
                id, config.roster().member(id).role(), 0, config.addresses().get(id), 0);
        return "add " + quote(StoredMembersFormatter.formatAsPeers(List.of(added)));
    }

    /** Returns the command that stores the address in the settings. It asks the peers in the settings too. */
    String move() {
        return changeMembers("move " + quote(ownPlace()), config.members(), false);
    }

    /**
     * Returns the command for a change of members, without this node's certificate if the leader would refuse that.
     *
     * @param asked the nodes that the command asks for the leader
     */
    String changeMembers(String action, List<Member> asked, boolean wasRemoved) {
        String peers = asked.stream()
                .map(each -> each.id().number() + "=" + each.address())
                .collect(Collectors.joining(","));
        String command = action + " --cluster " + quote(config.cluster()) + " --peers " + quote(peers)
                + (config.timeout().toNanos() > Times.USUAL.timeoutNanos()
                        ? formatTime("--timeout", config.timeout())
                        : "");
        var entitled = options.memberRights().named();
        boolean isEntitled = !wasRemoved && (entitled.isEmpty() || entitled.contains(config.self()));
        if (isEntitled || !(config.security() instanceof Security.Certificates)) {
            return name(command + formatIdAndCredentials());
        }
        return name(command) + " on a member's machine, with that node's --id and --tls options"
                + (entitled.isEmpty() ? "" : " (a node of --members-changed-by)");
    }

    /** See {@link ElectionControl#isOnlyVoter}. */
    boolean isOnlyVoter() {
        return config.data()
                .flatMap(StoredVotes::readVoters)
                .orElseGet(() -> new Voters(config.members()))
                .isOnly(config.self());
    }

    /** Says what to do with a data directory that has a missing or damaged file. Blocks. */
    String adviseOnDamage() {
        boolean areVotersKnown = config.data().flatMap(StoredVotes::readVoters).isPresent();
        if (isOnlyVoter()) {
            return (areVotersKnown
                            ? ""
                            : "If the cluster has other voters, add them to this node's peers, and start it again. Otherwise: ")
                    + "Keep the directory, because nobody can replace the disk of the only voter. See \"One voter\" in"
                    + " docs/library/recovery.md";
        }
        return (areVotersKnown
                        ? ""
                        : "If no other voter is left, list only this node in its peers, and start it again. Otherwise: ")
                + "Move the directory away, keep it, and "
                + (config.roster().votes(config.self()) ? "run " + replace() : "start the node again");
    }

    private String ownAddress() {
        return config.addresses().get(config.self());
    }

    private String ownPlace() {
        return config.self().number() + "=" + ownAddress();
    }

    private String formatData() {
        return config.data().map(data -> formatFile("--data", data)).orElse("");
    }

    private String formatIdAndCredentials() {
        return (config.security() instanceof Security.Certificates
                        ? " --id " + config.self().number()
                        : "")
                + formatCredentials();
    }

    private String formatCredentials() {
        String words = "";
        if (config.security() instanceof Security.SharedKey it) {
            words = formatFile("--key", it.file());
        } else if (config.security() instanceof Security.Certificates it) {
            words = formatFile("--tls-cert", it.certificate())
                    + (it.key() == null
                            ? formatFile("--tls-password", it.password())
                            : formatFile("--tls-key", it.key()))
                    + formatFile("--tls-ca", it.authority());
        }
        return config.insecure() ? words + " --insecure" : words;
    }

    private static String formatFile(String option, Path file) {
        return " " + option + " " + quote(file);
    }
}
