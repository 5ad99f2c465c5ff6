/** Records the events and effects of a node's protocol state machine, in the format that the trace viewer reads. */
package dev.regente.election.recording;
