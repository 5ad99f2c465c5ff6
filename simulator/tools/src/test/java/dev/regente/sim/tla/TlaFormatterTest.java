package dev.regente.sim.tla;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TlaFormatterTest {
    private record Ballot(long term, NodeId to, boolean granted) {}

    static Stream<Arguments> values() {
        return Stream.of(
                arguments(-2_147_483_647L, "-2147483647"),
                arguments(2_147_483_648L, "\"2147483648\""),
                arguments(TimeUnit.DAYS, "\"DAYS\""),
                arguments("\"\\ \n\u00e9", "\"\\\"\\\\ %000a%00e9\""),
                arguments(new Ballot(3, null, true), "[term |-> 3, to |-> 0, granted |-> TRUE]"),
                arguments(Set.of(NodeId.of(2), NodeId.of(1)), "{1, 2}"),
                arguments(Map.of(NodeId.of(2), List.of()), "(2 :> <<>>)"),
                arguments(Value.rec("empty"), "<<>>"),
                arguments(Value.rec("state").with("votes", Value.nodes(List.of(NodeId.of(4)))), "[votes |-> <<4>>]"),
                arguments(Value.rec("state").with("IF", 1).with("a-b", "x"), "(\"IF\" :> 1 @@ \"a-b\" :> \"x\")"));
    }

    @ParameterizedTest
    @MethodSource("values")
    void valueIsAnExpression(Object value, String expression) {
        assertThat(TlaFormatter.toExpression(value)).isEqualTo(expression);
    }
}
