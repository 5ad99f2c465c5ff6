package dev.regente.sales.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Decision.Declined;
import dev.regente.sales.domain.Decision.Reason;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReturnsAndImportsTest {
    private static final Cpf JOAO = new Cpf("12345678901");
    private static final Cpf LUCAS = new Cpf("56789012345");
    private static final LocalDate TODAY = LocalDate.of(2026, 3, 1);
    private static final Optional<Command.ImportSource> MAY = Optional.of(new Command.ImportSource("may", "maio.csv"));

    private final InMemorySalesState state = new InMemorySalesState();
    private final SalesMachine machine = new SalesMachine(state);
    private long index;

    @BeforeEach
    void sampleData() {
        apply(DemoData.createLoadCommandWithFixedDates("hash"));
    }

    private Decision apply(Command command) {
        return machine.apply(++index, command);
    }

    private static Sale sale(String id, long cents, String original) {
        Sale.Details more = cents < 0 ? new Sale.Details(true, original, "", "") : Sale.Details.NOTHING;
        Cents amount = new Cents(Math.abs(cents));
        return new Sale(id, JOAO, "martins-1", amount, TODAY, true, "", "", Optional.empty(), more);
    }

    private Object record(String id, long cents, String original) {
        Decision decision = apply(new Command.RecordSale(sale(id, cents, original), TODAY, 1));
        return decision instanceof Declined declined ? declined.reason() : decision.getClass();
    }

    private Object voidSale(String id) {
        Decision decision = apply(new Command.VoidSale(id, new Sale.Voiding(LUCAS, "engano", 5)));
        return decision instanceof Declined declined ? declined.reason() : decision.getClass();
    }

    @Test
    void returnsCannotExceedSaleAmount() {
        record("a", 10_000, "");
        assertThat(record("r1", -6_000, "a")).isEqualTo(Decision.SaleRecorded.class);
        assertThat(record("r2", -4_001, "a")).isEqualTo(Reason.RETURN_TOO_LARGE);
        assertThat(record("r3", -4_000, "a")).isEqualTo(Decision.SaleRecorded.class);
        assertThat(record("r4", -1, "a")).isEqualTo(Reason.RETURN_TOO_LARGE);
        assertThat(record("r5", -1, "unheard-of")).isEqualTo(Reason.UNKNOWN_SALE);
        assertThat(record("r6", -5, "r1")).as("of a return").isEqualTo(Reason.RETURN_TOO_LARGE);
        assertThat(record("r7", -5, "")).as("of a sale that nobody knows").isEqualTo(Decision.SaleRecorded.class);
    }

    @Test
    void saleWithReturnsIsVoidedOnlyAfterThem() {
        record("a", 10_000, "");
        record("r", -10_000, "a");
        assertThat(voidSale("a")).isEqualTo(Reason.HAS_RETURNS);
        assertThat(voidSale("r")).isEqualTo(Decision.SaleVoided.class);
        assertThat(voidSale("a")).isEqualTo(Decision.SaleVoided.class);
        assertThat(record("r2", -1, "a")).as("nothing was sold").isEqualTo(Reason.RETURN_TOO_LARGE);
    }

    private void importBatch(String batch, int from, int to, Optional<Command.ImportSource> source) {
        List<Sale> sales = new ArrayList<>();
        for (int i = from; i < to; i++) {
            sales.add(sale("s" + i, 100, ""));
        }
        Value.Bytes content = Value.of(batch.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        assertThat(apply(new Command.RecordBatch(batch, content, sales, TODAY, LUCAS, 3, source)))
                .isInstanceOf(Decision.BatchRecorded.class);
    }

    private long countValidSales() {
        return java.util.stream.IntStream.range(0, 3000)
                .mapToObj(i -> state.findSale("s" + i))
                .flatMap(Optional::stream)
                .filter(sale -> sale.voided().isEmpty())
                .count();
    }

    private Decision changeImport(boolean restore, long at) {
        Sale.Voiding by = new Sale.Voiding(LUCAS, "arquivo errado", at);
        return apply(restore ? new Command.RestoreImport("may", by) : new Command.VoidImport("may", by));
    }

    @Test
    void importIsVoidedAndRestoredInSteps() {
        importBatch("other", 0, 10, Optional.empty());
        for (int i = 0; i < 3; i++) {
            importBatch("may-" + i, 5 + 900 * i, 5 + 900 * (i + 1), MAY); // five of them were there before
        }
        voidSale("s20");
        assertThat(changeImport(false, 10)).isEqualTo(new Decision.ImportChanged("may", 2000, true));
        assertThat(changeImport(false, 11)).isEqualTo(new Decision.ImportChanged("may", 694, false));
        assertThat(changeImport(false, 12)).as("a repeat").isEqualTo(new Decision.ImportChanged("may", 0, false));
        assertThat(countValidSales()).as("what another import had brought").isEqualTo(10);
        assertThat(changeImport(true, 13)).isEqualTo(new Decision.ImportChanged("may", 2000, true));
        assertThat(changeImport(true, 14)).isEqualTo(new Decision.ImportChanged("may", 694, false));
        assertThat(changeImport(true, 15)).isEqualTo(new Decision.ImportChanged("may", 0, false));
        assertThat(countValidSales())
                .as("all but the one that was void by itself")
                .isEqualTo(2704);
        assertThat(state.audit.stream().map(SalesState.Audit::what))
                .containsSubsequence("void-import", "restore-import");
    }

    @Test
    void voidingImportNeedsManagerAndKnownImport() {
        importBatch("b", 0, 2, MAY);
        Decision bySeller = apply(new Command.VoidImport("may", new Sale.Voiding(JOAO, "x", 1)));
        assertThat(((Declined) bySeller).reason()).isEqualTo(Reason.NOT_A_MANAGER);
        Decision unknown = apply(new Command.VoidImport("june", new Sale.Voiding(LUCAS, "x", 1)));
        assertThat(((Declined) unknown).reason()).isEqualTo(Reason.UNKNOWN_IMPORT);
    }
}
