package dev.regente.election;

import dev.regente.election.kernel.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The result of a leadership transfer.
 *
 * @param done whether the leader has given up its leadership in favour of the target; the target must then still win
 *     the election
 * @param target the node that was to take over; null if the leader was asked to choose the best follower and found none
 * @param reason a short code for the outcome, such as {@code stopped} or {@code does-not-answer}
 */
public record HandOffResult(boolean done, @Nullable NodeId target, String reason) {}
