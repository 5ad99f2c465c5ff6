package dev.regente.sim.sales.history;

import static dev.regente.sim.sales.history.SaleCall.ofRead;
import static dev.regente.sim.sales.history.SaleCall.ofRecord;
import static dev.regente.sim.sales.history.SaleCall.ofTotal;
import static dev.regente.sim.sales.history.SaleCall.ofVoid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.sales.history.SaleCall.Answer;
import org.junit.jupiter.api.Test;

class SalesHistoryTest {
    private final SalesHistory history = new SalesHistory();

    private void looked(String sale, Answer answer, long startNanos, long endNanos) {
        history.add(ofRead("eye", sale, answer, SaleCall.UNKNOWN_AMOUNT, startNanos, endNanos));
    }

    private void recorded(String sale, Answer answer, long startNanos, long endNanos) {
        history.add(ofRecord("hand", sale, 100, answer, startNanos, endNanos));
    }

    private void assertLinearizable() {
        SalesHistory.Judgement judgement = history.checkLinearizability();
        assertThat(judgement.faults()).isEmpty();
        assertThat(judgement.outcome()).isEqualTo(Outcome.OK);
    }

    private void assertViolated(String... named) {
        SalesHistory.Judgement judgement = history.checkLinearizability();
        assertThat(judgement.outcome()).isEqualTo(Outcome.VIOLATED);
        assertThat(judgement.faults()).hasSize(1);
        assertThat(judgement.faults().get(0)).contains(named);
    }

    @Test
    void consistentAnswersAreLinearizable() {
        looked("a", Answer.ABSENT, 0, 10);
        recorded("a", Answer.DONE, 5, 20);
        looked("a", Answer.STANDS, 15, 16);
        looked("a", Answer.ABSENT, 14, 30);
        recorded("a", Answer.REPEAT, 21, 22);
        assertLinearizable();
        assertThat(history.calls()).hasSize(5);
        assertThat(history.saleIds()).containsExactly("a");
    }

    @Test
    void acknowledgedSaleMissingInLaterReadIsViolation() {
        recorded("a", Answer.DONE, 5, 20);
        looked("a", Answer.ABSENT, 21, 22);
        assertViolated("sale a", "eye: look a = absent [21..22]", "hand: record a of 100 = done [5..20]");
    }

    @Test
    void staleReadAfterNewerReadIsViolation() {
        recorded("a", Answer.DONE, 0, 100);
        looked("a", Answer.STANDS, 10, 20);
        looked("a", Answer.ABSENT, 21, 30);
        assertViolated("eye: look a = absent [21..30]");
    }

    @Test
    void saleRecordedTwiceIsViolation() {
        recorded("a", Answer.DONE, 5, 20);
        recorded("a", Answer.DONE, 21, 22);
        assertViolated("hand: record a of 100 = done [21..22]");
    }

    @Test
    void unansweredRequestMayOrMayNotTakeEffect() {
        recorded("a", Answer.NONE, 5, 20);
        looked("a", Answer.ABSENT, 30, 31);
        looked("a", Answer.STANDS, 32, 33);
        recorded("b", Answer.NONE, 5, 20);
        looked("b", Answer.ABSENT, 30, 31);
        assertLinearizable();
        looked("a", Answer.ABSENT, 34, 35);
        assertViolated("eye: look a = absent [34..35]");
    }

    @Test
    void saleSeenBeforeItWasSentIsViolation() {
        looked("a", Answer.STANDS, 1, 2);
        recorded("a", Answer.DONE, 3, 4);
        assertViolated("eye: look a = stands [1..2]");
    }

    @Test
    void callsAtSameInstantAreConcurrent() {
        recorded("a", Answer.DONE, 1, 5);
        looked("a", Answer.ABSENT, 5, 6);
        assertLinearizable();
    }

    @Test
    void onlyOneOfConflictingContentsIsRecorded() {
        history.add(ofRecord("one", "a", 100, Answer.NONE, 0, 0));
        history.add(ofRecord("two", "a", 200, Answer.NONE, 0, 0));
        history.add(ofRecord("three", "a", 100, Answer.OTHER_CONTENT, 5, 6));
        history.add(ofRead("four", "a", Answer.STANDS, 200, 7, 8));
        assertLinearizable();
        history.add(ofRecord("five", "a", 100, Answer.REPEAT, 9, 10));
        assertViolated("five: record a of 100 = repeat");
    }

    @Test
    void voidedSaleStaysVoided() {
        recorded("a", Answer.DONE, 0, 1);
        history.add(ofVoid("boss", "a", Answer.NONE, 2, 0));
        looked("a", Answer.STANDS, 5, 6);
        looked("a", Answer.VOIDED, 7, 8);
        recorded("a", Answer.REPEAT, 9, 10);
        history.add(ofVoid("boss", "a", Answer.REPEAT, 11, 12));
        history.add(ofVoid("boss", "b", Answer.ABSENT, 11, 12));
        assertLinearizable();
        looked("a", Answer.STANDS, 13, 14);
        assertViolated("eye: look a = stands [13..14]");
    }

    @Test
    void totalCountsAllSalesOfOneMoment() {
        recorded("a", Answer.DONE, 0, 10);
        history.add(ofRecord("hand", "b", 7, Answer.NONE, 0, 0));
        history.add(ofTotal("sum", 1, 7, 1, 9));
        history.add(ofTotal("sum", 2, 107, 11, 12));
        history.add(ofVoid("boss", "a", Answer.DONE, 13, 20));
        history.add(ofTotal("sum", 1, 7, 14, 15));
        assertLinearizable();
        history.add(ofTotal("sum", 2, 107, 16, 17));
        assertViolated("all sales", "sum: total = 2 sales, 107 cents [16..17]");
    }

    /** Each sale by itself is fine here: one total saw a and not b, another b and not a. */
    @Test
    void totalsThatSeeSalesInDifferentOrdersAreViolation() {
        recorded("a", Answer.DONE, 0, 10);
        history.add(ofRecord("hand", "b", 7, Answer.DONE, 0, 10));
        history.add(ofTotal("one", 1, 100, 0, 10));
        assertLinearizable();
        history.add(ofTotal("two", 1, 7, 0, 10));
        assertViolated("all sales", "two: total = 1 sales, 7 cents [0..10]");
    }

    @Test
    void exhaustedBudgetIsUnknownNotViolation() {
        for (int i = 0; i < 12; i++) {
            history.add(ofRecord("hand " + i, "s" + i, 1L << i, Answer.NONE, 0, 0));
        }
        history.add(ofTotal("sum", 5, 1L << 20, 1, 2));
        assertThat(history.checkLinearizability(100).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(history.checkLinearizability(100).faults().get(0)).contains("not decided within the budget");
        assertThat(history.checkLinearizability().outcome()).isEqualTo(Outcome.VIOLATED);
    }

    private void counted(long count, long startNanos, long endNanos) {
        history.add(ofTotal("sum", count, SaleCall.UNKNOWN_AMOUNT, startNanos, endNanos));
    }

    @Test
    void repeatAnswerWithoutRecordedSaleIsViolation() {
        recorded("a", Answer.REPEAT, 3, 4);
        assertViolated("sale a", "repeat");
    }

    @Test
    void countMustMatchSurroundingSales() {
        recorded("a", Answer.DONE, 5, 20);
        recorded("b", Answer.DONE, 30, 50);
        recorded("c", Answer.NONE, 30, 50);
        counted(0, 0, 10);
        counted(1, 0, 6);
        counted(1, 21, 25);
        counted(3, 35, 40);
        counted(3, 60, 70);
        assertLinearizable();
        assertThat(history.countRecordedSales()).isEqualTo(2);
        counted(0, 22, 23);
        assertViolated("there are 0 sales, but 1 were already recorded before it asked");
    }

    @Test
    void countAboveRequestedSalesIsViolation() {
        recorded("a", Answer.DONE, 5, 20);
        counted(2, 21, 25);
        assertViolated("there are 2 sales, but only 1 had been submitted by then");
    }

    @Test
    void decreasingCountIsViolation() {
        recorded("a", Answer.NONE, 5, 6);
        counted(1, 10, 12);
        counted(0, 11, 20);
        assertLinearizable();
        counted(0, 13, 14);
        assertViolated("there are 0 sales, but an earlier answer had already counted 1");
    }
}
