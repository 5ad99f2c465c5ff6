/**
 * Quorum confirmation: a nominee becomes leader only by durable votes of a majority, and at level {@code leased} stays
 * leader only while its lease runs. Rules R1 to R15 of {@code docs/internals/protocol/confirmation.md}. No clocks,
 * threads or I/O.
 *
 * <p>Terms used here: a <i>disk</i> is a node's data directory, identified by a random number. A <i>boot</i> is one
 * start of a node, and boots are numbered. A <i>barrier</i> is the time in which a voter supports only the leader that
 * it last acknowledged. A <i>release</i> is a leader's statement that it has given up its term, which ends those
 * barriers.
 *
 * <p>{@link dev.regente.election.confirmation.ElectionKernel} receives the events, and {@link
 * dev.regente.election.confirmation.PeerMessages} the messages. Each role has its own state and does not know the
 * others:
 *
 * <ul>
 *   <li>{@link dev.regente.election.confirmation.Voter}: votes and acknowledgements (R1, R2, R3, R5); the {@link
 *       dev.regente.election.confirmation.Outbox} holds them back until they are durable;
 *   <li>{@link dev.regente.election.confirmation.Follower}: the known leader, and whether it is suspected;
 *   <li>{@link dev.regente.election.confirmation.Candidate}: a campaign for the votes of a majority (R1);
 *   <li>{@link dev.regente.election.confirmation.Leader}: how a won term becomes active, and the lease (R3, R4, R6).
 * </ul>
 *
 * <p>{@link dev.regente.election.confirmation.RoleChanges} decides when a node changes its role (R7, R11, R12). The
 * others have one job each: {@link dev.regente.election.confirmation.PreVotes} (R9), {@link
 * dev.regente.election.confirmation.LeadershipTransfers} (R8), {@link
 * dev.regente.election.confirmation.PreferredLeaderTakeover} and {@link dev.regente.election.confirmation.FlapDamping}
 * (R10), {@link dev.regente.election.confirmation.CandidateCheck}, and {@link
 * dev.regente.election.confirmation.Admission} with {@link dev.regente.election.confirmation.Peers}, {@link
 * dev.regente.election.confirmation.PeerProcesses} and {@link dev.regente.election.confirmation.PeerDisks} (R13),
 * {@link dev.regente.election.confirmation.Reconfiguration} (R14) and {@link
 * dev.regente.election.confirmation.MembershipHistoryCheck} (R15).
 */
package dev.regente.election.confirmation;
