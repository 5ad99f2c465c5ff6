package dev.regente.election.net;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.platform.FileBytes;
import dev.regente.election.platform.LoopTimer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection to a peer or an admin client, from connecting through authentication to closing. It belongs to a
 * {@link Mesh}. Used on the event loop only.
 */
final class Link implements EventLoop.ChannelHandler {
    private static final long CLOSE_TIMEOUT_NANOS = 200_000_000L;
    private static final int MAX_READS = 4;
    private static final int DISCARD_BYTES = 4096;
    /** The capacity of each of the two send queues in bytes; messages that do not fit are dropped. */
    private static final int MAX_QUEUED = 8 * FrameFormat.MAX_FRAME;

    /** The states of a connection, in order. It can be closed in any of them. */
    enum State {
        CONNECTING,
        /** Both sides authenticate each other, if that is configured. */
        PROVING,
        GREETING,
        UP,
        /** The connection is closing: it sends its last frames, and ignores incoming frames. */
        LEAVING,
        CLOSED
    }

    private final Mesh mesh;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final FrameFormat.Reader in = new FrameFormat.Reader(FrameFormat.MAX_HELLO_FRAME);
    private final FrameFormat.Queue out;
    private final PacedQueue paced;
    private final MessageParts parts = new MessageParts();
    private final LoopTimer deadline;
    private final InetAddress caller;
    private final PeerAuthentication authentication;

    /**
     * The node at the other end. For an accepted connection, this is null until the node's greeting has been accepted.
     */
    private NodeId peer;

    /** Set if this connection carries an admin request of this node instead of a greeting. */
    PeerInquiries.@Nullable Inquiry inquiry;

    private final boolean dialled;
    private State state;
    private Hello hello;
    /**
     * The local receiver for each logical channel that the peer has announced; null for a channel that this node does
     * not have.
     */
    private List<Mesh.Receiver> receivers = List.of();

    /**
     * The number of the channel on which the peer sends large messages in {@link MessageParts}; 0 if it has no such channel.
     */
    private int peerPartsChannel;

    private boolean flushScheduled;
    private boolean receivedSinceTick = true;
    private boolean unanswered;
    private boolean probing;
    private boolean hasFallenSilent;
    private boolean wasAccepted;
    private boolean hasResponded;
    private int quietTicks;
    private long answeredProbes;

    /**
     * Creates a connection that was dialled or accepted.
     *
     * @param dialledPeer the peer that this node dials; null if it accepted the connection
     */
    Link(Mesh mesh, SocketChannel channel, NodeId dialledPeer) throws IOException {
        this.mesh = mesh;
        this.channel = channel;
        this.peer = dialledPeer;
        this.dialled = dialledPeer != null;
        this.out = new FrameFormat.Queue(MAX_QUEUED);
        this.paced = new PacedQueue(out, MAX_QUEUED, mesh.loop::now);
        this.caller = dialled ? null : channel.socket().getInetAddress();
        this.authentication = PeerAuthentication.of(mesh, this, channel);
        this.state = dialled ? State.CONNECTING : chooseInitialState();
        this.key =
                channel.register(mesh.loop.selector(), dialled ? SelectionKey.OP_CONNECT : SelectionKey.OP_READ, this);
        this.deadline = mesh.loop.createTimer(this::onTimeout);
        deadline.start(mesh.config.times().greetingNanos());
    }

    private State chooseInitialState() {
        return authentication.isRequired() ? State.PROVING : State.GREETING;
    }

    NodeId peer() {
        return peer;
    }

    boolean isOutgoing() {
        return dialled;
    }

    State state() {
        return state;
    }

    PeerAuthentication authentication() {
        return authentication;
    }

    /** Returns the IP address from which the other side has connected; null if this node opened the connection. */
    InetAddress callerAddress() {
        return caller;
    }

    /** Returns whether this is an accepted connection whose greeting is not finished, or that is closing. */
    boolean isHalfOpen() {
        return !dialled && state != State.UP;
    }

    /** Returns the peer's greeting; null before it has arrived. */
    Hello hello() {
        return hello;
    }

    /** Returns the remote address, for logs. */
    String describeRemoteAddress() {
        try {
            return String.valueOf(channel.getRemoteAddress());
        } catch (IOException e) {
            return "a closed connection";
        }
    }

    @Override
    public void onReady(SelectionKey selected) {
        if (state == State.CLOSED) {
            // An earlier event of the same selector call has closed this link, so using its selection key would throw
            // an exception.
            return;
        }
        try {
            if (state == State.CONNECTING) {
                if (channel.finishConnect()) {
                    onConnected();
                }
                return;
            }
            if (state == State.PROVING && authentication.isTlsHandshaking()) {
                authentication.continueTls();
                return;
            }
            if (state == State.LEAVING && selected.isReadable()) {
                discardInput();
            }
            if (isOpen() && selected.isReadable()) {
                readAndHandleFrames();
            }
            if (state != State.CLOSED && selected.isWritable()) {
                flush();
            }
        } catch (ConnectException e) {
            mesh.closeLink(this, "connection refused");
        } catch (IOException e) {
            handleIoFailure(e);
        }
    }

    /** Closes the connection after an I/O error, and logs a warning if it was a TLS error. */
    void handleIoFailure(IOException e) {
        if (e instanceof SSLException broken) {
            markResponded();
            String reason = TlsFailureMessages.describe(broken);
            mesh.warnings.warn(peer, "closing the connection with " + describePeer() + ": " + reason);
            mesh.closeLink(this, reason);
        } else {
            mesh.closeLink(this, e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage());
        }
    }

    private String describePeer() {
        return peer == null ? describeRemoteAddress() : peer.toString();
    }

    /**
     * Called when the TCP connection that this node dialled is established. Starts the authentication, or sends the
     * greeting if no authentication is required.
     */
    void onConnected() {
        wasAccepted = true;
        state = chooseInitialState();
        key.interestOps(SelectionKey.OP_READ);
        if (state == State.PROVING) {
            authentication.start();
        } else {
            sendHello();
        }
    }

    /** Adds an authentication tag to each later outgoing frame, and requires a tag in each incoming frame. */
    void authenticateFrames(FrameAuthenticator outgoing, FrameAuthenticator incoming) {
        out.enableAuthentication(outgoing);
        in.enableAuthentication(incoming);
    }

    /** Called when both sides are authenticated. The dialling side then sends its greeting. */
    void onAuthenticated() {
        if (authentication.isOutdated()) {
            mesh.closeLink(
                    this, "the peer's key or certificate is no longer accepted after this node reloaded its own");
            return;
        }
        state = State.GREETING;
        if (dialled) {
            sendHello();
        }
    }

    /** Sends the greeting of this node. An admin client sends its request instead. */
    private void sendHello() {
        send(
                FrameFormat.CONTROL,
                inquiry == null
                        ? ControlFrames.encodeHello(mesh.greeting.createGreeting(peer))
                        : ControlFrames.encodeAdminRequest(mesh.config.cluster(), inquiry.text()));
    }

    /** Sets the operations that the selector reports during the authentication. */
    void setInterest(int operations) {
        key.interestOps(operations);
    }

    private void readAndHandleFrames() throws IOException {
        int count;
        int reads = 0;
        do {
            count = in.readFrom(dataChannel());
            if (count < 0) {
                mesh.closeLink(this, "closed by the peer");
                return;
            }
            if (count > 0) {
                handleFrames();
            }
            // With TLS, read again: the TLS layer may have buffered more bytes, which the selector does not report.
        } while (authentication.tls() != null && count > 0 && isOpen() && ++reads < MAX_READS);
        if (!isOpen()) {
            return;
        }
        if (reads == MAX_READS) {
            mesh.loop.execute(this::readBuffered);
        }
        if (authentication.tls() != null && authentication.tls().hasUnsent()) {
            flush();
        }
    }

    /**
     * Reads and handles incoming frames without waiting for the selector, which does not report the bytes that the TLS
     * layer has already buffered.
     */
    void readBuffered() {
        if (isOpen()) {
            try {
                readAndHandleFrames();
            } catch (IOException e) {
                handleIoFailure(e);
            }
        }
    }

    /** Discards incoming bytes until the end of the stream. */
    private void discardInput() throws IOException {
        ByteBuffer discarded = ByteBuffer.allocate(DISCARD_BYTES);
        int count = channel.read(discarded);
        if (count < 0) {
            mesh.closeLink(this, "closed");
        }
    }

    private boolean isOpen() {
        return state != State.CLOSED && state != State.LEAVING;
    }

    private ByteChannel dataChannel() {
        return authentication.tls() == null ? channel : authentication.tls();
    }

    private void handleFrames() {
        receivedSinceTick = true;
        unanswered = false;
        if (probing) {
            probing = false;
            deadline.stop();
        }
        try {
            while (isOpen()) {
                byte[] payload = in.nextPayload();
                if (payload == null) {
                    return;
                }
                handleFrame(in.channel(), payload);
            }
        } catch (MalformedMessage e) {
            mesh.warnings.warn(
                    peer, "closing the connection with " + describeRemoteAddress() + ": it sent " + e.getMessage());
            mesh.closeLink(this, "it sent " + e.getMessage());
        }
    }

    private void handleFrame(int number, byte[] payload) throws MalformedMessage {
        if (number == FrameFormat.CONTROL) {
            handleControlFrame(payload);
        } else if (state != State.UP) {
            throw new MalformedMessage("a message before the connection handshake was complete");
        } else if (number == peerPartsChannel) {
            Optional<byte[]> message = parts.addPart(payload);
            if (message.isPresent()) {
                deliverToReceiver(parts.channel(), message.get());
            }
        } else {
            deliverToReceiver(number, payload);
        }
    }

    private void deliverToReceiver(int number, byte[] payload) throws MalformedMessage {
        if (number <= receivers.size() && receivers.get(number - 1) != null) {
            receivers.get(number - 1).onMessage(peer, payload);
        }
    }

    private void handleControlFrame(byte[] payload) throws MalformedMessage {
        hasResponded = true;
        ByteReader reader = new ByteReader(payload);
        switch (reader.readByte()) {
            case ControlFrames.KEY_OPEN, ControlFrames.KEY_ACCEPT, ControlFrames.KEY_PROOF ->
                authentication.handleKeyHandshakeMessage(payload);
            case ControlFrames.HELLO -> {
                if (refuseIfUnauthenticated()) {
                    return;
                }
                if (state != State.GREETING || hello != null || inquiry != null) {
                    throw new MalformedMessage("a second greeting");
                }
                hello = Hello.decode(reader);
                mesh.handshakes.handleHello(this, hello);
            }
            case ControlFrames.QUESTION -> {
                if (refuseIfUnauthenticated()) {
                    return;
                }
                if (state != State.GREETING || dialled) {
                    throw new MalformedMessage("an unexpected admin request");
                }
                mesh.handshakes.answerAdminRequest(
                        this, reader.readText(ControlFrames.MAX_REASON), reader.readText(ControlFrames.MAX_ANSWER));
            }
            case ControlFrames.ANSWER -> {
                if (inquiry == null) {
                    throw new MalformedMessage("an admin response although no request was sent");
                }
                inquiry.onAnswer(reader.readText(ControlFrames.MAX_ANSWER));
            }
            case ControlFrames.REFUSED ->
                mesh.handshakes.handleRefusal(this, reader.readText(ControlFrames.MAX_REASON));
            case ControlFrames.PROBE -> {
                if (state != State.UP) {
                    throw new MalformedMessage("a liveness probe before the connection handshake was complete");
                }
                send(FrameFormat.CONTROL, ControlFrames.encodeKindOnly(ControlFrames.PROBE_ANSWER));
            }
            case ControlFrames.PROBE_ANSWER -> {
                reader.expectEnd();
                paced.onProbeAnswered();
                flushAfterEvent();
                answeredProbes++;
            }
            default -> throw new MalformedMessage("a control frame of an unknown kind");
        }
    }

    /**
     * Refuses the other side if it sends a greeting or an admin request before it has proven that it knows the shared
     * key. Returns true if the caller must ignore that frame.
     */
    private boolean refuseIfUnauthenticated() {
        if (state == State.PROVING) {
            mesh.handshakes.refuseConnection(
                    this,
                    null,
                    mesh.config.self() + " requires the shared key, but the other side has none:"
                            + " give the same key file to all nodes");
        }
        return state != State.GREETING && state != State.UP;
    }

    /** Marks the connection as up, after the greeting has been accepted. */
    void markEstablished() {
        state = State.UP;
        peer = hello.from();
        deadline.stop();
        in.setMaxFrame(FrameFormat.MAX_FRAME + 1 + FrameAuthenticator.TAG_BYTES);
        receivers = hello.channels().stream().map(mesh::findReceiver).toList();
        peerPartsChannel = hello.channels().indexOf(MessageParts.CHANNEL) + 1;
        if (peerPartsChannel > 0) {
            paced.enableSplitting(mesh.config.channels().indexOf(MessageParts.CHANNEL) + 1);
        }
    }

    /**
     * Does the periodic work of the connection; called about once a second. Sends the low-priority messages that may be
     * sent now. Probes a peer that has been silent since the last tick although it should have answered a message, and
     * any peer that has been silent for {@code maxSilentTicks} ticks. Without probes, TCP may need minutes to detect a
     * broken connection.
     */
    void tick(int maxSilentTicks, long answerWithinNanos) {
        quietTicks = receivedSinceTick ? 0 : quietTicks + 1;
        receivedSinceTick = false;
        if (state == State.UP && !paced.isEmpty()) {
            paced.tick();
            flushAfterEvent();
        }
        boolean waiting = unanswered || out.pendingBytes() > 0 || !paced.isEmpty();
        if (quietTicks >= maxSilentTicks || (quietTicks > 0 && waiting)) {
            probe(answerWithinNanos);
        }
    }

    long answeredProbes() {
        return answeredProbes;
    }

    /** Sends a probe, and closes the connection if no answer arrives in time. */
    void probe(long withinNanos) {
        if (!probing) {
            probing = true;
            deadline.start(withinNanos);
            paced.sendProbe();
            flushAfterEvent();
        }
    }

    /** Queues a frame on the channel with this number. Returns false if the send queue has no room for the frame. */
    boolean send(int number, byte[] payload) {
        if (!out.add(number, payload)) {
            return false;
        }
        // Do not wait for an answer to a control frame. Otherwise two idle sides would probe each other forever.
        unanswered |= number != FrameFormat.CONTROL;
        flushAfterEvent();
        return true;
    }

    /**
     * Queues a low-priority message of a protocol that runs beside the election. Messages that are queued by
     * {@link #send} overtake it. Returns false if the queue is full.
     */
    boolean sendLowPriority(int number, byte[] payload) {
        if (!paced.add(number, payload)) {
            return false;
        }
        unanswered = true;
        flushAfterEvent();
        return true;
    }

    /** Schedules a write of the queued frames for when the event loop has finished handling the current event. */
    private void flushAfterEvent() {
        if (!flushScheduled) {
            flushScheduled = true;
            mesh.loop.runAfterEvent(this::flushNow);
        }
    }

    private void flushNow() {
        flushScheduled = false;
        if (state == State.CONNECTING || state == State.CLOSED) {
            return;
        }
        try {
            flush();
        } catch (IOException e) {
            handleIoFailure(e);
        }
    }

    private void flush() throws IOException {
        TlsChannel tls = authentication.tls();
        boolean empty = out.drainTo(dataChannel()) && (tls == null || tls.flush());
        int interest = empty ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE;
        if (key.interestOps() != interest) {
            key.interestOps(interest);
        }
        if (empty && state == State.LEAVING && (tls == null || tls.closeOutbound())) {
            channel.shutdownOutput();
        }
    }

    /**
     * Closes the connection gracefully: sends the last frames, then waits briefly until the peer has closed too.
     * Closing at once could lose these frames: a socket that is closed with unread input resets the connection.
     */
    void closeGracefully() {
        if (state == State.CONNECTING || (state == State.PROVING && authentication.isTlsHandshaking())) {
            close();
            return;
        }
        state = State.LEAVING;
        paced.releaseAll();
        deadline.start(CLOSE_TIMEOUT_NANOS);
        flushAfterEvent();
    }

    /** Returns whether the TCP connection was established, and has then timed out. */
    boolean hasFallenSilent() {
        return hasFallenSilent;
    }

    /** Returns whether the other side has accepted this dialled connection, also after it has closed. */
    boolean wasAccepted() {
        return wasAccepted;
    }

    void markResponded() {
        hasResponded = true;
    }

    /** See {@link Mesh.Unanswered#hasResponded}. */
    boolean hasResponded() {
        return hasResponded;
    }

    private void onTimeout() {
        hasFallenSilent = state != State.CONNECTING;
        String late = state == State.CONNECTING
                ? "no answer in time"
                : "no answer in time: the handshake took more than "
                        + mesh.config.times().greetingNanos() / 1_000_000
                        + " ms; raise the timeout if the link is that slow";
        mesh.closeLink(this, state == State.UP ? "no answer" : state == State.LEAVING ? "closed" : late);
    }

    /** Closes the connection at once. */
    void close() {
        state = State.CLOSED;
        deadline.stop();
        key.cancel();
        FileBytes.close(channel);
    }
}
