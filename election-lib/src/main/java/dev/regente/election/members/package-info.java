/**
 * How operators see and change the members of a running cluster. A {@link dev.regente.election.members.MemberClient}
 * sends a {@link dev.regente.election.members.MemberRequest} in the text of {@link
 * dev.regente.election.members.MemberCodec}; the {@link dev.regente.election.members.MemberService} of the leader
 * checks {@link dev.regente.election.members.MemberRights} and takes the next step. The protocol itself, rules R14 and
 * R15, is part of the election's kernel.
 */
package dev.regente.election.members;
