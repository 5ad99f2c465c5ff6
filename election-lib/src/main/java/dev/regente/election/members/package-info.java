/**
 * How operators see and change the members of a running cluster. A {@link dev.regente.election.members.MemberClient}
 * sends a {@link dev.regente.election.members.MemberRequest} in the text format of
 * {@link dev.regente.election.members.MemberCodec}; the {@link dev.regente.election.members.MemberService} of the
 * leader checks {@link dev.regente.election.members.MembershipPermissions} and takes the next step. The protocol for membership
 * changes itself is part of the election's state machine.
 */
package dev.regente.election.members;
