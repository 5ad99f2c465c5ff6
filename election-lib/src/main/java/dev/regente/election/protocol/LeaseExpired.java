package dev.regente.election.protocol;

import dev.regente.election.kernel.Notice;

/**
 * The lease of {@code term} has run out, but the followers still trust this node. The host answers with {@link
 * ElectionAsk.WorkStopped}. Without an answer, the followers wait for their timeout.
 */
public record LeaseExpired(long term) implements Notice {}
