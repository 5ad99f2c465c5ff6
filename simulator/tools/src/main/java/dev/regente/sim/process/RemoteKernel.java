package dev.regente.sim.process;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A proxy for a {@linkplain Kernel kernel} that runs in an external process. To save round trips, the remote kernel is
 * created and restored lazily, just before it handles an event, and its saved state is cached until the next event.
 */
final class RemoteKernel implements Kernel<JsonMessage> {
    private final KernelProgram program;
    private final Setting setting;
    private KernelProcessConnection connection;
    private long kernelId;
    /** The cached state of the kernel, or null if only the external process knows the current state. */
    private Value state;
    /** True if {@link #state} still has to be sent to the external process before the next event. */
    private boolean stale;

    RemoteKernel(KernelProgram program, Setting setting) {
        this.program = program;
        this.setting = setting;
    }

    /** Lets the external process handle an event, and applies the resulting effects to {@code host}. */
    @Override
    public void on(Event<JsonMessage> event, Host<JsonMessage> host) {
        try {
            synchronized (connectAndCreateKernelIfNeeded()) {
                if (stale) {
                    requireNoError(
                            connection.sendRequest(createRequest("restore").with("state", state)));
                }
                stale = false;
                state = null;
                sendEventAndApplyEffects(
                        RequestEncoder.encodeEvent(event)
                                .with("kernel", kernelId)
                                .with("now", host.now()),
                        host);
            }
        } catch (KernelFailure e) {
            throw new KernelFailure(
                    e.getMessage() + "; the event was " + RequestEncoder.describe(event), e.hasProcessEnded());
        }
    }

    /**
     * Sends an event to the external process, and applies the effects in its replies, such as sending a message, to
     * {@code host}. If the host rejects an effect, the remaining ones are skipped.
     */
    private void sendEventAndApplyEffects(Value.Rec event, Host<JsonMessage> host) {
        RuntimeException refused = null;
        Value.Rec reply = connection.sendRequest(event);
        while (true) {
            long answer = 0;
            List<Value> effects = KernelProcessConnection.readEffects(reply);
            for (int i = 0; i < effects.size() && refused == null; i++) {
                if (i < effects.size() - 1 && KernelProcessConnection.effectReturnsResult(effects.get(i))) {
                    throw connection.abort(
                            "sent more effects after choose or persist, which must be the last effect of a reply");
                }
                try {
                    answer = EffectApplier.apply(effects.get(i), host);
                } catch (IllegalArgumentException | IllegalStateException e) {
                    refused = new KernelFailure(KernelFailure.abbreviate(String.valueOf(e.getMessage())));
                } catch (RuntimeException e) {
                    refused = e;
                }
            }
            if (!KernelProcessConnection.awaitsEffectResult(reply)) {
                break;
            }
            reply = connection.sendEffectResult(answer);
        }
        if (refused != null) {
            throw refused;
        }
        requireNoError(reply);
    }

    @Override
    public Value save() {
        if (state == null) {
            synchronized (connectAndCreateKernelIfNeeded()) {
                Value.Rec reply = requireNoError(connection.sendRequest(createRequest("save")));
                if (!reply.has("state")) {
                    throw connection.abort("replied to the request \"save\" without the field \"state\"");
                }
                state = reply.get("state");
            }
        }
        return state;
    }

    @Override
    public void restore(Value saved) {
        if (saved instanceof Value.Rec rec && rec.fields().get("not saved") instanceof Value.Seq names) {
            throw new IllegalArgumentException(
                    KernelFailure.abbreviate("a node cannot be restored, because this part of"
                            + " its state cannot be saved: "
                            + names.items().stream().map(Value::toString).collect(Collectors.joining(", "))));
        }
        stale |= !saved.equals(state);
        state = saved;
    }

    /**
     * Returns the connection to the kernel's process. On first use, it also creates the kernel in that process. If the
     * process has exited and the kernel's state is cached here, it creates the kernel again in a new process.
     */
    private KernelProcessConnection connectAndCreateKernelIfNeeded() {
        if (connection != null && (connection.endReason() == null || state == null)) {
            return connection;
        }
        KernelProcessConnection next = program.getOrStartConnection();
        synchronized (next) {
            kernelId = next.allocateKernelId(this);
            requireNoError(
                    next.sendRequest(createRequest("create").with("setting", RequestEncoder.encodeSetting(setting))));
        }
        connection = next;
        stale = state != null;
        return next;
    }

    private Value.Rec createRequest(String type) {
        return KernelProcessConnection.createRequest(type).with("kernel", kernelId);
    }

    private static Value.Rec requireNoError(Value.Rec reply) {
        if (reply.has("error")) {
            throw new KernelFailure(KernelProcessConnection.readError(reply));
        }
        return reply;
    }
}
