package dev.regente.election.kernel;

/**
 * An input of a {@link Kernel}. There are eight kinds, and no other inputs.
 *
 * <p>The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 */
public sealed interface Event<M> {

    /** Calls the method of {@code handler} that handles this kind of event. */
    void dispatch(Handler<M> handler, Host<M> host);

    /**
     * Describes what an event concerns: a timer, a disk write, a peer or a request. Returns {@code otherwise} for all
     * other events.
     *
     * @hidden only the traces of nodes and of the simulator use it
     */
    @SuppressWarnings("InvalidBlockTag") // Javadoc accepts @hidden on methods
    static String describeSubject(Event<?> event, String otherwise) {
        if (event instanceof TimerFired<?> timer) {
            return timer.timer();
        } else if (event instanceof Durable<?> durable) {
            return "#" + durable.ticket();
        } else if (event instanceof PersistFailed<?> failed) {
            return "#" + failed.ticket();
        } else if (event instanceof LinkUp<?> link) {
            return link.peer().toString();
        } else if (event instanceof LinkDown<?> link) {
            return link.peer().toString();
        } else if (event instanceof Asked<?> asked) {
            return asked.ask().toString();
        }
        return otherwise;
    }

    /**
     * The process has started or restarted. This is always its first event.
     *
     * @param restored the records that earlier processes made durable; empty in a new data directory
     * @param identity the random number of this data directory, which never changes (rule R13)
     */
    record Started<M>(Restored restored, long identity) implements Event<M> {
        @Override
        public void dispatch(Handler<M> handler, Host<M> host) {
            handler.started(restored, identity, host);
        }
    }

    /** A message arrived. It may be late, repeated or out of order; its sender is authentic. */
    record Received<M>(NodeId from, M message) implements Event<M> {
        @Override
        public void dispatch(Handler<M> handler, Host<M> host) {
            handler.received(from, message, host);
        }
    }

    /** A timer has expired without having been stopped or restarted. */
    record TimerFired<M>(String timer) implements Event<M> {
        @Override
        public void dispatch(Handler<M> handler, Host<M> host) {
            handler.timerFired(timer, host);
        }
    }

    /**
     * The write with this {@linkplain Host#persist ticket} is durable, and so is every earlier write to the same store.
     */
    record Durable<M>(long ticket) implements Event<M> {
        @Override
        public void dispatch(Handler<M> handler, Host<M> host) {
            handler.durable(ticket, host);
        }
    }

    /**
     * The write with this {@linkplain Host#persist ticket} has failed. Whether it is on disk is unknown, and its store
     * accepts no more writes.
     */
    record PersistFailed<M>(long ticket, String reason) implements Event<M> {
        @Override
        public void dispatch(Handler<M> handler, Host<M> host) {
            handler.persistFailed(ticket, reason, host);
        }
    }

    /**
     * A connection with {@code peer} was opened. This is a hint that the peer is alive, but no proof that messages
     * arrive in both directions.
     */
    record LinkUp<M>(NodeId peer) implements Event<M> {
        @Override
        public void dispatch(Handler<M> handler, Host<M> host) {
            handler.linkUp(peer, host);
        }
    }

    /**
     * The connection with {@code peer} was closed or reset. This is only a hint, and never proof that the peer is dead.
     */
    record LinkDown<M>(NodeId peer) implements Event<M> {
        @Override
        public void dispatch(Handler<M> handler, Host<M> host) {
            handler.linkDown(peer, host);
        }
    }

    /** A request of the application, or of another kernel on this node. */
    record Asked<M>(Ask ask) implements Event<M> {
        @Override
        public void dispatch(Handler<M> handler, Host<M> host) {
            handler.asked(ask, host);
        }
    }

    /**
     * Handles events. It has one method for each kind of event, so that the compiler reports a kind that a kernel does
     * not handle.
     */
    interface Handler<M> {
        /** Handles the start of the process ({@link Started}). */
        void started(Restored restored, long identity, Host<M> host);

        /** Handles a message from a peer ({@link Received}). */
        void received(NodeId from, M message, Host<M> host);

        /** Handles an expired timer ({@link TimerFired}). */
        void timerFired(String timer, Host<M> host);

        /** Handles the completion of a write ({@link Durable}). */
        void durable(long ticket, Host<M> host);

        /** Handles a failed write ({@link PersistFailed}). */
        void persistFailed(long ticket, String reason, Host<M> host);

        /** Handles a new connection with a peer ({@link LinkUp}). */
        void linkUp(NodeId peer, Host<M> host);

        /** Handles the loss of a connection with a peer ({@link LinkDown}). */
        void linkDown(NodeId peer, Host<M> host);

        /** Handles a request from this node ({@link Asked}). */
        void asked(Ask ask, Host<M> host);
    }
}
