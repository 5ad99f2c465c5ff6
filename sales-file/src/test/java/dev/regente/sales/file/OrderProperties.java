package dev.regente.sales.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;

/** Exports with a line for each item of an order, with refunds and statuses. */
@Tag("slow")
class OrderProperties {
    private static final String SEED = "11";

    /** @param refundAt the item beside which the refund stands, modulo their number */
    record Order(int items, int total, int refund, int refundAt, String status) {
        int left() {
            return status.equals("Cancelled") ? 0 : total - Math.min(refund, total);
        }
    }

    /** @param repeats whether each item has the total of its order, or only the first */
    record Layout(String amount, boolean repeats, boolean hasGross) {}

    @Provide
    Arbitrary<List<Order>> orders() {
        return Combinators.combine(
                        Arbitraries.integers().between(1, 3),
                        Arbitraries.of(20, 50, 80),
                        Arbitraries.of(0, 0, 0, 10, 30, 80),
                        Arbitraries.integers().between(0, 2),
                        Arbitraries.of("Paid", "Paid", "Paid", "Cancelled", "Pending", "Held back"))
                .as(Order::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(6);
    }

    /** A refunded order with the number and total of an earlier day cannot be told from a later refund of that day's order. */
    @Provide
    Arbitrary<List<Order>> distinctOrders() {
        return orders().map(all -> {
            List<Order> distinct = new ArrayList<>();
            for (Order one : all) {
                int total = one.total() + (one.refund() > 0 ? distinct.size() : 0);
                distinct.add(new Order(one.items(), total, one.refund(), one.refundAt(), one.status()));
            }
            return distinct;
        });
    }

    @Provide
    Arbitrary<Layout> layouts() {
        return Combinators.combine(
                        Arbitraries.of("Order Total", "Order Amount", "Total"),
                        Arbitraries.of(true, false),
                        Arbitraries.of(true, false))
                .as(Layout::new);
    }

    /** Each order is the first of its day, as with a till that begins its numbers anew. */
    private static byte[] file(List<Order> orders, Layout layout) {
        StringBuilder text = new StringBuilder("Order ID,Date,Product,Status,Amount Refunded," + layout.amount());
        text.append(layout.hasGross() ? ",Value of goods" : "");
        int day = 0;
        for (Order order : orders) {
            day++;
            for (int item = 0; item < order.items(); item++) {
                boolean isFull = item == 0 || layout.repeats();
                boolean hasRefund = order.refund() > 0 && item == order.refundAt() % order.items();
                text.append(String.join(
                        ",",
                        "\n1",
                        isFull ? "2026-03-0" + day : "",
                        "Item " + item,
                        isFull ? order.status() : "",
                        hasRefund ? Math.min(order.refund(), order.total()) + ".00" : "",
                        isFull ? order.total() + ".00" : ""));
                text.append(!layout.hasGross() ? "" : isFull ? "," + (order.total() + 5) + ".00" : ",");
            }
        }
        return text.toString().getBytes(UTF_8);
    }

    private static List<String> and(List<String> answers, String more) {
        return Stream.concat(answers.stream(), Stream.of(more)).toList();
    }

    private static BigDecimal recorded(Upload upload) throws IOException {
        return upload.rows().stream().map(row -> new BigDecimal(row.amount())).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Takes the answers in turn, as a user does; {@code pick} chooses among them. */
    @Property(tries = 50, seed = SEED)
    void everyAnswerRecordsTheSumThatItShowed(
            @ForAll("orders") List<Order> orders, @ForAll("layouts") Layout layout, @ForAll short pick)
            throws IOException {
        byte[] file = file(orders, layout);
        List<String> answers = List.of();
        for (Upload before = Upload.check(file, answers); ; before = Upload.check(file, answers)) {
            List<String> offered = new ArrayList<>();
            for (ImportQuestion question : before.file().questions()) {
                assertThat(question.choices()).anyMatch(choice -> choice.lines() > 0);
                for (ImportQuestion.Choice choice : question.choices()) {
                    for (String answer : choice.answers()) {
                        offered.add(answer);
                        if (!skipsPartOfALaterRefund(orders, answer)) {
                            assertKeepsItsWord(file, answers, before, question, choice, answer);
                        }
                    }
                }
            }
            if (offered.isEmpty()) {
                Statistics.label("the file asks a question")
                        .collect(!answers.isEmpty())
                        .coverage(tries -> tries.check(true).percentage(share -> share >= 45));

                assertThat(recorded(before))
                        .isEqualByComparingTo(before.summary().overallTotals().total());
                return;
            }
            answers = and(answers, offered.get(Math.floorMod(pick, offered.size())));
            assertThat(answers).doesNotHaveDuplicates();
        }
    }

    /**
     * Returns whether the answer skips only one of two orders that the import may have read as an order and its later refund. The
     * other one is then a sale of its own again, so the total does not fall by the sum that the answer showed.
     */
    private static boolean skipsPartOfALaterRefund(List<Order> orders, String answer) {
        for (int i = 0; i < orders.size(); i++) {
            Order later = orders.get(i);
            for (Order earlier : orders.subList(0, i)) {
                if (later.refund() > 0
                        && later.total() == earlier.total()
                        && answer.equals("skip=Status=" + later.status())
                                != answer.equals("skip=Status=" + earlier.status())) {
                    return true;
                }
            }
        }
        return false;
    }

    @Example
    void orderThatLookedLikeTheRefundOfASkippedOneIsRecorded() throws IOException {
        List<Order> orders = List.of(new Order(1, 80, 0, 0, "Pending"), new Order(1, 80, 10, 0, "Paid"));
        byte[] file = file(orders, new Layout("Total", false, false));

        assertThat(recorded(Upload.check(file, List.of("once-per=Order ID", "skip=Status=Pending"))))
                .isEqualByComparingTo("70");
    }

    @Example
    void statusOfAnOrderThatWasLaterRefundedInFullIsNoQuestion() throws IOException {
        List<Order> orders = List.of(
                new Order(1, 80, 0, 0, "Held back"), new Order(1, 80, 80, 0, "Held back"),
                new Order(1, 50, 0, 0, "Paid"), new Order(1, 50, 30, 0, "Paid"));

        Upload upload = Upload.check(file(orders, new Layout("Total", false, false)), List.of("once-per=Order ID"));

        assertThat(upload.file().questions()).isEmpty();
        assertThat(recorded(upload)).isEqualByComparingTo("20");
    }

    private static void assertKeepsItsWord(
            byte[] file,
            List<String> answers,
            Upload before,
            ImportQuestion question,
            ImportQuestion.Choice choice,
            String answer)
            throws IOException {
        BigDecimal after = Upload.check(file, and(answers, answer))
                .summary()
                .overallTotals()
                .total();
        BigDecimal now = before.summary().overallTotals().total();
        String what = answer + " after " + answers + " for\n" + new String(file, UTF_8);
        if (question.kind() != ImportQuestion.Kind.VALUES) {
            assertThat(after).as(what).isEqualByComparingTo(choice.sum());
        } else if (before.summary().badLineCount() == 0 && !answer.startsWith("return=")) {
            assertThat(after)
                    .as(what)
                    .isEqualByComparingTo(answer.startsWith("skip=") ? now.subtract(choice.sum()) : now);
        }
    }

    @Property(tries = 300, seed = SEED)
    void refundCountsOnAnyLineAndNoDayLosesItsOrder(
            @ForAll("distinctOrders") List<Order> orders, @ForAll("layouts") Layout layout) throws IOException {
        byte[] file = file(orders, new Layout(layout.amount(), layout.repeats(), false));
        List<String> answers = List.of("sale=Status=Pending", "sale=Status=Held back");
        Upload upload = Upload.check(file, answers);
        if (upload.offeredAnswers().contains("once-per=Order ID")) {
            upload = Upload.check(file, and(answers, "once-per=Order ID"));
        }
        assertThat(upload.summary().badLines()).as(new String(file, UTF_8)).isEmpty();

        Statistics.label("a refund is not on the first line")
                .collect(orders.stream().anyMatch(order -> order.refund() > 0 && order.refundAt() % order.items() > 0))
                .coverage(tries -> tries.check(true).percentage(share -> share >= 20));
        int left = orders.stream().mapToInt(Order::left).sum();
        assertThat(recorded(upload)).as(new String(file, UTF_8)).isEqualByComparingTo(BigDecimal.valueOf(left));
    }

    @Property(tries = 60, seed = SEED)
    void otherTotalIsRefusedAndEachExplanationGivesTheExpectedOne(@ForAll("distinctOrders") List<Order> orders)
            throws IOException {
        byte[] file = file(orders, new Layout("Order Total", true, false));
        List<String> answers = List.of("sale=Status=Pending", "sale=Status=Held back");
        BigDecimal paid = BigDecimal.valueOf(orders.stream()
                .filter(order -> !order.status().equals("Pending"))
                .mapToInt(Order::left)
                .sum());
        Upload upload = Upload.check(file, answers);
        try {
            upload.file().requireTotal(paid);
            assertThat(recorded(upload)).isEqualByComparingTo(paid);
        } catch (UnusableFileException e) {
            List<String> offered = e.questions().stream()
                    .flatMap(question -> question.choices().stream())
                    .flatMap(choice -> choice.answers().stream())
                    .toList();
            assertThat(paid.signum() == 0 || offered.contains("skip=Status=Pending"))
                    .as("%s", offered)
                    .isTrue();
            for (String answer : offered) {
                assertThat(Upload.check(file, and(answers, answer))
                                .summary()
                                .overallTotals()
                                .total())
                        .isEqualByComparingTo(paid);
            }
        }
    }
}
