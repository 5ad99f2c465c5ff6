package dev.regente.sim.process;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.algorithm.paper.Measured;
import dev.regente.sim.algorithm.paper.Sale;
import java.util.List;
import java.util.Map;

/**
 * Applies the effects that an external kernel returns, such as sending a message or starting a timer, to the
 * simulator's host.
 */
final class Effects {
    private static final int MAX_NAME = 200;
    private static final RecordValues NOTICES = new RecordValues(List.of(
            ElectionNotice.Elected.class,
            ElectionNotice.Revoked.class,
            ElectionNotice.LeaderChanged.class,
            ElectionNotice.LeadUntil.class,
            ElectionNotice.Suspected.class,
            ElectionNotice.Trusted.class,
            Measured.class,
            Sale.Recorded.class));

    private Effects() {}

    /**
     * Passes an effect to the host.
     *
     * @return the answer to {@code choose} or {@code persist}; else 0
     * @throws IllegalArgumentException if the value is not a valid effect, or the host rejects it
     */
    static long apply(Value value, Host<JsonMessage> host) {
        Value.Rec effect = JsonValues.object(value);
        String type = name(effect, "type");
        switch (type) {
            case "send" ->
                host.send(NodeId.of(JsonValues.integer(effect.get("to"))), new JsonMessage(effect.get("message")));
            case "start-timer" ->
                host.startTimer(
                        name(effect, "timer"),
                        JsonValues.number(effect.get("atLeast")),
                        JsonValues.number(effect.get("atMost")));
            case "stop-timer" -> host.stopTimer(name(effect, "timer"));
            case "persist" -> {
                return host.persist(name(effect, "store"), effect.get("record"));
            }
            case "choose" -> {
                return host.choose(name(effect, "label"), JsonValues.integer(effect.get("n")));
            }
            case "publish" -> host.publish(notice(JsonValues.object(effect.get("notice"))));
            case "explain" -> host.explain(explanation(effect));
            case "print" ->
                host.explain(
                        Explanation.of("prints", "text", KernelFailure.brief(JsonValues.string(effect.get("text")))));
            default -> throw new IllegalArgumentException("there is no effect \"" + type + "\"");
        }
        return 0;
    }

    private static String name(Value.Rec effect, String field) {
        String name = JsonValues.string(effect.get(field));
        if (name.length() > MAX_NAME || name.startsWith("$") || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the " + field + " name must have at most " + MAX_NAME
                    + " printable characters and must not begin with $, not \"" + name + "\"");
        }
        return name;
    }

    private static Notice notice(Value.Rec notice) {
        notice.fields().forEach((field, value) -> {
            if (value.equals(JsonValues.NULL) && !field.equals("leader")) {
                throw new IllegalArgumentException("the " + field + " of " + notice.name() + " is null");
            }
        });
        return NOTICES.fromValue(notice, Notice.class);
    }

    private static Explanation explanation(Value.Rec effect) {
        Explanation explanation = Explanation.of(name(effect, "key"));
        if (effect.has("details")) {
            for (Map.Entry<String, Value> detail :
                    JsonValues.object(effect.get("details")).fields().entrySet()) {
                explanation = explanation.with(
                        KernelFailure.brief(detail.getKey()),
                        KernelFailure.brief(detail.getValue().toString()));
            }
        }
        return explanation;
    }
}
