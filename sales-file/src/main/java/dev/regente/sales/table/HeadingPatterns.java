package dev.regente.sales.table;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognizes column headings such as quantities, {@linkplain dev.regente.sales.file tills} and fees. Such columns have
 * no role ({@link SaleField}) of their own in a sale, but they affect how the amounts are read. The patterns expect
 * headings that have been passed through {@link #normalize}.
 */
public final class HeadingPatterns {
    static final Set<String> QUANTITIES = Set.of(
            "quantidade", "qtd", "qtde", "quant", "quantity", "qty", "unidades", "cantidad", "cant", "menge", "anzahl");

    static final Set<String> ORDER_TOTALS = Set.of("valor do pedido", "total do pedido", "order total");

    /** Headings that show that an amount belongs to one item, and not to its whole order. */
    static final Pattern ITEM_WORD = Pattern.compile(".*\\b(preco|price|preis|unit\\w*)\\b.*");

    static final Pattern DATE_WORD = Pattern.compile("\\b(data|date|datum|fecha|dia|day|mes|month|monat)\\b");

    /** Matches a heading that ends with a time zone, such as {@code Created (UTC)}. */
    static final Pattern ZONE = Pattern.compile("(.+) (utc|gmt|brt|z)(?: (\\d+).*)?");

    /** Matches the part of a heading that names UTC, but not {@code UTC-3}. */
    private static final Pattern UTC =
            Pattern.compile("(\\b(in|em) )?\\b(utc|gmt|(?<= )z(?=( 0+)*$))\\b(?! 0*[1-9])( 0+\\b)*");

    private static final Set<String> CONNECTING_WORDS =
            Set.of("da", "das", "de", "do", "dos", "of", "the", "nome", "name");

    private static final Pattern REAIS = Pattern.compile("\\(?\\b(r\\$|brl|reais)(?!\\w)\\)?");
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** Matches the gaps between the words of {@code SaleDate} and {@code POSTotal}, but not in {@code NFCe}. */
    private static final Pattern CAMEL_CASE =
            Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll}{2})");

    static final String TILL = "(\\w+ d[aeo] )?(caixa|caja|till|register|pdv|tpv|pos|terminal|kasse)( id| number)?";
    static final Set<String> PRICES = Set.of("preco", "price", "preis");

    /** Headings of other monetary columns, such as fees, taxes and discounts, which the amount may include. */
    public static final Pattern OTHER_SUM = Pattern.compile(
            ".*\\b(taxas?|tarifas?|fees?|tips?|gorjetas?|tax|taxes|vat|iva|"
                    + "impostos?|descontos?|discounts?|acrescimos?|juros|multa|frete|shipping|comissao|commission|servico|surcharge|"
                    + "net|liquido|refund\\w*|reembols\\w*|estorn\\w*|devolvid\\w*|devoluc\\w*|trocas?|cashback|trinkgeld|rabatt)\\b.*");

    /** Headings that say that the amounts are in cents, so that {@code 1990} means 19.90. */
    static final Pattern IN_CENTS = Pattern.compile(".*\\b(centavos?|cents?|centimos?)\\b.*");

    /**
     * Headings that are typical of card terminal reports and of totals by payment method. In such files, "debit" and
     * "credit" mean card types rather than money going out and coming in.
     */
    static final Pattern CARD = Pattern.compile(
            "forma|.*\\b(bandeira|card|cartao|tarjeta|modalidade|nsu|stone|maquininha|parcelas?|installments?|adquirente|brand|pix|dinheiro|cash)\\b.*");

    /**
     * This pattern and {@link #MONEY_OUT} match the headings of a table with separate columns for money in and money
     * out.
     */
    private static final Pattern MONEY_IN = Pattern.compile(
            "(valor )?(a )?(cred|creditos?|credits?|entradas?|haben|haber|abonos?|ingresos?|(money|paid) in)");

    private static final Pattern MONEY_OUT = Pattern.compile(
            "(valor )?(a )?(deb|debitos?|debits?|saidas?|salidas?|soll|debe|cargos?|egresos?|(money|paid) out)");

    private HeadingPatterns() {}

    /**
     * Returns a heading in lower case and without accents, currency and punctuation. For example, {@code Valor (R$)}
     * and {@code VALOR:} both become {@code valor}. Camel case is split into words.
     */
    public static String normalize(String name) {
        return normalizeUnsplit(
                CAMEL_CASE.matcher(TextNormalizer.truncate(name)).replaceAll(" "));
    }

    /** Works like {@link #normalize}, but leaves a heading in camel case as one word. */
    static String normalizeUnsplit(String name) {
        String plain = REAIS.matcher(TextNormalizer.normalize(name)).replaceAll(" ");
        return PUNCTUATION.matcher(plain).replaceAll(" ").strip();
    }

    /** Returns the words of a normalized heading, apart from connecting words and "name". */
    static Set<String> findKeyWords(String name) {
        return Stream.of(name.split(" "))
                .filter(word -> !CONNECTING_WORDS.contains(word))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns whether a normalized heading says that its times are in UTC. */
    public static boolean namesUtc(String name) {
        return UTC.matcher(name).find();
    }

    /** Returns a normalized heading without the words that name UTC. */
    public static String removeUtc(String name) {
        return UTC.matcher(name).replaceAll("").replace("  ", " ").strip();
    }

    /** Returns whether a normalized heading says that its amounts are prices of single items. */
    public static boolean isPrice(String name) {
        return ITEM_WORD.matcher(name).matches();
    }

    /**
     * Returns the column by which a unit price is multiplied, such as {@code Qty} or {@code Quantidade comprada}, or -1
     * if there is none.
     */
    public static int findQuantityColumn(List<String> names) {
        return IntStream.range(0, names.size())
                .boxed()
                .filter(i -> Stream.of(names.get(i).split(" ")).anyMatch(QUANTITIES::contains))
                .min(Comparator.comparingInt(i -> names.get(i).length()))
                .orElse(-1);
    }

    /**
     * Returns the indexes of the credit column and the debit column, or an empty list unless there is exactly one of
     * each.
     */
    static List<Integer> findCreditAndDebitColumns(List<String> names) {
        List<Integer> found = Stream.of(MONEY_IN, MONEY_OUT)
                .flatMap(heading -> IntStream.range(0, names.size())
                        .filter(i -> heading.matcher(names.get(i)).matches())
                        .boxed())
                .toList();
        boolean oneOfEach = found.size() == 2
                && MONEY_IN.matcher(names.get(found.get(0))).matches()
                && MONEY_OUT.matcher(names.get(found.get(1))).matches();
        return oneOfEach ? found : List.of();
    }

    /** Returns whether one of the given cells is a heading for {@code field}. */
    static boolean hasHeading(SaleField field, List<String> cells) {
        List<String> names = cells.stream().map(HeadingPatterns::normalize).toList();
        return names.stream().anyMatch(field::matchesHeading)
                || cells.stream().map(HeadingPatterns::normalizeUnsplit).anyMatch(field::matchesHeading)
                || (field == SaleField.AMOUNT
                        && !findCreditAndDebitColumns(names).isEmpty());
    }

    static List<String> normalizeAll(List<String> cells) {
        return cells.stream()
                .map(HeadingPatterns::normalize)
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
