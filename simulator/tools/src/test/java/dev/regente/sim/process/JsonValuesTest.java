package dev.regente.sim.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The values of the kernel protocol have one canonical form, and lose nothing. */
class JsonValuesTest {
    private static Value read(String json) {
        return JsonValues.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void equalContentHasOneText() {
        String[][] table = {
            {"{ 'b': 1, 'a': [ ], '$type': 'T' }", "{'$type':'T','a':[],'b':1}"},
            {"{'$set':[2,10,2,'a']}", "{'$set':['a',10,2]}"},
            {"{'$map':[[2,{'$tuple':[]}],[1,null]]}", "{'$map':[[2,{'$tuple':[]}],[1,null]]}"},
            {"[9007199254740991,9007199254740992]", "[9007199254740991,{'$int':'9007199254740992'}]"},
            {"[{'$int':'3'},-9223372036854775808]", "[3,{'$int':'-9223372036854775808'}]"},
            {"[1.0,1e2,0.10,2e23,1e-9,-0.0]", "[1.0,100.0,0.1,2.0E+23,1.0E-9,-0.0]"},
            {"[{'$float':'-Infinity'},{'$bytes':'00FF'}]", "[{'$float':'-Infinity'},{'$bytes':'00ff'}]"},
            {"['é\\n','\\'true','']", "['\\u00e9\\u000a','\\'true','']"},
        };
        for (String[] row : table) {
            assertThat(JsonValues.write(read(row[0]))).isEqualTo(row[1].replace('\'', '"'));
            assertThat(read(row[1])).isEqualTo(read(row[0]));
        }
    }

    @Test
    void differentContentStaysDifferent() {
        List<Value> all =
                JsonValues.asList(read("[1,1.0,'1','1.0',true,'true','\\'true',null,'null','NaN',{'$float':'NaN'},"
                        + "[],{},{'$set':[]},{'$tuple':[]},{'$map':[]},{'items':[]},{'$type':'T'},'',{'$bytes':''}]"));
        assertThat(all).doesNotHaveDuplicates();
        assertThat(read(JsonValues.write(new Value.Seq(all)))).isEqualTo(new Value.Seq(all));
    }

    @Test
    void floatingPointNumbersKeepEveryBit() {
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            double number = Double.longBitsToDouble(random.nextLong());
            assertThat(JsonValues.asDouble(read(JsonValues.write(JsonValues.of(number)))))
                    .isEqualTo(Double.valueOf(number));
        }
    }

    @Test
    void otherJsonIsRefused() {
        for (String json : List.of(
                "",
                "hello",
                "{} {}",
                "[1",
                "9223372036854775808",
                "{'$int':'x'}",
                "{'$set':1}",
                "{'$map':[[1]]}",
                "{'$set':[],'a':1}",
                "{'$type':'$set'}",
                "{'$other':1}",
                "[".repeat(49) + "]".repeat(49))) {
            assertThatIllegalArgumentException().as(json).isThrownBy(() -> read(json));
        }
    }

    private sealed interface Message {}

    private enum Role {
        LEADER
    }

    private record Entry(long term, String sale) {}

    private record Append(
            List<Entry> entries,
            Map<NodeId, Long> stored,
            Set<NodeId> votes,
            Optional<Role> role,
            NodeId none,
            double x)
            implements Message {}

    @Test
    void recordsReturnEqualAndOnlyKnownOnesAreCreated() {
        Append append = new Append(
                List.of(new Entry(Long.MAX_VALUE, "null")),
                Map.of(NodeId.of(2), 1L),
                new TreeSet<>(List.of(NodeId.of(3))),
                Optional.of(Role.LEADER),
                null,
                0.5);
        Value sent = read(JsonValues.write(RecordValueConverter.toValue(append)));
        assertThat(new RecordValueConverter(List.of(Append.class, Entry.class, Role.class))
                        .fromValue(sent, Message.class))
                .isEqualTo(append);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RecordValueConverter(List.of(Append.class)).fromValue(sent, Message.class))
                .withMessageContaining("no $type \"Entry\"");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordValueConverter.toValue(new Random(1)))
                .withMessageContaining("make it a record");
    }
}
