package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DirectionTest {
    /** Otherwise the connection would go on with a gap in its stream. */
    @Test
    void healResetsPipeAsSoonAsItsBytesAreDiscarded() {
        AtomicInteger resets = new AtomicInteger();
        Direction direction = new Direction(1).blackHole();
        ProxyPipe pipe = new ProxyPipe(direction, new Socket(), new Socket(), resets::incrementAndGet);
        direction.add(pipe);

        assertThat(direction.applyFaults(pipe, 4).action()).isEqualTo(Direction.Action.DROP);
        direction.heal();

        assertThat(resets).hasValue(1);
    }
}
