package dev.regente.sales.log;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import dev.regente.sales.replica.Entry;
import dev.regente.sales.replica.Position;
import dev.regente.sales.replica.ReplicaMessage;
import dev.regente.sales.replica.ReplicaMessage.Ack;
import dev.regente.sales.replica.ReplicaMessage.Append;
import dev.regente.sales.replica.ReplicaMessage.Fetch;
import dev.regente.sales.replica.ReplicaMessage.FetchCompacted;
import dev.regente.sales.replica.ReplicaMessage.FetchMismatch;
import dev.regente.sales.replica.ReplicaMessage.FetchRefused;
import dev.regente.sales.replica.ReplicaMessage.Fetched;
import dev.regente.sales.replica.ReplicaMessage.Install;
import dev.regente.sales.replica.ReplicaMessage.LogEndReply;
import dev.regente.sales.replica.ReplicaMessage.LogEndRequest;
import dev.regente.sales.replica.ReplicaMessage.Mismatch;
import dev.regente.sales.replica.ReplicaMessage.Promise;
import dev.regente.sales.replica.ReplicaMessage.Promised;
import dev.regente.sales.replica.ReplicaMessage.Refused;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the messages of log replication, each as a {@link Value} sequence: its kind, then its fields in order. A log
 * position is encoded as two items, its term and its index. A log entry is also encoded as two items, its term and its
 * payload.
 */
public final class ReplicaCodec implements MessageCodec<ReplicaMessage> {
    private static final int PROMISE = 1;
    private static final int PROMISED = 2;
    private static final int REFUSED = 3;
    private static final int FETCH = 4;
    private static final int FETCHED = 5;
    private static final int FETCH_MISMATCH = 6;
    private static final int FETCH_REFUSED = 7;
    private static final int APPEND = 8;
    private static final int ACK = 9;
    private static final int MISMATCH = 10;
    private static final int FETCH_COMPACTED = 11;
    private static final int INSTALL = 12;
    private static final int LOG_END_REQUEST = 13;
    private static final int LOG_END_REPLY = 14;

    @Override
    public byte[] encode(ReplicaMessage message) {
        Writer out = new Writer();
        if (message instanceof Append m) {
            out.writeNumbers(APPEND, m.term())
                    .writePosition(m.previous())
                    .writeNumbers(m.commit(), m.round())
                    .writeEntries(m.entries());
        } else if (message instanceof Ack m) {
            out.writeNumbers(ACK, m.term(), m.durable(), m.compared(), m.commit(), m.round());
        } else if (message instanceof Promise m) {
            out.writeNumbers(PROMISE, m.term());
        } else if (message instanceof Promised m) {
            out.writeNumbers(PROMISED, m.term()).writePosition(m.position());
        } else if (message instanceof Refused m) {
            out.writeNumbers(REFUSED, m.term(), m.promised());
        } else if (message instanceof Fetch m) {
            out.writeNumbers(FETCH, m.term()).writePosition(m.after()).writePosition(m.upTo());
        } else if (message instanceof Fetched m) {
            out.writeNumbers(FETCHED, m.term()).writePosition(m.after()).writeEntries(m.entries());
        } else if (message instanceof FetchMismatch m) {
            out.writeNumbers(FETCH_MISMATCH, m.term()).writePosition(m.after()).writePosition(m.hint());
        } else if (message instanceof FetchCompacted m) {
            out.writeNumbers(FETCH_COMPACTED, m.term()).writePosition(m.base());
        } else if (message instanceof Install m) {
            out.writeNumbers(INSTALL, m.term()).writePosition(m.base()).writeNumbers(m.commit(), m.round());
        } else if (message instanceof LogEndRequest m) {
            out.writeNumbers(LOG_END_REQUEST, m.term(), m.nonce(), m.waits() ? 1 : 0);
        } else if (message instanceof LogEndReply m) {
            out.writeNumbers(LOG_END_REPLY, m.term(), m.nonce(), m.last(), m.promised(), m.votes() ? 1 : 0);
        } else if (message instanceof FetchRefused m) {
            out.writeNumbers(FETCH_REFUSED, m.term(), m.promised());
        } else {
            Mismatch m = (Mismatch) message;
            out.writeNumbers(MISMATCH, m.term())
                    .writePosition(m.previous())
                    .writePosition(m.hint())
                    .writeNumbers(m.round());
        }
        return ValueCodec.encode(new Value.Seq(out.items));
    }

    @Override
    public ReplicaMessage decode(byte[] bytes) throws MalformedMessage {
        try {
            if (!(ValueCodec.decode(bytes) instanceof Value.Seq seq)) {
                throw new IllegalArgumentException("expected a sequence");
            }
            Reader in = new Reader(seq.items());
            ReplicaMessage message = readMessage(in);
            if (in.next != seq.items().size()) {
                throw new IllegalArgumentException("unexpected data after the last field");
            }
            return message;
        } catch (IllegalArgumentException e) {
            throw new MalformedMessage("malformed replication message: " + e.getMessage());
        }
    }

    private static ReplicaMessage readMessage(Reader in) {
        long kind = in.readNumber();
        long term = in.readNumber();
        return switch ((int) kind) {
            case PROMISE -> new Promise(term);
            case PROMISED -> new Promised(term, in.readPosition());
            case REFUSED -> new Refused(term, in.readNumber());
            case FETCH -> new Fetch(term, in.readPosition(), in.readPosition());
            case FETCHED -> new Fetched(term, in.readPosition(), in.readEntries());
            case FETCH_MISMATCH -> new FetchMismatch(term, in.readPosition(), in.readPosition());
            case FETCH_REFUSED -> new FetchRefused(term, in.readNumber());
            case FETCH_COMPACTED -> new FetchCompacted(term, in.readPosition());
            case INSTALL -> new Install(term, in.readPosition(), in.readNumber(), in.readNumber());
            case LOG_END_REQUEST -> new LogEndRequest(in.readNumber(), in.readNumber() != 0);
            case LOG_END_REPLY ->
                new LogEndReply(in.readNumber(), in.readNumber(), in.readNumber(), in.readNumber() != 0);
            case APPEND -> {
                Position previous = in.readPosition();
                long commit = in.readNumber();
                long round = in.readNumber();
                yield new Append(term, previous, in.readEntries(), commit, round);
            }
            case ACK -> new Ack(term, in.readNumber(), in.readNumber(), in.readNumber(), in.readNumber());
            case MISMATCH -> new Mismatch(term, in.readPosition(), in.readPosition(), in.readNumber());
            default -> throw new IllegalArgumentException("unknown message type " + kind);
        };
    }

    private static final class Writer {
        private final List<Value> items = new ArrayList<>();

        Writer writeNumbers(long... values) {
            for (long value : values) {
                items.add(Value.of(value));
            }
            return this;
        }

        Writer writePosition(Position position) {
            return writeNumbers(position.term(), position.index());
        }

        Writer writeEntries(List<Entry> entries) {
            for (Entry entry : entries) {
                items.add(Value.of(entry.term()));
                items.add(entry.payload());
            }
            return this;
        }
    }

    private static final class Reader {
        private final List<Value> items;
        private int next;

        Reader(List<Value> items) {
            this.items = items;
        }

        long readNumber() {
            if (nextItem() instanceof Value.Num num) {
                // No number of the protocol can be negative.
                if (num.value() < 0) {
                    throw new IllegalArgumentException("a number is negative");
                }
                return num.value();
            }
            throw new IllegalArgumentException("expected a number");
        }

        Position readPosition() {
            return new Position(readNumber(), readNumber());
        }

        /** Reads all remaining items as log entries. */
        List<Entry> readEntries() {
            List<Entry> entries = new ArrayList<>();
            while (next < items.size()) {
                long term = readNumber();
                if (!(nextItem() instanceof Value.Bytes payload)) {
                    throw new IllegalArgumentException("expected an entry's payload");
                }
                entries.add(new Entry(term, payload));
            }
            return entries;
        }

        private Value nextItem() {
            if (next >= items.size()) {
                throw new IllegalArgumentException("the message is truncated");
            }
            return items.get(next++);
        }
    }
}
