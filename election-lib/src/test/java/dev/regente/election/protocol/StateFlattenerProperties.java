package dev.regente.election.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;

class StateFlattenerProperties {

    @Property(tries = 500)
    void changeTurnsOneStateIntoNext(@ForAll("values") Value before, @ForAll("values") Value after) {
        Map<String, String> state = new TreeMap<>(StateFlattener.flatten(before));
        Statistics.label("the states share a path")
                .collect(!Collections.disjoint(
                        state.keySet(), StateFlattener.flatten(after).keySet()))
                .coverage(tries -> tries.check(true).percentage(share -> share >= 20));

        StateFlattener.diff(state, StateFlattener.flatten(after)).forEach((path, text) -> {
            if (text == null) {
                assertThat(state.remove(path)).as(path).isNotNull();
            } else {
                assertThat(state.put(path, text)).as(path).isNotEqualTo(text);
            }
        });
        assertThat(state).isEqualTo(StateFlattener.flatten(after));
    }

    @Property(tries = 500)
    void changeOfValuesEqualsChangeOfTheirLines(
            @ForAll("values") Value one, @ForAll("values") Value other, @ForAll("values") Value alike) {
        Value before = Value.rec("node").with("alike", alike).with("own", one);
        Value after = Value.rec("node").with("alike", alike).with("own", other);
        assertThat(StateFlattener.diff(before, after))
                .isEqualTo(StateFlattener.diff(StateFlattener.flatten(before), StateFlattener.flatten(after)));
        assertThat(StateFlattener.diff(one, after))
                .isEqualTo(StateFlattener.diff(StateFlattener.flatten(one), StateFlattener.flatten(after)));
    }

    /** The two values lie near the place where the part is cut off. */
    @Property(tries = 300)
    void changeOfLongPartEqualsChangeOfItsLines(
            @ForAll("values") Value one, @ForAll("values") Value other, @ForAll @IntRange(max = 5) int linesLeft) {
        Value item = Value.rec("item").with("number", 1);
        Value.Rec part = Value.rec("part")
                .with("early", new Value.Seq(Collections.nCopies(StateFlattener.MAX_LINES - linesLeft, item)));
        Value before = Value.rec("node").with("part", part.with("late", one).with("z", 1));
        Value after = Value.rec("node").with("part", part.with("late", other).with("z", 2));

        assertThat(StateFlattener.diff(before, after))
                .isEqualTo(StateFlattener.diff(StateFlattener.flatten(before), StateFlattener.flatten(after)));
    }

    @Example
    void renamedFieldIsRemovedAndAdded() {
        Value before = Value.rec("node").with("part", Value.rec("part").with("a", 1));
        Value after = Value.rec("node").with("part", Value.rec("part").with("b", 1));

        assertThat(StateFlattener.diff(before, after)).hasToString("{part.a=null, part.b=1}");
    }

    @Example
    void stateIsFlattenedToPathsAndTexts() {
        Value.Rec link = Value.rec("link").with("to", 2).with("name", "x".repeat(201));
        Value state = Value.rec("node")
                .with("term", 7)
                .with("granted", Value.seq(List.of(1, 2), Value::of))
                .with("links", new Value.Seq(List.of(link)))
                .with("bytes", Value.of(new byte[] {1, (byte) 0xab}));
        assertThat(StateFlattener.flatten(state))
                .isEqualTo(Map.of(
                        "term", "7",
                        "granted", "[1, 2]",
                        "links[0].to", "2",
                        "links[0].name", "x".repeat(200) + "… (201)",
                        "bytes", "0x01ab"));
    }

    @Example
    void longStateIsTruncated() {
        Value item = Value.rec("item").with("number", 1);
        Value many = new Value.Seq(Collections.nCopies(StateFlattener.MAX_LINES + 50, item));
        Value state = Value.rec("node").with("many", many).with("z", 1);
        assertThat(StateFlattener.flatten(state))
                .hasSize(StateFlattener.MAX_LINES + 1)
                .containsEntry("many[0].number", "1")
                .containsEntry("…", "more than " + StateFlattener.MAX_LINES + " lines")
                .doesNotContainKey("z");
    }

    @Example
    void changeBeyondTheLastLineIsNotShown() {
        Value item = Value.rec("item").with("number", 1);
        List<Value> items = new ArrayList<>(Collections.nCopies(StateFlattener.MAX_LINES + 50, item));
        Value before = Value.rec("node").with("many", new Value.Seq(items));
        items.set(3, Value.rec("item").with("number", 2));
        items.set(StateFlattener.MAX_LINES + 3, Value.rec("item").with("number", 2));

        assertThat(StateFlattener.diff(before, Value.rec("node").with("many", new Value.Seq(items))))
                .isEqualTo(Map.of("many[3].number", "2"));
    }

    @Provide
    Arbitrary<Value> values() {
        Arbitrary<Value> leaves = Arbitraries.oneOf(
                Arbitraries.longs().between(0, 2).map(Value::of),
                Arbitraries.of("", "x", "y".repeat(300), "y".repeat(301)).map(Value::of),
                Arbitraries.bytes().array(byte[].class).ofMaxSize(2).map(Value::of));
        return Arbitraries.recursive(
                () -> leaves,
                inner -> Arbitraries.oneOf(
                        inner.list().ofMaxSize(3).map(Value.Seq::new),
                        inner.list().ofMaxSize(3).map(items -> {
                            Value.Rec rec = Value.rec("r");
                            for (int i = 0; i < items.size(); i++) {
                                rec = rec.with("f" + i, items.get(i));
                            }
                            return rec;
                        })),
                0,
                3);
    }
}
