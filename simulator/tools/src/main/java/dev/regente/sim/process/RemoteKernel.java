package dev.regente.sim.process;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Stands for a kernel in a process. It asks the process only when it must: the kernel there is created and restored
 * just before an event, and a saved state is kept until the next one.
 */
final class RemoteKernel implements Kernel<JsonMessage> {
    private final KernelProgram program;
    private final Setting setting;
    private Connection connection;
    private long number;
    /** The present state; null if only the process knows it. */
    private Value state;
    /** Whether the kernel in the process has yet to be given {@link #state}. */
    private boolean stale;

    RemoteKernel(KernelProgram program, Setting setting) {
        this.program = program;
        this.setting = setting;
    }

    @Override
    public void on(Event<JsonMessage> event, Host<JsonMessage> host) {
        try {
            synchronized (connect()) {
                if (stale) {
                    checked(connection.request(request("restore").with("state", state)));
                }
                stale = false;
                state = null;
                handle(Requests.event(event).with("kernel", number).with("now", host.now()), host);
            }
        } catch (KernelFailure e) {
            throw new KernelFailure(e.getMessage() + "; the event was " + Requests.describe(event), e.isEnd());
        }
    }

    /** Applies the effects of all replies. After one that the host refuses, the others are void. */
    private void handle(Value.Rec event, Host<JsonMessage> host) {
        RuntimeException refused = null;
        Value.Rec reply = connection.request(event);
        while (true) {
            long answer = 0;
            List<Value> effects = Connection.effects(reply);
            for (int i = 0; i < effects.size() && refused == null; i++) {
                if (i < effects.size() - 1 && Connection.isQuestion(effects.get(i))) {
                    throw connection.end(
                            "sent more effects after choose or persist, which must be the last effect of a reply");
                }
                try {
                    answer = Effects.apply(effects.get(i), host);
                } catch (IllegalArgumentException | IllegalStateException e) {
                    refused = new KernelFailure(KernelFailure.brief(String.valueOf(e.getMessage())));
                } catch (RuntimeException e) {
                    refused = e;
                }
            }
            if (!Connection.asks(reply)) {
                break;
            }
            reply = connection.answer(answer);
        }
        if (refused != null) {
            throw refused;
        }
        checked(reply);
    }

    @Override
    public Value save() {
        if (state == null) {
            synchronized (connect()) {
                Value.Rec reply = checked(connection.request(request("save")));
                if (!reply.has("state")) {
                    throw connection.end("answers save without a state");
                }
                state = reply.get("state");
            }
        }
        return state;
    }

    @Override
    public void restore(Value saved) {
        if (saved instanceof Value.Rec rec && rec.fields().get("not saved") instanceof Value.Seq names) {
            throw new IllegalArgumentException(KernelFailure.brief("a node cannot be restored, because this part of"
                    + " its state cannot be saved: "
                    + names.items().stream().map(Value::toString).collect(Collectors.joining(", "))));
        }
        stale |= !saved.equals(state);
        state = saved;
    }

    /** Returns the kernel's process. Creates the kernel there at first, and again if the process has ended and the state is known. */
    private Connection connect() {
        if (connection != null && (connection.ended() == null || state == null)) {
            return connection;
        }
        Connection next = program.connection();
        synchronized (next) {
            number = next.newKernel(this);
            checked(next.request(request("create").with("setting", Requests.setting(setting))));
        }
        connection = next;
        stale = state != null;
        return next;
    }

    private Value.Rec request(String type) {
        return Connection.request(type).with("kernel", number);
    }

    private static Value.Rec checked(Value.Rec reply) {
        if (reply.has("error")) {
            throw new KernelFailure(Connection.error(reply));
        }
        return reply;
    }
}
