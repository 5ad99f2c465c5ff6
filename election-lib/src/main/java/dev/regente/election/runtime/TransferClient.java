package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.MeshException;
import dev.regente.election.platform.InstanceNames;
import dev.regente.election.platform.LogPhrases;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.runtime.MemberAnswer.ListedMember;
import dev.regente.election.runtime.MemberAnswer.Listing;
import dev.regente.election.runtime.MemberAnswer.Refused;
import dev.regente.election.runtime.MemberAnswer.Transferred;
import dev.regente.election.runtime.MemberAnswer.Wait;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Asks the {@link TransferService} of a leader for a transfer, and waits for its result. */
final class TransferClient {
    private static final long PAUSE_NANOS = 50_000_000;
    private static final long SILENCE_NANOS = 5_000_000_000L;

    private TransferClient() {}

    /** Returns the members that an operator may mean. A word of digits is a number, if a member has that number. */
    static List<ListedMember> findMatches(List<ListedMember> members, String target) {
        List<ListedMember> numbered = members.stream()
                .filter(each -> Integer.toString(each.id().number()).equals(target))
                .toList();
        return !numbered.isEmpty() || target.isEmpty()
                ? numbered
                : members.stream().filter(each -> each.name().equals(target)).toList();
    }

    /** Implements {@link ClusterClient#transfer} for the leader that {@code listing} names. */
    static MemberAnswer transfer(Listing listing, String election, String target, MemberClient.Transport transport)
            throws InterruptedException {
        List<ListedMember> matches = findMatches(listing.members(), target);
        if (matches.size() > 1) {
            return new Refused(LogPhrases.formatNodes(
                            matches.stream().map(ListedMember::id).toList()) + " have the name '" + target
                    + "': give the number of one");
        } else if (matches.isEmpty() && !target.isEmpty()) {
            return new Refused("no member has the number or name '" + InstanceNames.clean(target) + "'; there are "
                    + listing.members().stream().map(ListedMember::describe).collect(Collectors.joining(", ")));
        }
        Optional<ListedMember> leader = listing.findLeader().flatMap(listing::find);
        if (leader.isEmpty()) {
            return new Refused("there is no leader at the moment");
        }
        NodeId to = matches.isEmpty() ? null : matches.get(0).id();
        MemberRequest request = new MemberRequest.Transfer(new SecureRandom().nextLong(), to, election);
        return awaitResult(leader.get(), MemberCodec.encode(request), transport);
    }

    private static MemberAnswer awaitResult(ListedMember leader, String request, MemberClient.Transport transport)
            throws InterruptedException {
        long answeredNanos = NanoClock.nanos();
        while (true) {
            try {
                MemberAnswer answer =
                        MemberCodec.decodeAnswer(transport.sendRequest(leader.id(), leader.address(), request));
                if (answer instanceof Refused refused) {
                    return new Refused("the leader, " + leader.describe() + ", answers: " + refused.reason());
                } else if (answer instanceof Transferred) {
                    return answer;
                } else if (!(answer instanceof Wait)) {
                    return new Refused(leader.describe() + " is no longer the leader");
                }
                answeredNanos = NanoClock.nanos();
            } catch (MeshException e) {
                if (NanoClock.nanos() - answeredNanos > SILENCE_NANOS) {
                    return new Refused("the leader, " + leader.describe() + " at " + leader.address()
                            + ", does not answer (" + e.getMessage() + "). List the members to see who leads now");
                }
            } catch (IllegalArgumentException e) {
                return new Refused(e.getMessage());
            }
            MemberClient.pause(PAUSE_NANOS);
        }
    }
}
