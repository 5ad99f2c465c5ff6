package dev.regente.election.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;
import net.jqwik.api.statistics.Statistics;

/** Tests that fields behave like a sorted map, however they are created. */
class SortedFieldsProperties {

    @Property(tries = 300)
    void fieldsBehaveLikeSortedMap(
            @ForAll @Size(max = 40) List<@AlphaChars @StringLength(max = 2) String> names, @ForAll boolean lastExtra) {
        Map<String, Value> expected = new TreeMap<>();
        Value.Rec oneByOne = Value.rec("r");
        List<Value> values = new ArrayList<>();
        for (String name : names) {
            Value value = Value.of(values.size());
            values.add(value);
            expected.put(name, value);
            oneByOne = oneByOne.with(name, value);
        }
        Statistics.label("a name is repeated")
                .collect(expected.size() < names.size())
                .coverage(tries -> tries.check(true).percentage(share -> share >= 30));

        Value.Rec saved = StateFields.save("r", state -> {
            for (int i = 0; i < names.size(); i++) {
                state.number(names.get(i), i);
            }
        });

        for (Map<String, Value> fields : List.of(
                saved.fields(),
                oneByOne.fields(),
                SortedFields.of(names, values),
                new Value.Rec("r", Map.copyOf(expected)).fields())) {
            assertThat(fields).isEqualTo(expected).hasSameHashCodeAs(expected).hasToString(expected.toString());
            assertThat(expected).isEqualTo(fields);
            assertThat(fields.keySet()).containsExactlyElementsOf(expected.keySet());
            assertThat(fields.keySet())
                    .isEqualTo(expected.keySet())
                    .isEqualTo(saved.fields().keySet());
            assertThat(fields.values()).containsExactlyElementsOf(expected.values());
            List<String> visited = new ArrayList<>();
            fields.forEach((name, value) -> visited.add(name));
            assertThat(visited).containsExactlyElementsOf(expected.keySet());
            assertThat(fields.containsKey("none")).isFalse();
            assertThat(fields.get("none")).isNull();
            names.forEach(name -> assertThat(fields.get(name)).isEqualTo(expected.get(name)));
        }
        Value.Rec other =
                lastExtra ? oneByOne.with("zzz", 1) : oneByOne.with("zzz", 1).with("zzz", 2);
        assertThat(other).isNotEqualTo(oneByOne).isEqualTo(new Value.Rec("r", new TreeMap<>(other.fields())));
    }

    @Property(tries = 1)
    void fieldsAreUnmodifiable() {
        Map<String, Value> fields = Value.rec("r").with("a", 1).fields();
        assertThatThrownBy(() -> fields.put("a", Value.of(2))).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> fields.remove("a")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> fields.keySet().remove("a")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> fields.values().clear()).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(fields::clear).isInstanceOf(UnsupportedOperationException.class);
    }
}
