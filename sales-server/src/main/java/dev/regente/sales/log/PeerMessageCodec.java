package dev.regente.sales.log;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;

/**
 * Encodes and decodes the messages that sales servers exchange outside the replicated log ({@link PeerMessage}):
 * status reports, parts of database snapshots, and operators' commands. Each message is encoded as a {@link Value}
 * record.
 */
public final class PeerMessageCodec implements MessageCodec<PeerMessage> {

    @Override
    public byte[] encode(PeerMessage message) {
        Value.Rec rec;
        if (message instanceof PeerMessage.Address address) {
            rec = Value.rec("address")
                    .with("http", address.http())
                    .with("layout", address.layout())
                    .with("process", address.process())
                    .with("state", address.state());
        } else if (message instanceof PeerMessage.LogEnd extent) {
            rec = Value.rec("extent").with("last", extent.lastIndex());
        } else if (message instanceof PeerMessage.OperatorCommand command) {
            rec = Value.rec("petition").with("payload", command.payload());
        } else if (message instanceof PeerMessage.SnapshotPartRequest wanted) {
            rec = Value.rec("piece-wanted")
                    .with("base", wanted.base())
                    .with("index", wanted.index())
                    .with("offset", wanted.offset());
        } else if (message instanceof PeerMessage.SnapshotPart piece) {
            rec = Value.rec("piece")
                    .with("index", piece.index())
                    .with("offset", piece.offset())
                    .with("total", piece.total())
                    .with("bytes", piece.bytes());
        } else if (message instanceof PeerMessage.SnapshotRefused refused) {
            // A node of 0.15 knows a refusal only in this form: as a part with the field "missing".
            rec = Value.rec("piece")
                    .with("index", -1L)
                    .with("offset", 1L)
                    .with("total", 0L)
                    .with("bytes", Value.of(new byte[0]))
                    .with("missing", refused.missingBytes());
        } else {
            rec = Value.rec("noted");
        }
        return ValueCodec.encode(rec);
    }

    @Override
    public PeerMessage decode(byte[] bytes) throws MalformedMessage {
        try {
            if (!(ValueCodec.decode(bytes) instanceof Value.Rec rec)) {
                throw new IllegalArgumentException("expected the message from another node to be an encoded record, but"
                        + " found another kind of value");
            }
            return switch (rec.name()) {
                case "address" ->
                    new PeerMessage.Address(rec.text("http"), rec.num("layout"), rec.num("process"), rec.text("state"));
                case "noted" -> new PeerMessage.AddressReceived();
                case "extent" -> new PeerMessage.LogEnd(rec.num("last"));
                case "piece-wanted" ->
                    new PeerMessage.SnapshotPartRequest(rec.num("base"), rec.num("index"), rec.num("offset"));
                case "piece" ->
                    rec.has("missing")
                            ? new PeerMessage.SnapshotRefused(rec.num("missing"))
                            : new PeerMessage.SnapshotPart(
                                    rec.num("index"), rec.num("offset"), rec.num("total"), (Value.Bytes)
                                            rec.get("bytes"));
                case "petition" -> new PeerMessage.OperatorCommand((Value.Bytes) rec.get("payload"));
                default -> throw new IllegalArgumentException("unknown message type " + rec.name());
            };
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new MalformedMessage("malformed status message: " + e.getMessage());
        }
    }
}
