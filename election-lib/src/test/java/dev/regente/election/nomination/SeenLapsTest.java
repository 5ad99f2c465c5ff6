package dev.regente.election.nomination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage.Lap;
import dev.regente.election.protocol.ElectionMessage.LapId;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.ElectionMessage.Nominated;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeenLapsTest {
    private static Lap lap(int initiator, int boot, long seq, boolean isNomination) {
        LapId id = new LapId(NodeId.of(initiator), boot, seq);
        return isNomination ? new Nominated(id, 0, 6, 1, NodeId.of(3), 0, 1) : new Nominate(id, 0, 6, 1, List.of());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a copy, 1, 2, 5, false, false",
        "its nomination, 1, 2, 5, true, true",
        "an earlier nomination, 1, 2, 4, true, false",
        "the next lap, 1, 2, 6, false, true",
        "the first lap after a restart, 1, 3, 1, false, true",
        "a lap of an earlier process, 1, 1, 9, false, false",
        "a lap of another node, 2, 1, 1, false, true"
    })
    void onlyLaterLapsAreNew(String what, int initiator, int boot, long seq, boolean isNomination, boolean isNew) {
        SeenLaps seen = new SeenLaps();
        assertThat(seen.recordIfNew(lap(1, 2, 5, false))).isTrue();

        assertThat(seen.recordIfNew(lap(initiator, boot, seq, isNomination))).isEqualTo(isNew);
    }
}
