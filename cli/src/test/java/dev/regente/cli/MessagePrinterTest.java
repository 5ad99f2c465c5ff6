package dev.regente.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class MessagePrinterTest {
    private static final String HEARTBEAT = """
            {"event":1,"node":2,"message":{"type":"HEARTBEAT","text":"HEARTBEAT Heartbeat[term=0]","from":3}}""";
    private static final String ELECTION = """
            {"event":2,"node":2,"message":{"type":"ELECTION","text":"ELECTION Election[round=1]","from":1},\
            "sent":[{"type":"HOP-ACK","text":"HOP-ACK HopAck[hop=1]","to":1},\
            {"type":"ELECTION","text":"ELECTION RingMessage[kind=ELECTION, node=null, ids=[n1, n2]]","to":3}]}""";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final MessagePrinter printer = new MessagePrinter(new PrintStream(out, true, UTF_8));

    @Test
    void messagesArePrintedWithoutHeartbeatsAndAcknowledgements() throws InterruptedException {
        printer.accept(HEARTBEAT);
        printer.accept(ELECTION);
        printer.printNext();
        assertThat(out.toString(UTF_8).lines().map(line -> line.substring(line.indexOf(' ') + 1)))
                .containsExactly("1 -> 2 ELECTION", "2 -> 3 ELECTION [1,2]");
    }

    @Test
    void outputThatNobodyReadsNeverBlocksAndItsLossIsCounted() throws InterruptedException {
        for (int round = 0; round < 2; round++) {
            out.reset();
            for (int i = 0; i < MessagePrinter.MAX_QUEUED + 5; i++) {
                printer.accept(ELECTION);
            }
            for (int i = 0; i < MessagePrinter.MAX_QUEUED; i++) {
                printer.printNext();
            }
            assertThat(out.toString(UTF_8)).containsOnlyOnce("the messages of 5 events were not printed");
        }
    }
}
