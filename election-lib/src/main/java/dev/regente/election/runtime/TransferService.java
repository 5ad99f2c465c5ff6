package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.AdminRequest;
import dev.regente.election.platform.Log;
import dev.regente.election.runtime.MemberAnswer.Refused;
import dev.regente.election.runtime.MemberAnswer.Wait;
import dev.regente.election.runtime.MemberRequest.Transfer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Handles operators' requests to transfer the leadership of one election. The client repeats its request until there is
 * a result, and only the first request begins a transfer. Used on the event loop only.
 */
public final class TransferService {
    /** The name of a node's only election. */
    static final String SINGLE_ELECTION = "election";

    private static final Log LOG = Log.of(TransferService.class);
    private static final int MAX_REMEMBERED = 16;

    /** The functions of the election that this service uses. They are called on the event loop, and must not block. */
    public interface Host {
        /** Begins a transfer, to the best follower if {@code target} is null. The result never is {@code Wait}. */
        CompletableFuture<MemberAnswer> transfer(@Nullable NodeId target);

        /** Returns the nodes that were removed from the cluster. */
        Set<NodeId> listRemovedMembers();
    }

    private final NodeId self;
    private final String election;
    private final MembershipPermissions rights;
    private final Host host;
    private final Map<Long, CompletableFuture<MemberAnswer>> results = new LinkedHashMap<>();

    /** Creates the service for the election with this name. */
    public TransferService(NodeId self, String election, MembershipPermissions rights, Host host) {
        this.self = self;
        this.election = election;
        this.rights = rights;
        this.host = host;
    }

    /** Returns the encoded answer, or an empty text if the question is not for this service. */
    public String answer(String question, AdminRequest.AdminClientIdentity asker) {
        if (question.equals(MemberCodec.WHO)) {
            return MemberCodec.encodeOwnNumber(self);
        }
        Optional<Transfer> request =
                MemberCodec.decodeTransfer(question).filter(it -> it.election().equals(election));
        return request.map(it -> MemberCodec.encode(answer(it, asker))).orElse("");
    }

    private MemberAnswer answer(Transfer request, AdminRequest.AdminClientIdentity asker) {
        Optional<String> refusal = rights.findRefusalReason(asker, request, host.listRemovedMembers());
        if (refusal.isPresent()) {
            return new Refused(refusal.get());
        }
        if (!results.containsKey(request.command())) {
            if (results.values().stream().anyMatch(result -> !result.isDone())) {
                return new Refused("another transfer is in progress");
            } else if (results.size() == MAX_REMEMBERED) {
                results.remove(results.keySet().iterator().next());
            }
            LOG.info(
                    "{}: {} asks to transfer the leadership to {}",
                    self,
                    asker,
                    request.target() == null ? "another node" : request.target());
            results.put(
                    request.command(), host.transfer(request.target()).exceptionally(e -> new Refused(e.toString())));
        }
        return results.get(request.command()).getNow(new Wait("the transfer is in progress"));
    }
}
