package dev.regente.sales.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CommandCodecTest {
    private static final Cpf JOAO = new Cpf("12345678901");
    private static final User USER = new User(JOAO, "João, o \"bom\"", 1990, Role.SELLER, "$2a$10$hash");

    static Stream<Command> commands() {
        Value.Bytes token = Value.of(new byte[] {1, 2, 3});
        Sale sale = new Sale("a-1", JOAO, "s", new Cents(19990), LocalDate.of(2023, 5, 15), true);
        return Stream.of(
                new Command.RegisterUser(USER, Optional.empty(), 5),
                new Command.RegisterUser(USER, Optional.of(JOAO), 5),
                new Command.FirstManager(USER, 5),
                new Command.OpenSession(new Session(token, JOAO, 99), 5),
                new Command.CloseSession(token),
                new Command.RecordSale(sale, LocalDate.of(2023, 5, 16), 5),
                new Command.VoidSale("a-1", new Sale.Voiding(JOAO, "por engano", 5)),
                new Command.AddChain(new Chain("c", "Rede"), JOAO, 5),
                new Command.AddStore(new Store("s", "Loja", "11111111000101", "c"), JOAO, 5),
                new Command.RecordSale(returnedSale(), LocalDate.of(2023, 5, 16), 5),
                new Command.RecordBatch("b", token, List.of(sale, returnedSale()), LocalDate.of(2023, 5, 16), JOAO, 5),
                new Command.RecordBatch(
                        "b",
                        token,
                        List.of(sale),
                        LocalDate.of(2023, 5, 16),
                        JOAO,
                        5,
                        Optional.of(new Command.ImportSource("i", "maio.csv"))),
                new Command.VoidImport("i", new Sale.Voiding(JOAO, "por engano", 5)),
                new Command.RestoreImport("i", new Sale.Voiding(JOAO, "era certo", 5)),
                new Command.CloseAccount(JOAO, Optional.of(JOAO), 5),
                new Command.CloseAccount(JOAO, Optional.empty(), 5),
                DemoData.createLoadCommandWithFixedDates("hash"));
    }

    private static Sale returnedSale() {
        return new Sale(
                "r-1",
                JOAO,
                "s",
                new Cents(500),
                LocalDate.of(2023, 5, 15),
                true,
                "",
                "",
                Optional.empty(),
                new Sale.Details(true, "a-1", "pix", "Bia"));
    }

    /** A node of an older version stops at such an entry, and does not misread it. */
    @ParameterizedTest
    @CsvSource({"2, 5", "3, 2"})
    void commandsUnknownToOlderVersionsHaveNewLayout(long layout, int count) {
        assertThat(commands().filter(command -> CommandCodec.requiredLayout(command) == layout))
                .hasSize(count)
                .allSatisfy(command -> assertThat(ValueCodec.decode(CommandCodec.encode(command)))
                        .isInstanceOfSatisfying(
                                Value.Rec.class, rec -> assertThat(rec.num("v")).isEqualTo(layout)));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void encodedCommandDecodesToSameCommand(Command command) {
        assertThat(CommandCodec.decode(CommandCodec.encode(command))).isEqualTo(command);
    }

    @Test
    void encodingOnDiskIsStable() {
        Command close = new Command.CloseSession(Value.of(new byte[] {1, 2}));
        assertThat(HexFormat.of().formatHex(CommandCodec.encode(close).toArray()))
                .isEqualTo("050d636c6f73652d73657373696f6e0205746f6b656e03020102017601" + "02");
    }

    @Test
    void unknownOrMalformedCommandIsRejected() {
        assertRejected(
                Value.rec("close-session").with("v", 4).with("token", Value.of(new byte[1])), "format version 4");
        assertRejected(Value.rec("dance").with("v", 1), "unknown command dance");
        assertRejected(Value.rec("close-session").with("v", 1), "no field token");
        assertRejected(Value.rec("close-session").with("v", 1).with("token", "text"), "wrong type");
        assertRejected(Value.of(1), "expected the log entry to be an encoded record");
        assertThatThrownBy(() -> CommandCodec.decode(Value.of(new byte[] {9})))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static void assertRejected(Value value, String reason) {
        assertThatThrownBy(() -> CommandCodec.decode(Value.of(ValueCodec.encode(value))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }
}
