package dev.regente.sim.tla;

import dev.regente.election.kernel.Event.TimerFired;
import dev.regente.election.kernel.Kernel;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.List;

/**
 * Records every event of a {@linkplain Kernel kernel} in a simulated run, without interpreting it, so that the run can
 * be checked against a user's TLA+ model. A TLA+ module written by the user then maps these events to the steps of that
 * model.
 */
final class KernelTraceRecorder extends TlaTraceRecorder {
    @Override
    void observe(Occurrence o, World world) {
        boolean handled = o.event() != null;
        if (!handled && o.kind() != Occurrence.Kind.CRASHED) {
            return;
        }
        List<?> sent = o.sent().stream()
                .map(each -> TlaFormatter.createFields("to", each.to(), "type", each.type(), "message", each.message()))
                .toList();
        List<?> written = o.written().stream()
                .map(each -> TlaFormatter.createFields("store", each.store(), "record", each.record()))
                .toList();
        String type = o.event() instanceof TimerFired<?> timer ? timer.timer() : o.messageType();
        recordEvent(new Event(
                o,
                List.of(),
                TlaFormatter.createFields(
                        "kind",
                        o.kind().word(),
                        "millis",
                        o.atNanos() / 1_000_000,
                        "process",
                        world.incarnation(o.node()),
                        "from",
                        o.from(),
                        "type",
                        type == null ? "" : type,
                        "message",
                        o.message() == null ? List.of() : o.message(),
                        "sent",
                        sent,
                        "written",
                        written,
                        "state",
                        handled ? world.kernel(o.node(), o.part()).save() : List.of())));
    }
}
