package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.AdminRequest;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides who may change the cluster's member list. Only certificates identify a client; with a shared key, everybody
 * who has the key may change the list.
 *
 * @param named the nodes whose certificates may change the list; if it is empty, every certificate may
 */
public record MembershipPermissions(Set<NodeId> named) {
    /** Allows every certificate to change the list, except that of a removed node. */
    public static final MembershipPermissions ALL = new MembershipPermissions(Set.of());

    /** Makes an immutable copy of {@code named}. */
    public MembershipPermissions {
        named = Set.copyOf(named);
    }

    /** Returns why the client may not make this change or transfer, or empty if it may. */
    Optional<String> findRefusalReason(
            AdminRequest.AdminClientIdentity asker, MemberRequest request, Set<NodeId> removed) {
        if (asker.certified().isEmpty()) {
            return Optional.empty();
        }
        Set<NodeId> numbers = new TreeSet<>(asker.certified());
        // The certificate of a removed node normally has no rights. But a node that removes itself repeats its request
        // after the removal, to learn that a majority has stored the change, and that request must be allowed.
        boolean endsOwnRemoval = request instanceof MemberRequest.Remove it && numbers.contains(it.id());
        if (!endsOwnRemoval) {
            numbers.removeAll(removed);
        }
        if (numbers.isEmpty()) {
            return Optional.of(asker.certified()
                    + " was removed, so its certificate may not change the members any more: use another certificate");
        }
        if (!named.isEmpty() && numbers.stream().noneMatch(named::contains)) {
            return Optional.of("only the certificates of " + new TreeSet<>(named)
                    + " may change the members (--members-changed-by), but this certificate belongs to " + numbers);
        }
        return Optional.empty();
    }
}
