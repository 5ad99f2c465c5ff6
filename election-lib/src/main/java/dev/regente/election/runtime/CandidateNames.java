package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.platform.InstanceNames;
import dev.regente.election.platform.Log;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps the name of this process in the lease store, and reads those of the other candidates. No election depends on
 * names, so a failure only leaves them unknown. Blocks; used by one thread at a time.
 */
final class CandidateNames {
    private static final Log LOG = Log.of(CandidateNames.class);

    private final LeaseStore.Session session;
    private final String ownName;
    private final Consumer<Map<NodeId, String>> receiver;
    /** The identity of the process that was last seen with each number. */
    private final Map<NodeId, Long> identities = new HashMap<>();

    CandidateNames(LeaseStore.Session session, String ownName, Consumer<Map<NodeId, String>> receiver) {
        this.session = session;
        this.ownName = ownName;
        this.receiver = receiver;
    }

    /** Reads the names of the listed candidates, and stores that of {@code self} if it is missing. */
    void refresh(Candidate self, List<Candidate> listed, LeaseStore.Operations renewals) throws IOException {
        identities.clear();
        listed.forEach(each -> identities.put(NodeId.of(each.number()), each.identity()));
        renewals.run();
        boolean isMissing =
                readNames().filter(it -> !it.containsKey(self.identity())).isPresent();
        if (isMissing && listed.stream().anyMatch(self::isSame)) {
            renewals.run();
            try {
                session.storeName(self, ownName);
            } catch (IOException e) {
                LOG.debug("cannot store the name of this instance", e);
            }
        }
    }

    /** Reads the name of a leader that has joined since the last {@link #refresh}. */
    void lookUpHolder(LeaseRecord record, Candidate self) {
        if (record.holder() != 0 && record.identity() != self.identity()) {
            Long known = identities.put(NodeId.of(record.holder()), record.identity());
            if (known == null || known != record.identity()) {
                readNames();
            }
        }
    }

    /** Passes the names to the receiver, and returns all that the store has; empty if it has failed. */
    private Optional<Map<Long, String>> readNames() {
        try {
            Map<Long, String> stored = session.names();
            Map<NodeId, String> names = new HashMap<>();
            identities.forEach(
                    (node, identity) -> names.put(node, InstanceNames.clean(stored.getOrDefault(identity, ""))));
            names.values().removeIf(String::isEmpty);
            receiver.accept(names);
            return Optional.of(stored);
        } catch (IOException e) {
            LOG.debug("cannot read the names of the candidates", e);
            return Optional.empty();
        }
    }
}
