package dev.regente.sim.process;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.algorithm.paper.Measured;
import dev.regente.sim.algorithm.paper.Sale;
import java.util.List;
import java.util.Map;

/**
 * Applies the effects that an external {@linkplain Kernel kernel} requests, such as sending a message or starting a
 * timer, by calling the simulator's {@link Host}.
 */
final class EffectApplier {
    private static final int MAX_NAME = 200;
    private static final RecordValueConverter NOTICES = new RecordValueConverter(List.of(
            ElectionNotice.Elected.class,
            ElectionNotice.Revoked.class,
            ElectionNotice.LeaderChanged.class,
            ElectionNotice.LeadUntil.class,
            ElectionNotice.Suspected.class,
            ElectionNotice.Trusted.class,
            Measured.class,
            Sale.Recorded.class));

    private EffectApplier() {}

    /**
     * Passes an effect to the host.
     *
     * @return the host's result for a {@code choose} effect (a random number) or a {@code persist} effect (the id of
     *     the write), and 0 for any other effect
     * @throws IllegalArgumentException if the value is not a valid effect, or the host rejects it
     */
    static long apply(Value value, Host<JsonMessage> host) {
        Value.Rec effect = JsonValues.asObject(value);
        String type = readName(effect, "type");
        switch (type) {
            case "send" ->
                host.send(NodeId.of(JsonValues.asInt(effect.get("to"))), new JsonMessage(effect.get("message")));
            case "start-timer" ->
                host.startTimer(
                        readName(effect, "timer"),
                        JsonValues.asLong(effect.get("atLeast")),
                        JsonValues.asLong(effect.get("atMost")));
            case "stop-timer" -> host.stopTimer(readName(effect, "timer"));
            case "persist" -> {
                return host.persist(readName(effect, "store"), effect.get("record"));
            }
            case "choose" -> {
                return host.choose(readName(effect, "label"), JsonValues.asInt(effect.get("n")));
            }
            case "publish" -> host.publish(parseNotice(JsonValues.asObject(effect.get("notice"))));
            case "explain" -> host.explain(parseExplanation(effect));
            case "print" ->
                host.explain(Explanation.of(
                        "prints", "text", KernelFailure.abbreviate(JsonValues.asString(effect.get("text")))));
            default -> throw new IllegalArgumentException("there is no effect \"" + type + "\"");
        }
        return 0;
    }

    private static String readName(Value.Rec effect, String field) {
        String name = JsonValues.asString(effect.get(field));
        if (name.length() > MAX_NAME || name.startsWith("$") || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the " + field + " name must have at most " + MAX_NAME
                    + " printable characters and must not begin with $, not \"" + name + "\"");
        }
        return name;
    }

    private static Notice parseNotice(Value.Rec notice) {
        notice.fields().forEach((field, value) -> {
            if (value.equals(JsonValues.NULL) && !field.equals("leader")) {
                throw new IllegalArgumentException("the " + field + " of " + notice.name() + " is null");
            }
        });
        return NOTICES.fromValue(notice, Notice.class);
    }

    private static Explanation parseExplanation(Value.Rec effect) {
        Explanation explanation = Explanation.of(readName(effect, "key"));
        if (effect.has("details")) {
            for (Map.Entry<String, Value> detail :
                    JsonValues.asObject(effect.get("details")).fields().entrySet()) {
                explanation = explanation.with(
                        KernelFailure.abbreviate(detail.getKey()),
                        KernelFailure.abbreviate(detail.getValue().toString()));
            }
        }
        return explanation;
    }
}
