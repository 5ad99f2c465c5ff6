package dev.regente.sales.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.util.Currency;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses amounts as people, tills and spreadsheets write them: with or without a currency and thousands separators, and
 * with a minus sign or parentheses if negative.
 */
public final class AmountParser {
    /** The decimal separator of a file, or {@code UNKNOWN} if its amounts do not reveal one. */
    public enum Decimals {
        UNKNOWN,
        COMMA,
        POINT
    }

    private static final String REAL = "brl";
    private static final Pattern NAMES_OF_REAL = Pattern.compile("\\b(r\\$|(brl|reais|real)\\b)");

    private static final int MAX_DIGITS = 8;

    /** The maximum length of an amount, including any padding that a spreadsheet adds. */
    public static final int MAX_LENGTH = 80;

    private static final Pattern LONG_WHITESPACE = Pattern.compile("\\s{3,}");
    private static final String CURRENCY = "(?:r\\$|brl|reais|real|\\$)";
    private static final Pattern BEFORE_BRACKETS = Pattern.compile("(?i)^" + CURRENCY + "\\s*(?=\\()");
    private static final Pattern SIGN_AND_CURRENCY =
            Pattern.compile("(?i)^(-?)\\s*" + CURRENCY + "?\\s*(-?)\\s*([\\d.,' ]+?)\\s*(-?)\\s*" + CURRENCY + "?$");

    private static final Pattern CENTS = Pattern.compile("(\\d*)([.,])(\\d{1,2}|\\d{2}0{2,})");
    private static final Pattern GROUPED =
            Pattern.compile("(\\d{1,3}(?:([., '])\\d{3})(?:\\2\\d{3})*)(?:([.,])(\\d{1,2}))?");

    /** An amount within a millionth of a cent of whole cents, as floating-point arithmetic leaves it. */
    private static final Pattern FLOAT_NOISE = Pattern.compile("\\d+([.,])\\d{2}(?:0{6}|9{6})\\d+");

    private static final Pattern TAIL = Pattern.compile(".*([.,])\\d{1,2}");

    /** A number with four or more decimals, whose point cannot separate thousands. */
    private static final Pattern EXACT = Pattern.compile("-?\\d{1,8}\\.\\d{4,40}");

    private static final int EXACT_DECIMALS = 4;

    private AmountParser() {}

    /**
     * Parses an amount and returns it with two decimals, or empty if the text is not an amount. A text such as {@code
     * 1.234} is ambiguous, because the point separates thousands in Brazil and decimals in the United States. Such a
     * text is accepted only if {@code decimals}, the decimal separator of the file, shows that the point separates
     * thousands.
     */
    public static Optional<BigDecimal> parse(String written, Decimals decimals) {
        long simple = parseSimpleCents(written);
        if (simple >= 0) {
            return Optional.of(BigDecimal.valueOf(simple, 2));
        }
        if (!mayHaveDigit(written)) {
            return Optional.empty();
        }
        String text = BEFORE_BRACKETS.matcher(normalize(written)).replaceFirst("");
        boolean brackets = text.startsWith("(") && text.endsWith(")");
        Matcher parts = SIGN_AND_CURRENCY.matcher(
                brackets ? text.substring(1, text.length() - 1).strip() : text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int minuses = parts.group(1).length()
                + parts.group(2).length()
                + parts.group(4).length()
                + (brackets ? 1 : 0);
        return minuses > 1
                ? Optional.empty()
                : parseDigits(parts.group(3), decimals).map(value -> minuses == 1 ? value.negate() : value);
    }

    /**
     * Parses a number of pieces, or a weight with three decimals. Returns empty for a text such as {@code 1.234} if its
     * separator could mark either decimals or thousands.
     */
    public static Optional<BigDecimal> parseQuantity(String written, Decimals decimals) {
        char separator = decimals == Decimals.COMMA ? ',' : '.';
        boolean isWeight = written.matches("-?0[.,]\\d{3}|-?[1-9]\\d{0,2}[.]\\d{2}[1-9]0")
                || (decimals != Decimals.UNKNOWN && written.matches("-?\\d{1,3}[" + separator + "]\\d{3}"));
        return isWeight ? Optional.of(new BigDecimal(written.replace(',', '.'))) : parse(written, decimals);
    }

    /** Writes a number that has fractions of a cent so that no decimal separator of a file can change its meaning. */
    public static String formatExact(BigDecimal number) {
        return number.setScale(Math.max(EXACT_DECIMALS, number.scale())).toPlainString();
    }

    /** Parses a number as {@link #formatExact} writes it. */
    public static Optional<BigDecimal> parseExact(String written) {
        return EXACT.matcher(written).matches() ? Optional.of(new BigDecimal(written)) : Optional.empty();
    }

    /**
     * Parses the most common formats, such as 1234, 1234,50 or 1234.5, without regular expressions. Returns the cents,
     * or -1 for any other text.
     */
    private static long parseSimpleCents(String text) {
        int separator = -1;
        long value = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next >= '0' && next <= '9') {
                value = value * 10 + next - '0';
            } else if ((next == ',' || next == '.') && separator < 0) {
                separator = i;
            } else {
                return -1;
            }
        }
        int digits = separator < 0 ? text.length() : separator;
        if (digits == 0 || digits > MAX_DIGITS) {
            return -1;
        }
        return switch (text.length() - digits) {
            case 0 -> value * 100;
            case 2 -> value * 10;
            case 3 -> value;
            default -> -1;
        };
    }

    private static boolean mayHaveDigit(String text) {
        return TextNormalizer.hasDigit(text, '0') || !TextNormalizer.isAscii(text);
    }

    /**
     * Converts an amount that a user typed to the format that the sales servers accept: {@code R$ 1.234,50} gives
     * {@code 1234,50}. Returns empty if the text is not a positive amount, or is ambiguous like {@code 1.234}.
     */
    public static Optional<String> normalizeUserInput(String written) {
        return parse(written, Decimals.UNKNOWN)
                .filter(amount -> amount.signum() > 0)
                .map(BigDecimal::toPlainString)
                .map(amount -> detectDecimalSeparator(written) == Decimals.COMMA ? amount.replace('.', ',') : amount);
    }

    /**
     * Returns a currency name in lower case and without punctuation. All names of the Brazilian real give
     * {@code brl}. A numeric ISO 4217 code gives its letter code, or an empty string if the number is not known.
     */
    static String normalizeCurrency(String written) {
        String text = TextNormalizer.normalize(written);
        if (text.matches("\\d{2,3}")) {
            return Currency.getAvailableCurrencies().stream()
                    .filter(currency ->
                            currency.getNumericCode() == Integer.parseInt(text) && currency.getNumericCode() > 0)
                    .map(currency -> currency.getCurrencyCode().toLowerCase(Locale.ROOT))
                    .sorted()
                    .findFirst()
                    .orElse("");
        }
        return NAMES_OF_REAL.matcher(text).find() ? REAL : text.replaceAll("[^\\p{L}$\\p{Sc}]+", "");
    }

    private static String normalize(String written) {
        if (written.length() > MAX_LENGTH) {
            return "";
        }
        // Replace full-width digits, non-breaking spaces and typographic minus signs with their ASCII forms.
        String text = Normalizer.normalize(written, Normalizer.Form.NFKC)
                .replace('\u2212', '-')
                .replace('\u2013', '-')
                .replace('\u2019', '\'')
                .strip();
        // Long runs of spaces would make the regular expressions backtrack excessively.
        return LONG_WHITESPACE.matcher(text).replaceAll("  ");
    }

    private static Optional<BigDecimal> parseDigits(String digits, Decimals decimals) {
        if (digits.matches("\\d+")) {
            return toAmount(digits, "0");
        }
        Matcher cents = CENTS.matcher(digits);
        if (cents.matches()) {
            return toAmount(cents.group(1).isEmpty() ? "0" : cents.group(1), cents.group(3));
        }
        if (FLOAT_NOISE.matcher(digits).matches()) {
            BigDecimal rounded = new BigDecimal(digits.replace(',', '.')).setScale(2, RoundingMode.HALF_UP);
            return parseDigits(rounded.toPlainString(), decimals);
        }
        Matcher grouped = GROUPED.matcher(digits);
        if (!grouped.matches() || grouped.group(2).equals(grouped.group(3))) {
            return Optional.empty();
        }
        String whole = grouped.group(1).replaceAll("\\D", "");
        if (grouped.group(3) != null) {
            return toAmount(whole, grouped.group(4));
        }
        boolean certain = digits.length() > 7 || " '".contains(grouped.group(2));
        Decimals other = grouped.group(2).equals(".") ? Decimals.COMMA : Decimals.POINT;
        return (certain || decimals == other) && !digits.startsWith("0") ? toAmount(whole, "0") : Optional.empty();
    }

    private static Optional<BigDecimal> toAmount(String whole, String cents) {
        String significant = whole.replaceFirst("^0+(?=\\d)", "");
        return significant.length() > MAX_DIGITS
                ? Optional.empty()
                : Optional.of(new BigDecimal(significant + "." + cents).setScale(2));
    }

    /**
     * Returns the decimal separator that the amount {@code written} uses, or {@code UNKNOWN} if the amount does not
     * show it.
     */
    public static Decimals detectDecimalSeparator(String written) {
        if (parseSimpleCents(written) >= 0) {
            return written.indexOf(',') > 0
                    ? Decimals.COMMA
                    : written.indexOf('.') > 0 ? Decimals.POINT : Decimals.UNKNOWN;
        }
        String text = normalize(written).replaceAll("[^\\d.,]", "");
        Matcher tail = TAIL.matcher(text);
        if (tail.matches() || tail.usePattern(FLOAT_NOISE).matches()) {
            return tail.group(1).equals(",") ? Decimals.COMMA : Decimals.POINT;
        }
        return text.matches("\\d{1,3}(\\.\\d{3}){2,}")
                ? Decimals.COMMA
                : text.matches("\\d{1,3}(,\\d{3}){2,}") ? Decimals.POINT : Decimals.UNKNOWN;
    }

    /** Converts an amount to cents. */
    public static long toCents(BigDecimal amount) {
        return amount.movePointRight(2).longValue();
    }

    /** Converts cents to an amount with two decimals. */
    public static BigDecimal fromCents(long cents) {
        return BigDecimal.valueOf(cents, 2);
    }
}
