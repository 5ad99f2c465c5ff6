package dev.regente.election.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class StateFieldsTest {
    private enum Phase {
        IDLE,
        STANDING
    }

    /** One field of each kind. */
    private static final class Sample {
        long term;
        int boot;
        boolean active;
        String why = "";
        NodeId leader;
        Phase phase = Phase.IDLE;
        Roster roster = Roster.of(1);
        final TreeSet<NodeId> granted = new TreeSet<>();
        final List<String> texts = new ArrayList<>();
        final TreeMap<NodeId, Long> heardNanos = new TreeMap<>();
        final TreeMap<String, NodeId> byName = new TreeMap<>();
        Sample inner;

        void fields(StateFields state) {
            term = state.number("term", term);
            boot = state.integer("boot", boot);
            active = state.flag("active", active);
            why = state.text("why", why);
            leader = state.node("leader", leader);
            phase = state.constant("phase", phase);
            roster = state.value("roster", roster, Roster::toValue, Roster::fromValue);
            state.nodes("granted", granted);
            state.items("texts", texts, text -> Value.rec("t").with("text", text), rec -> rec.text("text"));
            state.byNode("heard", "at", "nanos", heardNanos);
            state.values(
                    "byName", byName, id -> Value.rec("n").with("node", id), rec -> rec.node("node"), NodeId::toString);
            if (inner != null) {
                state.part("inner", inner::fields);
            }
        }

        Value save() {
            return StateFields.save("sample", this::fields);
        }
    }

    private static Sample filled() {
        Sample sample = new Sample();
        sample.term = 1L << 40;
        sample.boot = 3;
        sample.active = true;
        sample.why = "x";
        sample.leader = NodeId.of(2);
        sample.phase = Phase.STANDING;
        sample.roster = Roster.of(3);
        sample.granted.add(NodeId.of(1));
        sample.texts.addAll(List.of("b", "a"));
        sample.heardNanos.put(NodeId.of(3), -5L);
        sample.byName.put("n4", NodeId.of(4));
        return sample;
    }

    @Test
    void restoreReplacesAllFields() {
        Sample sample = filled();
        sample.inner = filled();
        Sample other = new Sample();
        other.inner = new Sample();
        other.granted.add(NodeId.of(9));
        other.texts.add("old");
        StateFields.restore(sample.save(), other::fields);
        assertThat(other.save()).isEqualTo(sample.save());
        assertThat(other.inner.phase).isEqualTo(Phase.STANDING);
        assertThat(other.texts).containsExactly("b", "a");
        assertThat(other.granted).containsExactly(NodeId.of(1));
        other.inner = null;
        StateFields.restore(new Sample().save(), other::fields);
        assertThat(other.leader).isNull();
        assertThat(other.byName).isEmpty();
    }

    @Test
    void saveDoesNotChangeState() {
        Sample sample = filled();
        assertThat(sample.save()).isEqualTo(sample.save());
        assertThat(sample.heardNanos).containsEntry(NodeId.of(3), -5L);
    }

    @Test
    void missingFieldIsReportedByName() {
        Value.Rec saved = Value.rec("sample").with("term", 1);
        assertThatThrownBy(() -> StateFields.restore(saved, new Sample()::fields))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("no field boot in ");
    }

    @Test
    void explanationIsBuiltFromPairsOfNameAndValue() {
        assertThat(Explanation.of("refused-vote", "term", 6, "from", NodeId.of(2)))
                .isEqualTo(Explanation.of("refused-vote").with("term", 6).with("from", "n2"))
                .hasToString("refused-vote, term=6, from=n2");
        assertThatThrownBy(() -> Explanation.of("refused-vote", "term"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("details must be pairs of name and value, but there is no value for term");
    }
}
