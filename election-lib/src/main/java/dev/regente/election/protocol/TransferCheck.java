package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;

/** Lets the host ask an election about a leadership transfer before it stops the leader's work for it. */
public interface TransferCheck {
    /**
     * Returns whether {@link ElectionAsk.HandOff} is certain to be refused as the next event, at {@code nowNanos} or
     * later. Changes nothing.
     *
     * @param target the next leader, or null for the best follower
     */
    boolean refusesTransfer(NodeId target, long nowNanos);
}
