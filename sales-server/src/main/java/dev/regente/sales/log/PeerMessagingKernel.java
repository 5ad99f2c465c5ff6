package dev.regente.sales.log;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.CommandCodec;
import java.time.Duration;
import java.util.TreeSet;

/**
 * A {@linkplain Kernel kernel} that exchanges messages between the sales servers outside the replicated log.
 *
 * <p>Each node sends its HTTP address to every connected peer until the peer confirms it, so that followers can
 * redirect clients to the leader. The kernel also sends the node's last log index to the peers once a second, tells its
 * own server when a connection opens or closes, and delivers parts of database snapshots and operators' commands. The
 * safety of the replicated log does not depend on this kernel.
 */
public final class PeerMessagingKernel implements Kernel<PeerMessage>, Event.Handler<PeerMessage> {
    private static final String TIMER = "contact";
    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int MAX_CHARACTERS = 512;

    private final String http;
    private final TreeSet<NodeId> connected = new TreeSet<>();
    private final TreeSet<NodeId> confirmedPeers = new TreeSet<>();
    private final long process;
    private long lastIndex;
    private String state = "";

    /**
     * Creates the kernel of a node that answers HTTP at this address.
     *
     * @param process a random id that changes when the node restarts; 0 to omit it
     */
    public PeerMessagingKernel(String http, long process) {
        this.http = http;
        this.process = process;
    }

    @Override
    public void on(Event<PeerMessage> event, Host<PeerMessage> host) {
        event.dispatch(this, host);
    }

    @Override
    public void started(Restored restored, long identity, Host<PeerMessage> host) {
        host.startTimer(TIMER, INTERVAL_NANOS, INTERVAL_NANOS);
    }

    @Override
    public void linkUp(NodeId peer, Host<PeerMessage> host) {
        connected.add(peer);
        confirmedPeers.remove(peer);
        host.send(peer, createAddressMessage());
        host.publish(new PeerMessagingNotice.Link(peer, true));
    }

    private PeerMessage.Address createAddressMessage() {
        return new PeerMessage.Address(http, CommandCodec.NEWEST, process, state);
    }

    @Override
    public void linkDown(NodeId peer, Host<PeerMessage> host) {
        connected.remove(peer);
        host.publish(new PeerMessagingNotice.Link(peer, false));
    }

    @Override
    public void timerFired(String timer, Host<PeerMessage> host) {
        for (NodeId peer : connected) {
            if (!confirmedPeers.contains(peer)) {
                host.send(peer, createAddressMessage());
            }
            // The index is sent even if it is unchanged, because the previous message may have been lost.
            host.send(peer, new PeerMessage.LogEnd(lastIndex));
        }
        host.startTimer(TIMER, INTERVAL_NANOS, INTERVAL_NANOS);
    }

    @Override
    public void received(NodeId from, PeerMessage message, Host<PeerMessage> host) {
        if (message instanceof PeerMessage.AddressReceived) {
            confirmedPeers.add(from);
            return;
        }
        if (message instanceof PeerMessage.Address address) {
            if (address.http().length() > MAX_CHARACTERS || address.state().length() > MAX_CHARACTERS) {
                host.explain(
                        Explanation.of("ignored-address").with("from", from).with("reason", "too-long"));
                return;
            }
            host.send(from, new PeerMessage.AddressReceived());
        }
        host.publish(new PeerMessagingNotice.Received(from, message));
    }

    /** Handles a request from this node; see {@link PeerMessagingRequest}. */
    @Override
    public void asked(Ask ask, Host<PeerMessage> host) {
        if (ask instanceof PeerMessagingRequest.ReportLogEnd extent) {
            lastIndex = extent.lastIndex();
        } else if (ask instanceof PeerMessagingRequest.ReportState change) {
            state = change.state()
                    .substring(0, Math.min(MAX_CHARACTERS, change.state().length()));
            confirmedPeers.clear();
            connected.forEach(peer -> host.send(peer, createAddressMessage()));
        } else if (ask instanceof PeerMessagingRequest.Send send) {
            host.send(send.to(), send.message());
        } else {
            host.explain(Explanation.of("ignored-ask").with("ask", ask));
        }
    }

    /**
     * Reports and ignores the completion of a disk write. This event should never occur, because this kernel writes
     * nothing to disk.
     */
    @Override
    public void durable(long ticket, Host<PeerMessage> host) {
        host.explain(Explanation.of("ignored-durable").with("ticket", ticket));
    }

    @Override
    public void persistFailed(long ticket, String reason, Host<PeerMessage> host) {
        host.explain(Explanation.of("ignored-durable").with("ticket", ticket));
    }

    @Override
    public Value save() {
        return StateFields.save("contact", this::saveOrRestoreFields).with("http", http);
    }

    @Override
    public void restore(Value saved) {
        StateFields.restore(saved, this::saveOrRestoreFields);
    }

    /**
     * Saves or restores the fields of this kernel's state, depending on the mode of {@code fields}.
     */
    private void saveOrRestoreFields(StateFields fields) {
        fields.nodes("connected", connected);
        fields.nodes("noted", confirmedPeers);
        lastIndex = fields.number("last", lastIndex);
        state = fields.text("state", state);
    }
}
