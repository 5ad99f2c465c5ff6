package dev.regente.election.runtime;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.AdminRequest;
import dev.regente.election.net.Mesh;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.LogPhrases;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.MemberList.Member;
import dev.regente.election.protocol.TerminalText;
import dev.regente.election.runtime.MemberAnswer.Done;
import dev.regente.election.runtime.MemberAnswer.ListedMember;
import dev.regente.election.runtime.MemberAnswer.Listing;
import dev.regente.election.runtime.MemberAnswer.Outside;
import dev.regente.election.runtime.MemberAnswer.Redirect;
import dev.regente.election.runtime.MemberAnswer.Refused;
import dev.regente.election.runtime.MemberAnswer.Wait;
import dev.regente.election.runtime.MemberRequest.Add;
import dev.regente.election.runtime.MemberRequest.Change;
import dev.regente.election.runtime.MemberRequest.Move;
import dev.regente.election.runtime.MemberRequest.Remove;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles operators' requests to show or change the cluster's member list.
 *
 * <p>A change takes several steps, and the client repeats its request until the change is done. At each request, the
 * leader takes the next step if it can, and answers with what it is waiting for. So a change can be interrupted,
 * repeated, and continued by the next leader. Used on the event loop only.
 *
 * <p>Peers recognize a node's {@linkplain dev.regente.election.confirmation disk} by its identity.
 */
public final class MemberService {
    private static final Log LOG = Log.of(MemberService.class);

    /** The functions of the election that this service uses. They are called on the event loop. */
    public interface Host {
        /**
         * Returns the members with their addresses: the list from the latest change, or the configured list if there
         * has been no change.
         */
        List<Member> members();

        /** Returns why the member list of this cluster can never change; empty if it can. */
        Optional<String> findReasonMembersAreFixed();

        /**
         * Returns why one of the application's attached state machines cannot switch to the member list {@code next}
         * yet; empty if all of them can.
         */
        Optional<String> findReasonToWait(Roster next);

        /** Returns why this node takes no part until an operator acts; empty if it does, or will by itself. */
        Optional<String> findReasonToStayOut();

        /** Returns whether this node runs an attached state machine whose writes the election protects. */
        boolean protectsWrites();

        /** Passes a request to the kernel, which handles it at once. */
        void ask(Ask ask);
    }

    /**
     * What a peer's greeting has shown.
     *
     * @param isCopy whether its data directory has ever been restored or moved. The boot number does not show whether
     *     it has regained its vote since, so the leader assumes that it has not
     */
    private record Confirmation(MemberList.Id storedList, boolean isCopy) {}

    /**
     * A command that removes this node while it leads.
     *
     * @param lastNanos the time of its latest request, or of this node's election if that is later, because the command
     *     sends no request while nobody leads
     */
    private record OwnRemoval(LeaderRemoval removal, long lastNanos) {}

    private final NodeId self;
    private final ElectionKernel kernel;
    private final NodeLoop loop;
    private final MembershipPermissions rights;
    private final Host host;
    private final MajorityCheck majority;
    /** The peers that have greeted this node as their leader on the present connection. */
    private final Map<NodeId, Confirmation> confirmations = new HashMap<>();
    /** Why the kernel refused the last change; empty if the kernel accepted it. */
    private String refused = "";

    private @Nullable OwnRemoval ownRemoval;
    private String lastLogged = "";

    /**
     * Creates the service for one election.
     *
     * @param barrierNanos how long a voter honours a leader's lease; 0 without leases
     */
    public MemberService(
            NodeId self,
            ElectionKernel kernel,
            NodeLoop loop,
            MembershipPermissions rights,
            Host host,
            long barrierNanos) {
        this.majority = new MajorityCheck(self, kernel, loop, barrierNanos);
        this.self = self;
        this.kernel = kernel;
        this.loop = loop;
        this.rights = rights;
        this.host = host;
    }

    /**
     * Records the kernel's answer to the last change: the reason for a refusal, or an empty string if the kernel
     * accepted the change.
     */
    public void onChangeEnded(String reason) {
        refused = reason;
    }

    /** Records that this node has become the leader. */
    public void onElected(long nanos) {
        if (ownRemoval != null) {
            ownRemoval = new OwnRemoval(ownRemoval.removal(), nanos);
        }
    }

    /** Forgets what a peer has confirmed on an earlier connection, because it may have another disk now. */
    public void onPeerConnected(NodeId peer) {
        confirmations.remove(peer);
    }

    /** Records the confirmation of a peer that greets this node as its leader. */
    public void onElectionMessage(NodeId from, ElectionMessage message) {
        if (message.body() instanceof ElectionMessage.Greeting greeting && self.equals(greeting.leader())) {
            confirmations.put(from, new Confirmation(message.memberList(), message.boot() >= TermRecord.Disk.LEAP));
        }
    }

    /** Decodes a request, handles it, and returns the encoded answer. */
    public String answer(String question, AdminRequest.AdminClientIdentity asker) {
        try {
            return MemberCodec.encode(answer(MemberCodec.decodeRequest(question), asker));
        } catch (IllegalArgumentException e) {
            return MemberCodec.encode(new Refused(e.getMessage()));
        }
    }

    private MemberAnswer answer(MemberRequest request, AdminRequest.AdminClientIdentity asker) {
        if (findMember(self).isEmpty()) {
            Map<NodeId, String> addresses = new LinkedHashMap<>();
            host.members().forEach(each -> addresses.put(each.id(), each.address()));
            return new Outside(addresses);
        }
        if (!(request instanceof Change change)) {
            return listMembers();
        }
        if (kernel.token() == 0) {
            return Optional.ofNullable(kernel.leader())
                    .filter(leader -> !leader.equals(self))
                    .flatMap(this::findMember)
                    .<MemberAnswer>map(leader -> new Redirect(leader.id(), leader.address()))
                    .orElse(Wait.NO_LEADER);
        }
        MemberAnswer answer = rights.findRefusalReason(
                        asker, change, kernel.termRecord().collectRemovedMembers())
                .or(host::findReasonMembersAreFixed)
                .<MemberAnswer>map(Refused::new)
                .orElseGet(() -> advanceChange(change));
        logChangeRequest(change, asker, answer);
        return answer;
    }

    /** Logs a change request with its sender when it first arrives, and again with its result. */
    private void logChangeRequest(Change change, AdminRequest.AdminClientIdentity asker, MemberAnswer answer) {
        String outcome = answer instanceof Wait ? "" : ": " + MemberCodec.encode(answer);
        String line = TerminalText.replaceUnsafe(asker + " asks to " + MemberCodec.encode(change) + outcome, " ");
        if (!line.equals(lastLogged)) {
            lastLogged = line;
            LOG.info("{}: {}", self, line);
        }
    }

    private Optional<Member> findMember(NodeId id) {
        return host.members().stream().filter(each -> each.id().equals(id)).findFirst();
    }

    private Listing listMembers() {
        Map<NodeId, String> links = loop.describeLinks();
        List<ListedMember> lines = new ArrayList<>();
        for (Member each : host.members()) {
            String leads = each.id().equals(kernel.leader()) ? ListedMember.LEADS : "";
            lines.add(new ListedMember(
                    each.id(),
                    findRole(each),
                    each.address(),
                    leads + describeState(each, links),
                    loop.instanceNames().getOrDefault(each.id(), "")));
        }
        boolean changes = kernel.token() > 0 && kernel.memberList() != null;
        return new Listing(lines, changes ? List.copyOf(kernel.findVotersAwaitedForChange()) : List.of());
    }

    private Roster.Role findRole(Member listed) {
        return listed.findIn(kernel.roster()).role();
    }

    private String describeState(Member member, Map<NodeId, String> links) {
        if (member.id().equals(self)) {
            List<NodeId> ignoring = kernel.findIgnoringVoters();
            if (kernel.isStale()) {
                return ListedMember.STALE;
            }
            Optional<String> reason = host.findReasonToStayOut();
            if (reason.isPresent()) {
                return ListedMember.NO_PART + TerminalText.replaceUnsafe(reason.get(), " ");
            }
            return ignoring.isEmpty()
                    ? "answers"
                    : ListedMember.IGNORED + LogPhrases.formatNodes(ignoring)
                            + " (another data directory is known there; see its log)";
        }
        String link = links.getOrDefault(member.id(), "unknown here");
        boolean isSilent = kernel.token() > 0
                && member.votes()
                && link.equals(Mesh.CONNECTED)
                && !kernel.isAcknowledgedBy(member.id(), NanoClock.nanos());
        return isSilent ? "connected, but does not vote" : link;
    }

    // ------------------------------------------------------------------ changes

    private MemberAnswer advanceChange(Change change) {
        if (kernel.memberList() == null) {
            return requestChange(
                    host.members(), "waiting for the nodes to store the current list of members before the change");
        }
        Set<NodeId> behind = kernel.findVotersAwaitedForChange();
        if (!behind.isEmpty()) {
            return new Wait("a majority of the voters must store the current list of members before the next change;"
                    + " waiting for " + behind);
        }
        if (change instanceof Add add) {
            return addMember(add);
        }
        return change instanceof Move move ? changeMemberAddress(move) : removeMember((Remove) change);
    }

    /**
     * Takes the next step to add a node. It joins as an observer, and becomes a voter only once it is connected and
     * has the leader's member list, so that a node that cannot vote does not weaken the majority.
     */
    private MemberAnswer addMember(Add add) {
        NodeId id = add.id();
        Member present = findMember(id).orElse(null);
        if (present == null
                && add.unlessRemoved()
                && kernel.memberList().history().removed().contains(id)) {
            return new Refused(id + " was removed, so it does not return by itself: give this machine a new number, or"
                    + " add it with the command in its log");
        }
        if (present == null) {
            List<Member> members = new ArrayList<>(host.members());
            members.add(new Member(id, Roster.Role.OBSERVER, 0, add.address(), 0));
            return refuseIfAddressInUse(add.address())
                    .or(() -> refuseIfDiskDiffers(add))
                    .orElseGet(() -> requestChange(
                            members,
                            id + " joins as an observer" + (add.role() == Roster.Role.OBSERVER ? "" : " first")));
        }
        if (!present.address().equals(add.address())) {
            return new Refused(id + " is a member at " + present.address()
                    + ": give a new machine a new number, or use 'move' if the same disk has a new address");
        }
        if (present.role() == add.role()) {
            return new Done();
        }
        if (present.votes()) {
            return new Refused(id + " is a " + MemberCodec.formatRole(present.role())
                    + " already: to change its role, remove it first");
        }
        String link = loop.describeLinks().getOrDefault(id, "not connected");
        if (!link.equals(Mesh.CONNECTED)) {
            return new Wait(id + " must connect before it gets a vote (" + link + "): start it with "
                    + MemberClient.AS_NEW_NODE);
        }
        if (kernel.ignores(id) && !add.force()) {
            // No refusal, because this passes by itself if the peer only has to learn that it runs on a copy.
            return new Wait(id + " would never vote while the leader ignores it, for its history of members or as a"
                    + " clone. If this lasts, stop it, remove it, and add its machine with a new number and an empty"
                    + " directory. " + MemberClient.CHECK_DATA);
        }
        long disk = hasDifferentDisk(id) ? loop.getPeerDirectoryId(id) : 0;
        List<Member> members = replaceMember(new Member(id, add.role(), present.priority(), add.address(), disk));
        return refuseIfDiskDiffers(add)
                .or(() -> add.force() ? Optional.empty() : checkNewVoter(id, members))
                .orElseGet(() -> requestChange(members, id + " gets its vote"));
    }

    /**
     * Returns empty if the observer may get its vote. It must first confirm that it follows this leader with the current
     * member list. That the kernel does not ignore the observer proves nothing, because the two may not have compared
     * their lists yet. An observer with another history neither adopts the list nor follows.
     */
    private Optional<MemberAnswer> checkNewVoter(NodeId observer, List<Member> next) {
        Confirmation confirmation = confirmations.get(observer);
        if (confirmation == null
                || !confirmation.storedList().equals(kernel.memberList().id())) {
            host.ask(new ElectionAsk.RequestGreeting(observer));
            return Optional.of(new Wait(observer + " must confirm that it has stored the leader's list of members"
                    + " before it gets a vote; if this lasts, see its log"));
        }
        if (confirmation.isCopy()
                && host.protectsWrites()
                && next.stream().filter(Member::votes).count() == 2) {
            return Optional.of(new Refused(observer + " was once moved or restored, so it may be unable to vote as"
                    + " one of two voters, and then nobody would lead: stop it, remove it, and add its machine with a new"
                    + " number and an empty directory. " + MemberClient.CHECK_DATA));
        }
        return majority.check(next, observer, confirmation.isCopy());
    }

    /**
     * Returns whether a connected node uses a different data directory from the one that is recorded for its node
     * number.
     */
    private boolean hasDifferentDisk(NodeId id) {
        return loop.usesOtherDirectory(id, kernel.findKnownDiskIdentity(id));
    }

    private Optional<MemberAnswer> refuseIfDiskDiffers(Add add) {
        if (add.force() || add.role() == Roster.Role.OBSERVER || !hasDifferentDisk(add.id())) {
            return Optional.empty();
        }
        return Optional.of(new Refused(add.id()
                + " has another disk (data directory) than the one recorded for this node number, so it gets no"
                + " vote: give the new machine a new number, or add it with --force if the earlier disk is "
                + "gone for good"));
    }

    private MemberAnswer removeMember(Remove remove) {
        NodeId id = remove.id();
        Member leaving = findMember(id).orElse(null);
        if (leaving == null) {
            // A majority has stored the removal. Otherwise the node would only miss the leader's heartbeats.
            if (loop.isConnected(id)) {
                host.ask(new ElectionAsk.TellMembers(id));
            }
            return new Done();
        }
        List<Member> members = new ArrayList<>(host.members());
        members.remove(leaving);
        if (members.stream().noneMatch(each -> findRole(each) == Roster.Role.VOTER)) {
            return new Refused(id + " is the only node that may lead, so it cannot be removed");
        }
        Optional<MemberAnswer> obstacle = remove.force() ? Optional.empty() : majority.check(members, id, false);
        return obstacle.orElseGet(
                () -> id.equals(self) ? transferLeadership(members) : requestChange(members, id + " leaves"));
    }

    /**
     * Transfers leadership, because a leader does not remove itself. The next leader removes this node. Refuses once
     * every possible successor has failed to win during this command.
     */
    private MemberAnswer transferLeadership(List<Member> remaining) {
        long now = NanoClock.nanos();
        boolean isSameCommand = ownRemoval != null && now - ownRemoval.lastNanos() < MajorityCheck.COMMAND_GAP_NANOS;
        LeaderRemoval removal = isSameCommand ? ownRemoval.removal() : new LeaderRemoval(now);
        ownRemoval = new OwnRemoval(removal, now);
        Map<NodeId, Long> failed = kernel.findFailedSuccessors(now);
        if (!failed.isEmpty() && failed.values().stream().allMatch(nanos -> nanos - removal.sinceNanos() > 0)) {
            ownRemoval = null;
            return new Refused(Refused.NO_SUCCESSOR + failed.keySet() + " got the leadership and failed to win the"
                    + " election, so " + self + " goes on leading. Check their disks and their links to the other"
                    + " voters, and repeat the command");
        }
        Optional<String> reason = host.findReasonToWait(new MemberList(0, 0, remaining).toRoster(self));
        if (reason.isPresent()) {
            Roster members = kernel.memberList().toRoster(self);
            removal.chooseTransfer(
                            self,
                            kernel,
                            members,
                            next -> host.findReasonToWait(next).isEmpty(),
                            now)
                    .ifPresent(host::ask);
            return new Wait(reason.get());
        }
        host.ask(new ElectionAsk.OfferHandOff());
        return new Wait(
                failed.isEmpty()
                        ? self + " is the leader, so it transfers the leadership first; the change follows"
                        : failed.keySet() + " failed to win after an earlier transfer, so " + self
                                + " waits before it transfers the leadership again; each failure doubles the wait");
    }

    private MemberAnswer changeMemberAddress(Move move) {
        Member present = findMember(move.id()).orElse(null);
        if (present != null && present.address().equals(move.address())) {
            return new Done();
        }
        Optional<MemberAnswer> inUse = refuseIfAddressInUse(move.address());
        if (inUse.isPresent() || present == null) {
            return inUse.orElse(new Refused(move.id() + " is not a member: use 'add' instead of 'move'"));
        }
        Member moved = new Member(move.id(), present.role(), present.priority(), move.address(), present.identity());
        return requestChange(replaceMember(moved), "the other nodes are storing the new address of " + move.id());
    }

    private Optional<MemberAnswer> refuseIfAddressInUse(String address) {
        return host.members().stream()
                .filter(each -> each.address().equals(address))
                .findFirst()
                .map(each -> new Refused(each.id() + " is at " + address + " already: choose another address"));
    }

    private List<Member> replaceMember(Member changed) {
        return host.members().stream()
                .map(each -> each.id().equals(changed.id()) ? changed : each)
                .toList();
    }

    /** Asks the kernel to change the member list. Returns what the change is waiting for now. */
    private MemberAnswer requestChange(List<Member> members, String step) {
        Optional<String> reason = host.findReasonToWait(new MemberList(0, 0, members).toRoster(self));
        if (reason.isPresent()) {
            return new Wait(reason.get());
        }
        host.ask(new ElectionAsk.ChangeMembers(members));
        if (refused.equals("too-large")) {
            return new Refused(
                    "a list of " + members.size() + " members with these addresses is too large for the"
                            + " record of 4 KiB in which each node stores it: first remove a member, such as an observer, or use shorter addresses");
        }
        return new Wait(refused.isEmpty() ? step : describeRefusal(refused));
    }

    private static String describeRefusal(String reason) {
        if (reason.startsWith("not-heard ")) {
            return reason.substring("not-heard ".length()) + " must connect first";
        } else if (reason.startsWith("not-stored-by ")) {
            return "waiting for a majority of the voters to store the current list of members";
        } else if (reason.equals("lease-of-earlier-voters")) {
            return "a majority of the current voters must first grant what remains of the leader's lease; if their"
                    + " lease is shorter than the leader's, that can take as long as the difference";
        } else {
            return reason.equals("does-not-lead") ? "the leader has just changed" : reason.replace('-', ' ');
        }
    }
}
