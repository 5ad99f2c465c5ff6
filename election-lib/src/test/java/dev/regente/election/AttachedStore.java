package dev.regente.election;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MemberChanges;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.Value;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A kernel beside the election that writes on request, and whose write can hang on the node's disk thread. */
final class AttachedStore implements Kernel<byte[]>, MessageCodec<byte[]> {
    enum Request implements Ask {
        WRITE,
        MEMBERS_CHANGED,
        RETURNED
    }

    private volatile CompletableFuture<Boolean> writeEnds = CompletableFuture.completedFuture(false);
    private final AtomicInteger finishedWrites = new AtomicInteger();
    private final AtomicInteger returns = new AtomicInteger();
    private final AtomicInteger memberChanges = new AtomicInteger();
    private final AtomicInteger lostLinks = new AtomicInteger();

    final Attachment<byte[]> attachment = Attachment.of("store", this, this)
            .keepsAll("journal", record -> writeEnds.join())
            .followsMembers(MemberChanges.IGNORED)
            .whenReturnedFromCopy(number -> Request.RETURNED);

    void write() {
        attachment.request(Request.WRITE);
    }

    void hangNextWrite() {
        writeEnds = new CompletableFuture<>();
        write();
    }

    void release() {
        writeEnds.complete(false);
    }

    void fail() {
        writeEnds.completeExceptionally(new IllegalStateException("the disk is broken"));
    }

    /** How many writes were reported as durable or as failed. */
    int finishedWrites() {
        return finishedWrites.get();
    }

    /** How often the election has said that another process may have written in this node's name. */
    int returns() {
        return returns.get();
    }

    int memberChanges() {
        return memberChanges.get();
    }

    int lostLinks() {
        return lostLinks.get();
    }

    @Override
    public void on(Event<byte[]> event, Host<byte[]> host) {
        if (event instanceof Event.Durable || event instanceof Event.PersistFailed) {
            finishedWrites.incrementAndGet();
        } else if (event instanceof Event.Asked<byte[]> asked && asked.ask() == Request.WRITE) {
            host.persist("journal", Value.rec("entry"));
        } else if (event instanceof Event.Asked<byte[]> asked && asked.ask() == Request.MEMBERS_CHANGED) {
            memberChanges.incrementAndGet();
        } else if (event instanceof Event.Asked) {
            returns.incrementAndGet();
        } else if (event instanceof Event.LinkDown) {
            lostLinks.incrementAndGet();
        }
    }

    @Override
    public Value save() {
        return Value.rec("store");
    }

    @Override
    public void restore(Value state) {}

    @Override
    public byte[] encode(byte[] message) {
        return message;
    }

    @Override
    public byte[] decode(byte[] bytes) {
        return bytes;
    }
}
