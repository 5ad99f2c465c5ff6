package dev.regente.sim.process;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes a node's settings and events as JSON requests for a {@linkplain Kernel kernel} that runs in an external
 * process.
 */
final class RequestEncoder {
    private RequestEncoder() {}

    static Value encodeSetting(Setting setting) {
        Map<String, Value> settings = new TreeMap<>();
        setting.settings().forEach((name, text) -> settings.put(name, JsonValues.of(text)));
        return Value.rec("")
                .with("self", setting.self())
                .with("nodes", Value.nodes(setting.nodes()))
                .with("neighbours", Value.nodes(setting.neighbours()))
                .with("starts", JsonValues.of(setting.starts()))
                .with("restarted", JsonValues.of(setting.restarted()))
                .with("initialLeader", RecordValueConverter.toValue(setting.initialLeader()))
                .with("timeout", setting.timeoutNanos())
                .with("heartbeat", setting.heartbeatNanos())
                .with("settings", new Value.Rec("", settings));
    }

    static Value.Rec encodeEvent(Event<JsonMessage> event) {
        if (event instanceof Event.Received<JsonMessage> received) {
            return KernelProcessConnection.createRequest("received")
                    .with("from", received.from())
                    .with("message", received.message().content());
        } else if (event instanceof Event.TimerFired<JsonMessage> fired) {
            return KernelProcessConnection.createRequest("timer").with("timer", JsonValues.of(fired.timer()));
        } else if (event instanceof Event.Durable<JsonMessage> durable) {
            return KernelProcessConnection.createRequest("durable").with("ticket", durable.ticket());
        } else if (event instanceof Event.PersistFailed<JsonMessage> failed) {
            return KernelProcessConnection.createRequest("persist-failed")
                    .with("ticket", failed.ticket())
                    .with("reason", JsonValues.of(failed.reason()));
        } else if (event instanceof Event.LinkUp<JsonMessage> up) {
            return KernelProcessConnection.createRequest("link-up").with("peer", up.peer());
        } else if (event instanceof Event.LinkDown<JsonMessage> down) {
            return KernelProcessConnection.createRequest("link-down").with("peer", down.peer());
        } else if (event instanceof Event.Asked<JsonMessage> asked) {
            return KernelProcessConnection.createRequest("asked")
                    .with("ask", RecordValueConverter.toValue(asked.ask()));
        }
        Event.Started<JsonMessage> started = (Event.Started<JsonMessage>) event;
        Map<String, Value> stores = new TreeMap<>();
        started.restored().stores().forEach((store, records) -> stores.put(store, new Value.Seq(records)));
        return KernelProcessConnection.createRequest("started")
                .with("restored", new Value.Rec("", stores))
                .with("identity", started.identity());
    }

    /** Describes an event for an error message. */
    static String describe(Event<JsonMessage> event) {
        if (event instanceof Event.Received<JsonMessage> received) {
            return received.message() + " from " + received.from();
        } else if (event instanceof Event.TimerFired<JsonMessage> fired) {
            return "the timer " + KernelFailure.abbreviate(fired.timer());
        } else if (event instanceof Event.Started<JsonMessage>) {
            return "the start";
        }
        return event instanceof Event.Asked<JsonMessage> asked ? asked.ask().toString() : event.toString();
    }
}
