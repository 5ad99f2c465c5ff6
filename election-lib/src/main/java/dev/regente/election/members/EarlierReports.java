package dev.regente.election.members;

import dev.regente.election.founding.NodeReport;
import dev.regente.election.founding.Voters;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.tcp.Address;
import java.util.Optional;

/** Derives a {@link NodeReport} from the answer of a node of release 0.3 to 0.6, which sends its members instead. */
public final class EarlierReports {
    private EarlierReports() {}

    /** Returns the report; empty if the answer shows no cluster. */
    public static Optional<NodeReport> read(NodeId peer, String answer) {
        try {
            MemberAnswer decoded = MemberCodec.decodeAnswer(answer);
            if (decoded instanceof MemberAnswer.Listing listing) {
                listing.members().forEach(each -> Address.parse(each.address()));
                Configuration members = new Configuration(
                        0,
                        0,
                        listing.members().stream()
                                .map(each -> new Configuration.Member(each.id(), each.role(), 0, each.address(), 0))
                                .toList());
                return Optional.of(NodeReport.ofEarlierRelease(
                        peer,
                        new Voters(members.members()),
                        listing.findLeader().orElse(null)));
            }
            // A node with named elections lists no members.
            return decoded instanceof MemberAnswer.Refused
                    ? Optional.of(NodeReport.ofEarlierRelease(peer, Voters.UNKNOWN, null))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
