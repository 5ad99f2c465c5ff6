package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.MalformedMessage;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessagePartsTest {
    private final MessageParts parts = new MessageParts();

    @Test
    void partNamesItsChannelAndWhetherItIsTheLast() throws MalformedMessage {
        assertThat(parts.addPart(new byte[] {3, 0, 10})).isEmpty();
        assertThat(parts.addPart(new byte[] {3, 1, 11})).contains(new byte[] {10, 11});
        assertThat(parts.channel()).isEqualTo(3);
        assertThat(MessageParts.createPart(3, new byte[MessageParts.BYTES + 1], MessageParts.BYTES))
                .containsExactly(3, 1, 0);
    }

    /** After a first part on channel 3: too short, for the control channel, with an unknown flag, of another message. */
    @ParameterizedTest
    @ValueSource(strings = {"", "03", "0301", "000107", "030207", "040107"})
    void malformedPartIsRefused(String hex) throws MalformedMessage {
        assertThat(parts.addPart(new byte[] {3, 0, 10})).isEmpty();
        assertThatThrownBy(() -> parts.addPart(HexFormat.of().parseHex(hex))).isInstanceOf(MalformedMessage.class);
    }

    @Test
    void messageIsNoLargerThanFrame() throws MalformedMessage {
        byte[] part = MessageParts.createPart(3, new byte[2 * MessageParts.BYTES], 0);
        for (int i = 1; i < FrameFormat.MAX_FRAME / MessageParts.BYTES; i++) {
            assertThat(parts.addPart(part)).isEmpty();
        }
        assertThatThrownBy(() -> parts.addPart(part)).hasMessageContaining("1048576 bytes");
    }
}
