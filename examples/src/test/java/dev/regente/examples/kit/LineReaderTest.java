package dev.regente.examples.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineReaderTest {
    /** A socket in virtual time that receives one byte after each gap, and never a line break. */
    private static final class TricklingSocket extends Socket {
        private final int gapMillis;
        private int timeoutMillis;
        private long nowMillis;

        TricklingSocket(int gapMillis) {
            this.gapMillis = gapMillis;
        }

        @Override
        public synchronized void setSoTimeout(int millis) {
            timeoutMillis = millis;
        }

        @Override
        public InputStream getInputStream() {
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    nowMillis += Math.min(gapMillis, timeoutMillis);
                    if (gapMillis > timeoutMillis) {
                        throw new SocketTimeoutException();
                    }
                    return 'x';
                }

                @Override
                public int read(byte[] to, int offset, int length) throws IOException {
                    to[offset] = (byte) read();
                    return 1;
                }
            };
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 999, 1000, 5000})
    void lineEndsAtItsTimeLimitHoweverItsBytesArrive(int gapMillis) throws IOException {
        TricklingSocket socket = new TricklingSocket(gapMillis);
        LineReader reader = new LineReader(socket, () -> socket.nowMillis * 1_000_000);

        assertThatThrownBy(() -> reader.readLine(10_000, Duration.ofMinutes(1), Duration.ofSeconds(1)))
                .isInstanceOf(SocketTimeoutException.class);
        assertThat(socket.nowMillis - gapMillis).as("time since the first byte").isEqualTo(1000);
    }
}
