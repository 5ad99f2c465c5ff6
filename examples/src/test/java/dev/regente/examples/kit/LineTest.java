package dev.regente.examples.kit;

import static dev.regente.examples.kit.Replies.OK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class LineTest {
    private static Line parse(String text) {
        return Line.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void writtenLineIsParsedBack() {
        Line line = Line.ok("a\nb", 5, List.of("x", "y"), Line.of("in", "side"));
        assertThat(new String(line.toBytes(), StandardCharsets.UTF_8))
                .isEqualTo("[\"OK\",\"a\\nb\",5,[\"x\",\"y\"],[\"in\",\"side\"]]\n");
        Line read = parse(new String(line.toBytes(), StandardCharsets.UTF_8));
        assertThat(read.getRawText(1)).isEqualTo("a\nb");
        assertThat(read.getText(2)).isEqualTo("5");
        assertThat(read.slice(3, 4).getTextsFrom(0)).containsExactly("x", "y");
        assertThat(read.getNestedLinesFrom(1)).containsExactly(Line.of("x", "y"), Line.of("in", "side"));
        assertThat(read).is(OK);
    }

    /** Python tuples are read as text, and no code is executed. */
    @Test
    void pythonTupleIsParsedAsRequest() {
        assertThat(parse("('BUSCA','12312312312')")).isEqualTo(Line.of("BUSCA", "12312312312"));
        assertThat(parse(" ('AGEND', \"D'Ávila\", 'it\\'s', 5,) ")).isEqualTo(Line.of("AGEND", "D'Ávila", "it's", 5));
        for (String text : List.of("(__import__('os'),)", "('a' + 'b')", "()", "('a'", "('a')('b')")) {
            assertThatThrownBy(() -> parse(text)).as(text).isInstanceOf(Refusal.class);
        }
    }

    /** Some mail clients send an object first, and expect it back. */
    @Test
    void firstMessageOfOriginalMailClientIsSentBackUnchanged() {
        Line first = parse("{\"msgTeste\": \"Hellow\"}");
        assertThat(first.verb()).isEqualTo("msgTeste");
        assertThat(first.getText(1)).isEqualTo("Hellow");
        assertThat(new String(first.toBytes(), StandardCharsets.UTF_8)).isEqualTo("{\"msgTeste\":\"Hellow\"}\n");
        assertThatThrownBy(() -> parse("{\"a\":1,\"b\":2}")).isInstanceOf(Refusal.class);
    }

    @Test
    void listMayBeNestedOrAtEndOfLine() {
        assertThat(parse("[\"C\",[\"1\",\"2\"]]").getTextsFrom(1)).containsExactly("1", "2");
        assertThat(parse("[\"C\",\"1\",\"2\"]").getTextsFrom(1)).containsExactly("1", "2");
        assertThat(parse("[\"C\"]").getTextsFrom(1)).isEmpty();
    }

    @Test
    void missingOrInvalidArgumentIsRejected() {
        for (String text : List.of("[\"C\"]", "[\"C\",null]", "[\"C\",{}]", "[\"C\",true]", "[\"C\",[]]")) {
            assertThatThrownBy(() -> parse(text).getText(1)).as(text).isInstanceOf(Refusal.class);
        }
        assertThatThrownBy(() -> parse("[{\"a\":1}]").verb()).isInstanceOf(Refusal.class);
        assertThat(parse("[\"C\"]").getText(1, "else")).isEqualTo("else");
    }

    @Test
    void refusalIsWrittenAsLine() {
        Messages portuguese = new Messages("pt", LineTest.class);
        Refusal refusal = new Refusal("413", "line.too-long", "5");
        assertThat(refusal.toLine(portuguese)).isEqualTo(Line.of("ERRO", "413", "a linha passa de 5 bytes"));
        assertThat(refusal.toLine(new Messages("en", LineTest.class)).getText(2))
                .isEqualTo("the line is longer than 5 bytes");
        assertThat(new Refusal("ERRO-110").toLine(portuguese)).isEqualTo(Line.of("ERRO-110"));
        assertThat(Refusal.unknownOutcome().toLine(portuguese).getText(3)).isEqualTo("?");
    }

    @Test
    void invalidAddressIsRejected() {
        assertThat(HostPort.parseAll("127.0.0.1:50000,[::1]:1", 7))
                .containsExactly(new HostPort("127.0.0.1", 50_000), new HostPort("[::1]", 1));
        assertThat(HostPort.parseAll("127.0.0.1, localhost,[::1]", 7))
                .hasToString("[127.0.0.1:7, localhost:7, [::1]:7]");
        for (String wrong : List.of("", "host:", "8080")) {
            assertThatThrownBy(() -> HostPort.parseAll(wrong, 7)).hasMessageEndingWith("like 127.0.0.1:7");
        }
        for (String wrong : List.of("", "host", "host:", ":1", "host:0", "host:65536", "host:x", "host:-1")) {
            assertThatThrownBy(() -> HostPort.parse(wrong)).as(wrong).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
