package dev.regente.election.runtime;

import static dev.regente.election.platform.ShellWords.quote;

import dev.regente.election.confirmation.Voters;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.ElectionSettings.Times;
import dev.regente.election.protocol.MemberList.Member;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the commands in a node's messages from its settings, so that they work as printed. Each result can follow the
 * word "run".
 *
 * @param program the words with which each command begins
 * @param times the times as they were set; {@code settings} may have a shorter timeout
 * @param members the members in the node's settings
 * @param bind the address at which the node listens
 * @param data the node's data directory, if it has one
 * @param security how a command authenticates itself
 */
public record OperatorCommands(
        String program,
        String cluster,
        ElectionSettings settings,
        Times times,
        boolean usesRing,
        List<Member> members,
        String bind,
        Optional<Path> data,
        SecurityOptions security,
        boolean hasNamedElections) {

    /**
     * The options that name a node's key or certificate.
     *
     * @param words the options, each after a space
     * @param rights who may change the members
     */
    public record SecurityOptions(String words, boolean hasCertificate, MembershipPermissions rights) {}

    /** Returns only the name of an action, for another node, whose options this one does not know. */
    String name(String action) {
        return "'" + program + " " + action + "'";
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
        return name(action + " --cluster " + quote(cluster) + " --id "
                + settings.self().number() + " --peers "
                + quote(StoredMembersFormatter.formatAsPeers(members)) + formatData() + " --safety "
                + settings.safety().name().toLowerCase(Locale.ROOT)
                + (usesRing ? " --algorithm ring" : "")
                + (bind.equals(ownAddress()) ? "" : " --bind " + quote(bind))
                + formatTimes() + security.words());
    }

    private String formatTimes() {
        boolean areUsual = times.heartbeatNanos() == Times.USUAL.heartbeatNanos()
                && times.timeoutNanos() == Times.USUAL.timeoutNanos()
                && times.leaseNanos() == Times.USUAL.leaseNanos();
        return areUsual
                ? ""
                : formatTime("--heartbeat", times.heartbeatNanos())
                        + formatTime("--timeout", times.timeoutNanos())
                        + formatTime("--lease", times.leaseNanos());
    }

    private static String formatTime(String option, long nanos) {
        return " " + option + " "
                + BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString() + "ms";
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
        Member added = new Member(id, findMember(id).role(), 0, findMember(id).address(), 0);
        return "add " + quote(StoredMembersFormatter.formatAsPeers(List.of(added)));
    }

    /** Returns the command that stores the address in the settings. It asks the peers in the settings too. */
    String move() {
        return changeMembers("move " + quote(ownPlace()), members, false);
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
        String command = action + " --cluster " + quote(cluster) + " --peers " + quote(peers)
                + (times.timeoutNanos() > Times.USUAL.timeoutNanos()
                        ? formatTime("--timeout", times.timeoutNanos())
                        : "");
        var entitled = security.rights().named();
        boolean isEntitled = !wasRemoved && (entitled.isEmpty() || entitled.contains(settings.self()));
        if (isEntitled || !security.hasCertificate()) {
            return name(command + formatIdAndCredentials());
        }
        return name(command) + " on a member's machine, with that node's --id and --tls options"
                + (entitled.isEmpty() ? "" : " (a node of --members-changed-by)");
    }

    /** Returns whether the stored members, or else the settings, make this node the only voter. Blocks. */
    public boolean isOnlyVoter() {
        return data.flatMap(StoredVotes::readVoters)
                .orElseGet(() -> new Voters(members))
                .isOnly(settings.self());
    }

    /** Says what to do with a data directory that has a missing or damaged file. Blocks. */
    public String adviseOnDamage() {
        boolean areVotersKnown = data.flatMap(StoredVotes::readVoters).isPresent();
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
                + (settings.roster().votes(settings.self()) ? "run " + replace() : "start the node again");
    }

    private String ownAddress() {
        return findMember(settings.self()).address();
    }

    private Member findMember(NodeId id) {
        return members.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
    }

    private String ownPlace() {
        return settings.self().number() + "=" + ownAddress();
    }

    private String formatData() {
        return data.map(directory -> formatFile("--data", directory)).orElse("");
    }

    private String formatIdAndCredentials() {
        return (security.hasCertificate() ? " --id " + settings.self().number() : "") + security.words();
    }

    /** Returns an option with a path, after a space. */
    public static String formatFile(String option, Path file) {
        return " " + option + " " + quote(file);
    }
}
