package dev.regente.election;

import dev.regente.election.kernel.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The result of a leadership transfer.
 *
 * <p>If it is not done, this node may or may not still lead; {@link Election#leadership} tells. The reasons include:
 *
 * <ul>
 *   <li>{@code the-target-did-not-take-over}: this node has given up its leadership, but then another node was elected,
 *       or none in time. The target may still be elected later.
 *   <li>{@code does-not-lead}: this node is not the leader.
 *   <li>{@code does-not-lead-that-term}: the request is for another term, or the leader's newest term is not
 *       acknowledged yet.
 *   <li>{@code renews-its-term}: the leader is campaigning for a higher term.
 *   <li>{@code another-hand-off-runs}: another transfer is under way.
 *   <li>{@code not-another-node}: the target is the leader itself, or is no member.
 *   <li>{@code may-not-lead}: the target is a witness or an observer.
 *   <li>{@code not-heard-lately}: the target is not connected, or has not acknowledged the recent heartbeats.
 *   <li>{@code has-older-members}: the target has not stored the current list of members yet.
 *   <li>{@code says-that-it-cannot-lead}: the target has reported that it is not eligible, or cannot use its lease store.
 *   <li>{@code nobody-to-hand-over-to}: no target was named, and no follower qualifies.
 *   <li>{@code the-task-has-not-returned}: the task of {@code whileLeader} has outlasted its limit.
 *   <li>{@code stopped}: the election was stopped or closed.
 *   <li>{@code does-not-answer}: the event loop did not answer in time.
 *   <li>{@code not-answered}: the election has handled the request without a decision.
 *   <li>{@code no-hand-off-at-classic}: the safety level {@code classic} has no transfers.
 * </ul>
 *
 * @param done whether the target has become the leader; if no target was named, whether another node has
 * @param target the new leader, or else the node that was to take over; null if the leader was asked to choose the best follower and found none
 * @param reason a short code for the outcome, such as {@code stopped} or {@code does-not-answer}
 */
public record HandOffResult(boolean done, @Nullable NodeId target, String reason) {}
