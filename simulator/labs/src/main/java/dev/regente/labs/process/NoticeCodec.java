package dev.regente.labs.process;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.labs.text.PlainText;
import dev.regente.sim.algorithm.paper.Sale;
import java.util.Objects;

/**
 * Encodes and decodes the {@linkplain Notice notices} that the JVM running a student's algorithm sends to the grader.
 * Only the kinds of notice that lab tests evaluate are sent.
 */
final class NoticeCodec {
    private NoticeCodec() {}

    /**
     * Writes a notice. Its fields are read and checked first, so that an exception cannot leave a half-written message.
     */
    static void write(Notice notice, GraderChannel wire) {
        if (notice instanceof ElectionNotice.Elected elected) {
            writeHeader(wire, "elected").writeLong(elected.token());
        } else if (notice instanceof ElectionNotice.Revoked revoked) {
            Objects.requireNonNull(revoked.reason());
            writeHeader(wire, "revoked").writeLong(revoked.token()).writeEnum(revoked.reason());
        } else if (notice instanceof ElectionNotice.LeaderChanged changed) {
            writeHeader(wire, "leader")
                    .writeLong(changed.leader() == null ? 0 : changed.leader().number())
                    .writeLong(changed.term())
                    .writeBoolean(changed.hearsay())
                    .writeString(truncate(changed.reason()));
        } else if (notice instanceof ElectionNotice.LeadUntil until) {
            writeHeader(wire, "until").writeLong(until.token()).writeLong(until.untilNanos());
        } else if (notice instanceof ElectionNotice.Suspected suspected) {
            int peer = suspected.peer().number();
            writeHeader(wire, "suspected").writeLong(peer).writeString(truncate(suspected.reason()));
        } else if (notice instanceof ElectionNotice.Trusted trusted) {
            int peer = trusted.peer().number();
            writeHeader(wire, "trusted").writeLong(peer);
        } else if (notice instanceof Sale.Recorded recorded) {
            writeHeader(wire, "recorded").writeString(truncate(recorded.id()));
        }
    }

    private static String truncate(String text) {
        return PlainText.truncate(String.valueOf(text));
    }

    private static GraderChannel writeHeader(GraderChannel wire, String kind) {
        return Opcode.PUBLISH.write(wire).writeString(kind);
    }

    static Notice read(GraderChannel wire) {
        String kind = wire.readString();
        return switch (kind) {
            case "elected" -> new ElectionNotice.Elected(wire.readLong());
            case "revoked" -> new ElectionNotice.Revoked(wire.readLong(), wire.readEnum(ElectionNotice.Reason.class));
            case "leader" -> {
                int leader = wire.readInt();
                yield new ElectionNotice.LeaderChanged(
                        leader == 0 ? null : NodeId.of(leader), wire.readLong(), wire.readBoolean(), wire.readString());
            }
            case "until" -> new ElectionNotice.LeadUntil(wire.readLong(), wire.readLong());
            case "suspected" -> new ElectionNotice.Suspected(NodeId.of(wire.readInt()), wire.readString());
            case "trusted" -> new ElectionNotice.Trusted(NodeId.of(wire.readInt()));
            case "recorded" -> new Sale.Recorded(wire.readString());
            default -> throw GraderChannel.createProtocolError("Received an unknown notice type: " + kind);
        };
    }
}
