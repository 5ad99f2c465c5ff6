package dev.regente.election.nomination;

import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage.Lap;
import dev.regente.election.protocol.ElectionMessage.LapEntry;
import dev.regente.election.protocol.ElectionMessage.LapId;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.ElectionMessage.Nominated;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts {@linkplain dev.regente.election.nomination laps} to {@link Value}s and back, so that the election can save its
 * state.
 */
final class LapSerializer {
    private LapSerializer() {}

    static Value.Rec toValue(Lap lap) {
        Value.Rec rec = Value.rec(lap instanceof Nominate ? "nominate" : "nominated")
                .with("initiator", lap.id().initiator())
                .with("boot", lap.id().boot())
                .with("seq", lap.id().seq())
                .with("hop", lap.hop())
                .with("hopsLeft", lap.hopsLeft())
                .with("leftNanos", lap.leftNanos());
        if (lap instanceof Nominate nominate) {
            return rec.with("entries", Value.seq(nominate.entries(), LapSerializer::toValue));
        }
        Nominated nominated = (Nominated) lap;
        return rec.with("nominee", nominated.nominee())
                .with("aboveTerm", nominated.aboveTerm())
                .with("withinNanos", nominated.withinNanos());
    }

    static Lap readLap(Value.Rec rec) {
        LapId id = new LapId(rec.node("initiator"), rec.integer("boot"), rec.num("seq"));
        long hop = rec.num("hop");
        int hopsLeft = rec.integer("hopsLeft");
        long left = rec.num("leftNanos");
        if (rec.name().equals("nominate")) {
            List<LapEntry> entries = new ArrayList<>();
            rec.seq("entries").forEach(each -> entries.add(readEntry((Value.Rec) each)));
            return new Nominate(id, hop, hopsLeft, left, entries);
        }
        return new Nominated(
                id, hop, hopsLeft, left, rec.node("nominee"), rec.num("aboveTerm"), rec.num("withinNanos"));
    }

    static Value toValue(LapEntry entry) {
        return Value.rec("entry")
                .with("node", entry.node())
                .with("priority", entry.priority())
                .with("eligible", entry.eligible())
                .with("yes", entry.yes())
                .with("leader", entry.leader())
                .with("term", entry.term())
                .with("barredNanos", entry.barredNanos())
                .with("promisedTerm", entry.promisedTerm())
                .with("proven", Value.nodes(entry.proven()));
    }

    static LapEntry readEntry(Value.Rec rec) {
        return new LapEntry(
                rec.node("node"),
                rec.integer("priority"),
                rec.flag("eligible"),
                rec.flag("yes"),
                rec.node("leader"),
                rec.num("term"),
                rec.num("barredNanos"),
                rec.num("promisedTerm"),
                rec.nodes("proven"));
    }
}
