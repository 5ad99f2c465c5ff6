package dev.regente.sales.file;

import dev.regente.sales.table.Answers.Meaning;
import dev.regente.sales.table.Cache;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Days;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Money;
import dev.regente.sales.table.TextNormalizer;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a line is a sale, a return or neither, from all columns that can say so: status, kind of entry, debit or credit, and the
 * amount paid back. If they are unclear or contradict each other, the line is invalid.
 */
final class EntryKinds {
    /** The reason for leaving out a line whose sale was voided. */
    static final String VOIDED = "line-voided";

    /** The reason for leaving out a line with a value that the user said to skip. */
    static final String SKIPPED = "line-skipped";

    /** The reason for leaving out a line whose amount is zero. */
    static final String FREE = "line-free";

    static final String UNCLEAR = "unclear-kind";
    static final String PARTLY = "partly-refunded";

    private static final Set<String> YES =
            Set.of("yes y sim s true 1 x verdadeiro voided estornada estornado cancelada cancelado".split(" "));

    private static final Pattern ZERO = Pattern.compile("\\D{0,3}[0.,]+");
    private static final Set<String> NO = Set.of("", "no", "n", "nao", "false", "0", "falso", "-");

    private static final String CANCELLED = "(?<!nao |not )\\bcancel(ad[ao]|l?ed)\\b";
    /** What is pending with these words is the delivery, not the payment. */
    static final String SHIPPING = "envio|entrega|frete|retirada|coleta|separacao|ship|fulfil|deliver|pickup|dispatch";

    private static final String RETURNED = "devoluc|estorn|reembols|refund|chargeback";

    /** What the kind of an entry means. The first one whose words are found applies. */
    private enum Kind {
        NONE("^$"),
        CANCELLED(EntryKinds.CANCELLED),
        /** An exchange of goods, or a return that was undone, such as a chargeback that the shop won. */
        DOUBTFUL("\\b(troca|exchange|cambio|umtausch)\\b|revers|"
                + "refund.fail|(cancel\\w*|estorno) d[ae] (devolu|estorn|reembols)"),
        RETURN("(?<!sem |no )\\b(" + RETURNED
                + "|return|dev\\b|ruckerstatt|erstatt|retour|gutschrift|contesta|disput|cancel|storn|nota de credito"
                + "|credit (note|memo))|_refund"),
        /** Neither a sale nor a return, but another entry of a till or bank. */
        OTHER_ENTRY(
                "\\b(payout|sangria|suprimento|saque|retirada|withdraw|tarifa|taxas?\\b|(\\w+_)?fees?\\b|despesa|expense|saldo\\b"
                        + "|balance|adjustment|ajuste|antecipa)"),
        DEBIT("^(d|deb|debito|debit)$"),
        /** With one of these in the column, a debit is a card. */
        PAYMENT("\\b(pix|dinheiro|cash|boleto|voucher|vale|cartao|card|cheque|transferencia)\\b"),
        SALE("^(venda|sale|charge)\\b"),
        OTHER("");

        private final Pattern words;

        Kind(String words) {
            this.words = Pattern.compile(words);
        }

        static Kind of(String text) {
            String plain = TextNormalizer.normalize(text);
            return Arrays.stream(values())
                    .filter(kind -> kind.words.matcher(plain).find())
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static final Set<Kind> TAKEN_BACK = Set.of(Kind.CANCELLED, Kind.DOUBTFUL, Kind.RETURN);

    /** What the status of a sale says. */
    private record Status(boolean takenBack, boolean partly, boolean pending) {
        private static final Pattern TAKEN_BACK = Pattern.compile(
                "(?<!nao |sem |not |no |nicht )\\b(cancel|estorn|devolvid|reembols|anulad|annul|refund|void|chargeback|storn"
                        + "|erstatte|recusad|negad|denegad|inutilizad|declined|failed|abgelehnt|falh|rejeitad|rejected|expirad"
                        + "|expired|disput|contestad|abandon|unpaid|nao (pag|aprovad|autorizad|capturad)"
                        + "|not (paid|approved|captured))");

        private static final Pattern PARTLY = Pattern.compile("parcial|partial|teilweise");
        private static final Pattern PENDING = Pattern.compile(
                "^(?!.*(" + SHIPPING
                        + ")).*\\b(pend(ente|iente|ing|encia)|aguard|awaiting|on.hold|uncaptured|incomplet|em analise|in review)");

        static Status of(String text) {
            String plain = TextNormalizer.normalize(text);
            return new Status(
                    TAKEN_BACK.matcher(plain).find(),
                    PARTLY.matcher(plain).find(),
                    PENDING.matcher(plain).find());
        }
    }

    /** The second or a later instalment, such as 2/3. */
    private static final Pattern LATER_INSTALMENT = Pattern.compile("0*([2-9]|[1-9]\\d+) ?(/|de|of) ?\\d+");

    private static final Pattern DEBIT =
            Pattern.compile("d|dr|db|dbit|deb(ito|it)?|-|s|saida|salida|out|soll|cargo|debe|egreso");

    private static final Pattern CREDIT =
            Pattern.compile("c|cr|crdt|cred(ito|it)?|\\+|e|entrada|in|h|haben|abono|haber|ingreso");

    /** A text that says that goods came back, in a column for other things. */
    private static final Pattern RETURN_TEXT =
            Pattern.compile("(" + RETURNED + "|devol|devuelt|dev\\b)\\w*(?! (em )?ate).*|return(s|ed)?");

    /** Lines of a bank statement that are no payments by customers. */
    private static final Pattern BALANCE = Pattern.compile(
            "(?iu)(saldo (anterior|inicial|final|do|del|em|atual)|(opening|closing) balance|tarifa)\\b.*");

    private final Columns columns;
    private final boolean cards;
    private final Cache<Status> statuses = new Cache<>(Status::of);
    private final Cache<Kind> kinds = new Cache<>(Kind::of);
    private final Cache<Boolean> returnTexts = new Cache<>(
            text -> RETURN_TEXT.matcher(TextNormalizer.normalize(text)).matches());

    private final Cache<Boolean> balances =
            new Cache<>(text -> BALANCE.matcher(text).matches());

    EntryKinds(Columns columns) {
        this.columns = columns;
        cards = columns.hasCards();
    }

    /** Whether a kind of entry or a status is known to say that a sale was returned, exchanged or cancelled. */
    static boolean isTakenBack(String text) {
        return TAKEN_BACK.contains(Kind.of(text)) || Status.of(text).takenBack();
    }

    /** Whether a kind of entry is known to be neither a sale nor a return. */
    static boolean isOtherEntry(String text) {
        return Kind.of(text) == Kind.OTHER_ENTRY;
    }

    /** Whether a status says that a sale may not be paid yet. */
    static boolean isPending(String text) {
        return Status.of(text).pending();
    }

    /** Whether the kind of entry is a kind of payment, so that "debit" in this column of the file is a card. */
    boolean isPayment(List<String> cells) {
        return kind(cells) == Kind.PAYMENT;
    }

    private Kind kind(List<String> cells) {
        return kinds.apply(columns.text(Field.KIND, cells));
    }

    /**
     * Returns what the shop got: negative for a return, and without the part that was paid back.
     *
     * @param meaning what the user said about this line, or null
     */
    BigDecimal signed(BigDecimal amount, List<String> cells, FileFormat format, Meaning meaning) throws InvalidLine {
        checkStatus(cells);
        BigDecimal left = withoutRefund(amount, cells, format);
        if (left.compareTo(amount) == 0) {
            checkVoided(cells);
        }
        int sign = meaning == Meaning.RETURN ? -1 : sign(cells, format);
        if (left.signum() > 0 && sign >= 0) {
            boolean isRefunded = left.compareTo(amount) != 0; // that explains the words about it
            checkOtherTexts(cells, sign > 0 || meaning == Meaning.SALE || isRefunded, isRefunded, format);
        }
        return sign < 0 && left.signum() > 0 ? left.negate() : left;
    }

    private void checkStatus(List<String> cells) throws InvalidLine {
        String text = columns.text(Field.STATUS, cells);
        Status status = statuses.apply(text);
        if (kind(cells) == Kind.CANCELLED || (status.takenBack() && !status.partly())) {
            throw voided();
        }
        if (status.takenBack() && columns.text(Field.REFUNDED, cells).isEmpty()) {
            throw partlyRefunded(text);
        }
        if (columns.has(Field.PAID) && words(Field.PAID, cells).anyMatch(this::saysUnpaid)) {
            throw new InvalidLine(VOIDED, "this sale was not paid");
        }
    }

    private void checkVoided(List<String> cells) throws InvalidLine {
        String written = columns.text(Field.VOIDED, cells);
        if (NO.contains(written)) {
            return;
        }
        for (String word : words(Field.VOIDED, cells).toList()) {
            if (saysYes(word)) {
                throw voided();
            }
            if (!saysNothing(word)) {
                throw new InvalidLine("bad-voided-word", "{} says neither yes nor no: was this sale voided?", written);
            }
        }
    }

    /** Returns the texts of a field, which may have several columns. */
    private Stream<String> words(Field field, List<String> cells) {
        String written = columns.text(field, cells);
        return written.isEmpty()
                ? Stream.empty()
                : Stream.of(TextNormalizer.normalize(written).split(" / "));
    }

    /** Whether a word is a yes, or the date on which it happened. */
    private static boolean saysYes(String word) {
        return YES.contains(word)
                || Days.parseCell(word, false, ZoneId.systemDefault()).isPresent();
    }

    private static boolean saysNothing(String word) {
        return NO.contains(word) || ZERO.matcher(word).matches();
    }

    private boolean saysUnpaid(String word) {
        return (NO.contains(word) && !word.equals("-")) || statuses.apply(word).takenBack();
    }

    static InvalidLine voided() {
        return new InvalidLine(VOIDED, "this sale was voided");
    }

    static InvalidLine partlyRefunded(String value) {
        return new InvalidLine(PARTLY, "part of this sale was paid back: write what is left", value);
    }

    private BigDecimal withoutRefund(BigDecimal amount, List<String> cells, FileFormat format) throws InvalidLine {
        String written = columns.text(Field.REFUNDED, cells);
        if (saysNothing(written) || amount.signum() < 0) {
            return amount;
        }
        // "refunded" may head a column with sums, or with yes and no
        List<String> flags =
                words(Field.VOIDED, cells).filter(EntryKinds::saysYes).toList();
        List<String> sums = words(Field.REFUNDED, cells)
                .filter(word -> !saysNothing(word) && !flags.contains(word))
                .toList();
        if (sums.isEmpty()) {
            return amount;
        }
        BigDecimal refunded = (sums.size() > 1
                        ? Optional.<BigDecimal>empty()
                        : Money.parse(sums.get(0), format.decimals()))
                .map(BigDecimal::abs)
                .orElseThrow(() -> partlyRefunded(written));
        if (refunded.compareTo(amount) == 0) {
            throw voided();
        }
        if (refunded.compareTo(amount) > 0 || columns.hasNetAmounts()) {
            throw partlyRefunded(written);
        }
        return amount.subtract(refunded);
    }

    /** Returns -1 for a return, 1 for a sale, and 0 if no column says it. */
    private int sign(List<String> cells, FileFormat format) throws InvalidLine {
        Kind kind = kind(cells);
        boolean payments = cards || format.paymentKinds();
        if (kind == Kind.DOUBTFUL || (kind == Kind.DEBIT && !payments)) {
            throw doubtful(columns.text(Field.KIND, cells));
        }
        if (kind == Kind.OTHER_ENTRY) {
            throw new InvalidLine("no-sale", "{} is neither a sale nor a return", columns.text(Field.KIND, cells));
        }
        String side = MoneyOut.normalize(columns.text(Field.SIDE, cells));
        if (side.isEmpty() || payments) {
            return kind == Kind.RETURN ? -1 : kind == Kind.SALE ? 1 : 0;
        }
        boolean debit = DEBIT.matcher(side).matches();
        boolean contradicts = kind == (debit ? Kind.SALE : Kind.RETURN);
        if (contradicts || !(debit || CREDIT.matcher(side).matches())) {
            throw doubtful(columns.text(Field.SIDE, cells));
        }
        return debit ? -1 : 1;
    }

    /** Rejects a line with a positive amount if the product, or a column without a known role, says that it is no sale. */
    private void checkOtherTexts(List<String> cells, boolean isSale, boolean isRefunded, FileFormat format)
            throws InvalidLine {
        for (Map.Entry<Integer, String> out : format.moneyOut().entrySet()) {
            String text = Columns.cell(cells, out.getKey());
            if (MoneyOut.normalize(text).equals(out.getValue())) {
                throw doubtful(text);
            }
        }
        for (Field field : List.of(Field.PRODUCT, Field.NOTE)) {
            String text = columns.text(field, cells);
            if (!isSale && returnTexts.apply(text)) {
                throw doubtful(text);
            }
        }
        for (int index : columns.unknown()) {
            String text = Columns.cell(cells, index);
            if (columns.hasInstalmentAmounts() && LATER_INSTALMENT.matcher(text).matches()) {
                throw new InvalidLine(
                        "instalment",
                        "{}: the amount is that of the whole sale, and counts for the first instalment",
                        text);
            }
            if (columns.isQuantity(index) && text.startsWith("-") && TextNormalizer.hasDigit(text, '1')) {
                throw doubtful(text);
            }
            if (TextNormalizer.beginsWithLetter(text) && balances.apply(text)) {
                throw new InvalidLine("no-sale", "{} is neither a sale nor a return", text);
            }
            if (TextNormalizer.beginsWithLetter(text)
                    && ((!isSale && returnTexts.apply(text))
                            || (!isRefunded
                                    && text.indexOf(' ') < 0
                                    && statuses.apply(text).takenBack()))) {
                throw doubtful(text);
            }
        }
    }

    private static InvalidLine doubtful(String text) {
        return new InvalidLine(UNCLEAR, "{}: is this a sale, a return, or neither?", text);
    }
}
