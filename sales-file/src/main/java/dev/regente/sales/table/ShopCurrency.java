package dev.regente.sales.table;

import java.util.Arrays;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The one currency of a shop, and the names by which a file shows another. A bare {@code $} names none, because
 * spreadsheets put it on any amount. Thread-safe.
 */
public final class ShopCurrency {
    /** The currency of a shop whose servers name none. */
    public static final Currency DEFAULT = Currency.getInstance("BRL");

    /** The HTTP header in which each response of a server names the shop's currency. */
    public static final String HEADER = "Regente-Currency";

    /** The codes that count wherever they stand. Others may be words, and count only in brackets. */
    private static final String CODES =
            "brl|usd|eur|gbp|ars|mxn|clp|cop|uyu|pyg|cad|aud|jpy|chf|cny|nzd|inr|sek|dkk|pln|czk|huf|zar|aoa|mzn";

    private static final Pattern NAME =
            Pattern.compile("(?<![a-z])(?:(?:r|us|u|ca?|au?|nz|hk|mx|ar|s|nt|rd|col|uy)\\$|(?:" + CODES
                    + "|reais|euros?|(?:us )?dollars?|dolar(?:es)?|pesos)(?![a-z]))|[\\p{Sc}&&[^$¤¢]]");
    private static final Pattern CODE_IN_BRACKETS = Pattern.compile("[(\\[](?!ALL|TOP)([A-Z]{3})[)\\]]");
    private static final Pattern CAMEL_CASE = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern BEFORE_NAME_IN_TITLE =
            Pattern.compile("(?i)\\b(?:in|em|en|currency|moeda|moneda)[\\s:=(;,\"-]{1,5}(?=(\\S{1,12}))");

    /** The symbol in a number format such as {@code [$€-816]}. In {@code [$-416]} there is only a locale. */
    private static final Pattern SYMBOL_IN_FORMAT = Pattern.compile("\\[\\$([^\\]-]*)[^\\]]*]");

    /** The parts of a number format that are not shown: conditions, colours, padding, and the marks of literal text. */
    private static final Pattern HIDDEN_IN_FORMAT = Pattern.compile("\\[[^\\]]*]|[_*].|[\"\\\\]");

    /** A number with a name before or after it, and perhaps a sign or brackets around both. */
    private static final Pattern NAMED_AMOUNT = Pattern.compile(
            "([-(\\u2212]?+)\\h*+([\\p{L}\\p{Sc}]*+)\\h*+([-(\\u2212]?+\\d[\\d.,'\\h]*+[-)]?+)\\h*+([\\p{L}\\p{Sc}]*+)\\.?+(\\)?+)");

    private static final Map<Currency, ShopCurrency> KNOWN = new ConcurrentHashMap<>();

    private final Currency currency;

    /** The shop's code, symbols and names, normalized. */
    private final Set<String> names = new HashSet<>();

    private ShopCurrency(Currency currency) {
        this.currency = currency;
        String code = currency.getCurrencyCode();
        String english = TextNormalizer.normalize(currency.getDisplayName(Locale.ENGLISH));
        names.addAll(List.of(normalize(code), normalize(english), normalize(currency.getSymbol(Locale.ENGLISH))));
        Map.of(
                        "dollar",
                        "dollar dollars dolar dolares",
                        "peso",
                        "peso pesos",
                        "euro",
                        "euros",
                        "us dollar",
                        "us$ u$ usdollars")
                .forEach((word, more) -> names.addAll(english.contains(word) ? List.of(more.split(" ")) : List.of()));
        if (!currency.equals(DEFAULT)) {
            Arrays.stream(Locale.getAvailableLocales())
                    .filter(locale -> !locale.getCountry().isEmpty() && code.startsWith(locale.getCountry()))
                    .forEach(locale -> names.add(normalize(currency.getSymbol(locale))));
        }
    }

    public static ShopCurrency of(Currency currency) {
        return KNOWN.computeIfAbsent(currency, ShopCurrency::new);
    }

    public String code() {
        return currency.getCurrencyCode();
    }

    private static String normalize(String name) {
        return AmountParser.normalizeCurrency(name);
    }

    private boolean isOtherName(String name) {
        String plain = normalize(name);
        return !plain.isEmpty() && !plain.equals("$") && !names.contains(plain);
    }

    private static Stream<String> findNames(String text) {
        String words = TextNormalizer.normalize(
                CAMEL_CASE.matcher(TextNormalizer.truncate(text)).replaceAll(" "));
        Stream<String> codes = CODE_IN_BRACKETS
                .matcher(TextNormalizer.truncate(text))
                .results()
                .map(found -> found.group(1))
                .filter(code -> Currency.getAvailableCurrencies().stream()
                        .anyMatch(known -> known.getCurrencyCode().equals(code)));
        return Stream.concat(NAME.matcher(words).results().map(MatchResult::group), codes);
    }

    /** Returns whether a text is the usual code or symbol of some currency, and nothing else. */
    public static boolean isName(String text) {
        return NAME.matcher(TextNormalizer.normalize(text)).matches();
    }

    /** Returns another currency that a heading or an amount names. */
    public Optional<String> findOther(String text) {
        return findNames(text).filter(this::isOtherName).findFirst().map(name -> name.toUpperCase(Locale.ROOT));
    }

    /** Returns another currency that a title names, as in "All amounts in USD". */
    public Optional<String> findOtherInTitle(String title) {
        return BEFORE_NAME_IN_TITLE
                .matcher(TextNormalizer.truncate(title))
                .results()
                .flatMap(found -> findOther(found.group(1)).stream())
                .findFirst();
    }

    /** Returns another currency that the number format of a workbook's cell shows. */
    public Optional<String> findOtherInFormat(String format) {
        Matcher symbol = SYMBOL_IN_FORMAT.matcher(format);
        return symbol.results()
                .map(found -> found.group(1))
                .filter(this::isOtherName)
                .findFirst()
                .or(() -> findOther(HIDDEN_IN_FORMAT.matcher(format).replaceAll("")));
    }

    /** Returns whether a cell in a column of currencies names anything but the shop's. */
    public boolean isOther(String cell) {
        return isOtherName(cell)
                && (findOther(cell).isPresent() || findNames(cell).findAny().isEmpty());
    }

    /** Returns an amount such as {@code -10,50 €} without the name of the shop's currency, and any other text unchanged. */
    public String removeOwnName(String text) {
        Matcher parts = NAMED_AMOUNT.matcher(text);
        if (text.length() > AmountParser.MAX_LENGTH || !parts.matches()) {
            return text;
        }
        return names.contains(normalize(parts.group(2) + parts.group(4)))
                ? parts.group(1) + TextTable.trim(parts.group(3)) + parts.group(5)
                : text;
    }
}
