package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import java.util.List;
import java.util.Map;

/**
 * Tracks, for a trace, the role that a node has announced in its {@linkplain Notice notices}: whether it leads, the
 * highest term it reported, and the leader it follows.
 */
public final class PublishedRole {
    /** The field paths under which the election protocols save the leader that they last announced. */
    private static final List<String> LEADER_PATHS = List.of("following.told", "leader");

    private static final String TERM_PATH = "following.toldTerm";

    private boolean leads;
    private long term;
    private NodeId leader;

    /**
     * Takes the role from the node's {@linkplain StateFlattener saved state}, as far as that state contains it. This
     * recovers a role that was published before the recording began.
     */
    public void restore(NodeId self, Map<String, String> state) {
        for (String path : LEADER_PATHS) {
            long told = parseNumberOrZero(state.get(path));
            if (leader == null && told > 0) {
                leader = NodeId.of((int) told);
            }
        }
        leads = self.equals(leader);
        term = parseNumberOrZero(state.get(TERM_PATH));
    }

    private static long parseNumberOrZero(String text) {
        return text != null && text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    /** Updates the role from a notice. Returns whether the notice is of a kind that can change the role. */
    public boolean update(Notice notice) {
        if (notice instanceof ElectionNotice.Elected elected) {
            leads = true;
            term = Math.max(term, elected.token());
        } else if (notice instanceof ElectionNotice.Revoked) {
            leads = false;
        } else if (notice instanceof ElectionNotice.LeaderChanged changed) {
            leader = changed.leader();
            term = Math.max(term, changed.term());
        } else {
            return false;
        }
        return true;
    }

    /**
     * Adds the role, the term and the leader to a trace event. If {@code down} is set, the role is written as "down".
     */
    public void writeTo(JsonLine event, boolean down) {
        event.with("role", down ? "down" : leads ? "leader" : leader != null ? "follower" : "seeking")
                .with("term", term);
        if (leader != null) {
            event.with("leader", leader.number());
        }
    }
}
