package dev.regente.labs;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.algorithm.paper.Sale;
import java.util.Objects;

/** Writes and reads the notices that a lab judges. Others are not sent. */
final class Notices {
    private Notices() {}

    /** Writes a notice. Its parts are checked first, so that no message ends in its middle. */
    static void write(Notice notice, Wire wire) {
        if (notice instanceof ElectionNotice.Elected elected) {
            begin(wire, "elected").number(elected.token());
        } else if (notice instanceof ElectionNotice.Revoked revoked) {
            Objects.requireNonNull(revoked.reason());
            begin(wire, "revoked").number(revoked.token()).constant(revoked.reason());
        } else if (notice instanceof ElectionNotice.LeaderChanged changed) {
            begin(wire, "leader")
                    .number(changed.leader() == null ? 0 : changed.leader().number())
                    .number(changed.term())
                    .flag(changed.hearsay())
                    .text(reason(changed.reason()));
        } else if (notice instanceof ElectionNotice.LeadUntil until) {
            begin(wire, "until").number(until.token()).number(until.untilNanos());
        } else if (notice instanceof ElectionNotice.Suspected suspected) {
            int peer = suspected.peer().number();
            begin(wire, "suspected").number(peer).text(reason(suspected.reason()));
        } else if (notice instanceof ElectionNotice.Trusted trusted) {
            int peer = trusted.peer().number();
            begin(wire, "trusted").number(peer);
        } else if (notice instanceof Sale.Recorded recorded) {
            begin(wire, "recorded").text(reason(recorded.id()));
        }
    }

    private static String reason(String text) {
        return PlainText.brief(String.valueOf(text));
    }

    private static Wire begin(Wire wire, String kind) {
        return Op.PUBLISH.write(wire).text(kind);
    }

    static Notice read(Wire wire) {
        String kind = wire.text();
        return switch (kind) {
            case "elected" -> new ElectionNotice.Elected(wire.number());
            case "revoked" -> new ElectionNotice.Revoked(wire.number(), wire.constant(ElectionNotice.Reason.class));
            case "leader" -> {
                int leader = wire.integer();
                yield new ElectionNotice.LeaderChanged(
                        leader == 0 ? null : NodeId.of(leader), wire.number(), wire.flag(), wire.text());
            }
            case "until" -> new ElectionNotice.LeadUntil(wire.number(), wire.number());
            case "suspected" -> new ElectionNotice.Suspected(NodeId.of(wire.integer()), wire.text());
            case "trusted" -> new ElectionNotice.Trusted(NodeId.of(wire.integer()));
            case "recorded" -> new Sale.Recorded(wire.text());
            default -> throw Wire.broken("unknown: " + kind);
        };
    }
}
