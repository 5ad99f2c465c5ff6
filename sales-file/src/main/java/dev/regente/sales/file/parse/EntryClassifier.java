package dev.regente.sales.file.parse;

import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers.Meaning;
import dev.regente.sales.table.ParsedDate;
import dev.regente.sales.table.SaleField;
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
 * Classifies a line of a sales file as a sale, a return of goods, or neither. It looks at these columns: the status,
 * the entry type (such as "sale", "refund" or "fee"), the debit/credit indicator and the refunded amount. A line is
 * invalid if the values in these columns are unclear or contradict each other.
 */
public final class EntryClassifier {
    /** The reason for leaving out a line whose sale was voided. */
    public static final String VOIDED = "line-voided";

    /** The reason for leaving out a line with a value that the user said to skip. */
    public static final String SKIPPED = "line-skipped";

    /** The reason for leaving out a line whose amount is zero. */
    public static final String ZERO_AMOUNT = "line-free";

    /** The reason for rejecting a line that could be a sale, a return or neither. */
    public static final String UNCLEAR = "unclear-kind";
    /** The reason for rejecting a partly refunded sale whose remaining amount is unknown. */
    static final String PARTIAL_REFUND = "partly-refunded";

    private static final Set<String> YES =
            Set.of("yes y sim s true 1 x verdadeiro voided estornada estornado cancelada cancelado".split(" "));

    private static final Pattern ZERO = Pattern.compile("\\D{0,3}[0.,]+");
    private static final Set<String> NO = Set.of("", "no", "n", "nao", "false", "0", "falso", "-");

    private static final String CANCELLED = "(?<!nao |not )\\bcancel(ad[ao]|l?ed)\\b";
    /** Words for shipping. In a status with one of them, "pending" refers to the delivery and not to the payment. */
    public static final String SHIPPING =
            "envio|entrega|frete|retirada|coleta|separacao|ship|fulfil|deliver|pickup|dispatch";

    private static final String RETURNED = "devoluc|estorn|reembols|refund|chargeback";

    /** The meanings of a value in the entry type column. The first constant whose pattern matches applies. */
    private enum Kind {
        NONE("^$"),
        CANCELLED(EntryClassifier.CANCELLED),
        /**
         * An entry that may or may not be a return: an exchange of goods, or a return that was undone, such as a
         * disputed card payment that the shop won.
         */
        DOUBTFUL("\\b(troca|exchange|cambio|umtausch)\\b|revers|"
                + "refund.fail|(cancel\\w*|estorno) d[ae] (devolu|estorn|reembols)"),
        RETURN("(?<!sem |no )\\b(" + RETURNED
                + "|return|dev\\b|ruckerstatt|erstatt|retour|gutschrift|contesta|disput|cancel|storn|nota de credito"
                + "|credit (note|memo))|_refund"),
        /** An entry of a till or a bank that is neither a sale nor a return, such as a fee or a withdrawal. */
        OTHER_ENTRY(
                "\\b(payout|sangria|suprimento|saque|retirada|withdraw|tarifa|taxas?\\b|(\\w+_)?fees?\\b|despesa|expense|saldo\\b"
                        + "|balance|adjustment|ajuste|antecipa)"),
        DEBIT("^(d|deb|debito|debit)$"),
        /** A payment method. If the column contains payment methods, "debit" in it means a debit card. */
        PAYMENT("\\b(pix|dinheiro|cash|boleto|voucher|vale|cartao|card|cheque|transferencia)\\b"),
        SALE("^(venda|sale|charge)\\b"),
        OTHER("");

        private final Pattern pattern;

        Kind(String regex) {
            this.pattern = Pattern.compile(regex);
        }

        static Kind of(String text) {
            String plain = TextNormalizer.normalize(text);
            return Arrays.stream(values())
                    .filter(kind -> kind.pattern.matcher(plain).find())
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static final Set<Kind> REVERSED = Set.of(Kind.CANCELLED, Kind.DOUBTFUL, Kind.RETURN);

    /**
     * The meaning of a value in the status column.
     *
     * @param reversed whether the sale was cancelled, refunded or never paid
     * @param partly whether the status has a word such as "partial", as in "partially refunded"
     * @param pending whether the payment is still outstanding
     */
    private record Status(boolean reversed, boolean partly, boolean pending) {
        private static final Pattern REVERSED = Pattern.compile(
                "(?<!nao |sem |not |no |nicht )\\b(cancel|estorn|devolvid|reembols|anulad|annul|refund|void|chargeback|storn"
                        + "|erstatte|recusad|negad|denegad|inutilizad|declined|failed|abgelehnt|falh|rejeitad|rejected|expirad"
                        + "|expired|disput|contestad|abandon|unpaid|nao (pag|aprovad|autorizad|capturad)"
                        + "|not (paid|approved|captured))");

        private static final Pattern PARTIAL_REFUND = Pattern.compile("parcial|partial|teilweise");
        private static final Pattern PENDING = Pattern.compile(
                "^(?!.*(" + SHIPPING
                        + ")).*\\b(pend(ente|iente|ing|encia)|aguard|awaiting|on.hold|uncaptured|incomplet|em analise|in review)");

        static Status of(String text) {
            String plain = TextNormalizer.normalize(text);
            return new Status(
                    REVERSED.matcher(plain).find(),
                    PARTIAL_REFUND.matcher(plain).find(),
                    PENDING.matcher(plain).find());
        }
    }

    /** Matches the number of a second or later instalment, such as 2/3. */
    private static final Pattern LATER_INSTALMENT = Pattern.compile("0*([2-9]|[1-9]\\d+) ?(/|de|of) ?\\d+");

    private static final Pattern DEBIT =
            Pattern.compile("d|dr|db|dbit|deb(ito|it)?|-|s|saida|salida|out|soll|cargo|debe|egreso");

    private static final Pattern CREDIT =
            Pattern.compile("c|cr|crdt|cred(ito|it)?|\\+|e|entrada|in|h|haben|abono|haber|ingreso");

    /** Matches a text that mentions a return in a column with another purpose, such as the product or the note. */
    private static final Pattern RETURN_TEXT =
            Pattern.compile("(" + RETURNED + "|devol|devuelt|dev\\b)\\w*(?! (em )?ate).*|return(s|ed)?");

    /** Matches bank statement lines that are not customer payments, such as balances and fees. */
    private static final Pattern BALANCE = Pattern.compile(
            "(?iu)(saldo (anterior|inicial|final|do|del|em|atual)|(opening|closing) balance|tarifa)\\b.*");

    private final ColumnMapping columns;
    private final boolean cards;
    private final CellValueCache<Status> statuses = new CellValueCache<>(Status::of);
    private final CellValueCache<Kind> kinds = new CellValueCache<>(Kind::of);
    private final CellValueCache<Boolean> returnTexts = new CellValueCache<>(
            text -> RETURN_TEXT.matcher(TextNormalizer.normalize(text)).matches());

    private final CellValueCache<Boolean> balances =
            new CellValueCache<>(text -> BALANCE.matcher(text).matches());

    EntryClassifier(ColumnMapping columns) {
        this.columns = columns;
        cards = columns.hasCardColumns();
    }

    /** Returns whether an entry type or a status is a known word for a return, an exchange or a cancellation. */
    static boolean isReversal(String text) {
        return REVERSED.contains(Kind.of(text)) || Status.of(text).reversed();
    }

    /** Returns whether an entry type is known to be neither a sale nor a return. */
    static boolean isNonSaleEntry(String text) {
        return Kind.of(text) == Kind.OTHER_ENTRY;
    }

    /** Returns whether a status says that a sale may not be paid yet. */
    static boolean isPending(String text) {
        return Status.of(text).pending();
    }

    /** Returns whether the line's entry type is a payment method. If so, "debit" in that column means a debit card. */
    public boolean hasPaymentMethodAsEntryType(List<String> cells) {
        return classifyEntryType(cells) == Kind.PAYMENT;
    }

    private Kind classifyEntryType(List<String> cells) {
        return kinds.apply(columns.cellText(SaleField.KIND, cells));
    }

    /**
     * Returns the amount that the shop received: negative for a return, and reduced by any partial refund.
     *
     * @param meaning how the user asked to treat the line, or null if no import option applies to it
     */
    BigDecimal computeSignedAmount(BigDecimal amount, List<String> cells, FileFormat format, Meaning meaning)
            throws InvalidLineException {
        rejectCancelledOrUnpaid(cells);
        BigDecimal remaining = subtractRefund(amount, cells, format);
        if (remaining.compareTo(amount) == 0) {
            rejectIfVoided(cells);
        }
        int sign = meaning == Meaning.RETURN ? -1 : determineSign(cells, format);
        if (remaining.signum() > 0 && sign >= 0) {
            boolean isRefunded = remaining.compareTo(amount)
                    != 0; // after a partial refund, a text that mentions a refund is expected
            rejectIfTextSuggestsNonSale(cells, sign > 0 || meaning == Meaning.SALE || isRefunded, isRefunded, format);
        }
        return sign < 0 && remaining.signum() > 0 ? remaining.negate() : remaining;
    }

    private void rejectCancelledOrUnpaid(List<String> cells) throws InvalidLineException {
        String text = columns.cellText(SaleField.STATUS, cells);
        Status status = statuses.apply(text);
        if (classifyEntryType(cells) == Kind.CANCELLED || (status.reversed() && !status.partly())) {
            throw createVoidedError();
        }
        if (status.reversed() && columns.cellText(SaleField.REFUNDED, cells).isEmpty()) {
            throw createPartlyRefundedError(text);
        }
        if (columns.hasField(SaleField.PAID)
                && normalizeValues(SaleField.PAID, cells).anyMatch(this::isUnpaid)) {
            throw new InvalidLineException(VOIDED, "this sale was not paid");
        }
    }

    private void rejectIfVoided(List<String> cells) throws InvalidLineException {
        String written = columns.cellText(SaleField.VOIDED, cells);
        if (NO.contains(written)) {
            return;
        }
        for (String word : normalizeValues(SaleField.VOIDED, cells).toList()) {
            if (isYes(word)) {
                throw createVoidedError();
            }
            if (!isNoOrZero(word)) {
                throw new InvalidLineException(
                        "bad-voided-word",
                        "cannot tell from {} whether this sale was voided: write yes or no",
                        written);
            }
        }
    }

    /** Returns the normalized values of a field in one line. There are several if the field has several columns. */
    private Stream<String> normalizeValues(SaleField field, List<String> cells) {
        String written = columns.cellText(field, cells);
        return written.isEmpty()
                ? Stream.empty()
                : Stream.of(TextNormalizer.normalize(written).split(" / "));
    }

    /** Returns whether a cell means yes. A date, such as the date of a cancellation, also counts as yes. */
    private static boolean isYes(String word) {
        return YES.contains(word)
                || ParsedDate.parseCell(word, false, ZoneId.systemDefault()).isPresent();
    }

    private static boolean isNoOrZero(String word) {
        return NO.contains(word) || ZERO.matcher(word).matches();
    }

    private boolean isUnpaid(String word) {
        return (NO.contains(word) && !word.equals("-")) || statuses.apply(word).reversed();
    }

    public static InvalidLineException createVoidedError() {
        return new InvalidLineException(VOIDED, "this sale was voided");
    }

    static InvalidLineException createPartlyRefundedError(String value) {
        return new InvalidLineException(
                PARTIAL_REFUND,
                "this sale was partly refunded: in the file, enter the amount that is left after the refund, and remove the mark of the refund",
                value);
    }

    private BigDecimal subtractRefund(BigDecimal amount, List<String> cells, FileFormat format)
            throws InvalidLineException {
        String written = columns.cellText(SaleField.REFUNDED, cells);
        if (isNoOrZero(written) || amount.signum() < 0) {
            return amount;
        }
        // A column headed "refunded" may hold either amounts or yes/no flags.
        List<String> flags = normalizeValues(SaleField.VOIDED, cells)
                .filter(EntryClassifier::isYes)
                .toList();
        List<String> sums = normalizeValues(SaleField.REFUNDED, cells)
                .filter(word -> !isNoOrZero(word) && !flags.contains(word))
                .toList();
        if (sums.isEmpty()) {
            return amount;
        }
        BigDecimal refunded = (sums.size() > 1
                        ? Optional.<BigDecimal>empty()
                        : AmountParser.parse(sums.get(0), format.decimals()))
                .map(BigDecimal::abs)
                .orElseThrow(() -> createPartlyRefundedError(written));
        if (refunded.compareTo(amount) == 0) {
            throw createVoidedError();
        }
        if (refunded.compareTo(amount) > 0 || columns.hasNetAmounts()) {
            throw createPartlyRefundedError(written);
        }
        return amount.subtract(refunded);
    }

    /** Returns -1 for a return, 1 for a sale, and 0 if no column indicates either. */
    private int determineSign(List<String> cells, FileFormat format) throws InvalidLineException {
        Kind kind = classifyEntryType(cells);
        boolean payments = cards || format.typesArePayments();
        if (kind == Kind.DOUBTFUL || (kind == Kind.DEBIT && !payments)) {
            throw createUnclearKindError(columns.cellText(SaleField.KIND, cells));
        }
        if (kind == Kind.OTHER_ENTRY) {
            throw new InvalidLineException(
                    "no-sale", "{} is neither a sale nor a return", columns.cellText(SaleField.KIND, cells));
        }
        String side = DebitCreditDetector.normalize(columns.cellText(SaleField.SIDE, cells));
        if (side.isEmpty() || payments) {
            return kind == Kind.RETURN ? -1 : kind == Kind.SALE ? 1 : 0;
        }
        boolean debit = DEBIT.matcher(side).matches();
        boolean contradicts = kind == (debit ? Kind.SALE : Kind.RETURN);
        if (contradicts || !(debit || CREDIT.matcher(side).matches())) {
            throw createUnclearKindError(columns.cellText(SaleField.SIDE, cells));
        }
        return debit ? -1 : 1;
    }

    /**
     * Rejects a line with a positive amount if its product, its note or an unrecognized column suggests that it is not
     * a sale.
     */
    private void rejectIfTextSuggestsNonSale(List<String> cells, boolean isSale, boolean isRefunded, FileFormat format)
            throws InvalidLineException {
        for (Map.Entry<Integer, String> out : format.debitMarkers().entrySet()) {
            String text = ColumnMapping.cellAt(cells, out.getKey());
            if (DebitCreditDetector.normalize(text).equals(out.getValue())) {
                throw createUnclearKindError(text);
            }
        }
        for (SaleField field : List.of(SaleField.PRODUCT, SaleField.NOTE)) {
            String text = columns.cellText(field, cells);
            if (!isSale && returnTexts.apply(text)) {
                throw createUnclearKindError(text);
            }
        }
        for (int index : columns.unknownColumns()) {
            String text = ColumnMapping.cellAt(cells, index);
            if (columns.hasInstalmentAmounts() && LATER_INSTALMENT.matcher(text).matches()) {
                throw new InvalidLineException(
                        "instalment",
                        "{} is a later instalment: the full amount of the sale is counted at the first instalment",
                        text);
            }
            if (columns.isQuantityColumn(index) && text.startsWith("-") && TextNormalizer.hasDigit(text, '1')) {
                throw createUnclearKindError(text);
            }
            if (TextNormalizer.beginsWithLetter(text) && balances.apply(text)) {
                throw new InvalidLineException("no-sale", "{} is neither a sale nor a return", text);
            }
            if (TextNormalizer.beginsWithLetter(text)
                    && ((!isSale && returnTexts.apply(text))
                            || (!isRefunded
                                    && text.indexOf(' ') < 0
                                    && statuses.apply(text).reversed()))) {
                throw createUnclearKindError(text);
            }
        }
    }

    private static InvalidLineException createUnclearKindError(String text) {
        return new InvalidLineException(
                UNCLEAR, "cannot tell from {} whether this line is a sale, a return, or neither", text);
    }
}
