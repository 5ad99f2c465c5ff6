package dev.regente.sales.file.question;

import dev.regente.sales.table.HeadingPatterns;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What the heading of a numeric column says about its numbers. The kinds up to {@link #UNIT_PRICE} may be the amount of
 * a sale, and the likelier ones come first.
 */
enum ColumnKind {
    /** What the customer paid, such as {@code Grand total}. */
    FINAL,
    /** A plain {@code Total}, which some tills write before the discount. */
    TOTAL,
    /** Any heading that fits no other kind, such as {@code Amount} or an unknown word. */
    OPEN,
    GROSS,
    NET,
    SUBTOTAL,
    PRICE,
    UNIT_PRICE,
    DISCOUNT,
    /** Tax, freight or a tip, which the customer pays in addition to the goods. */
    SURCHARGE,
    /** A fee, which either the customer or the shop pays. */
    FEE,
    QUANTITY,
    /** A number that is no part of the price, such as a balance, a cost or the change. */
    UNRELATED;

    private static final Pattern MONEY = words("valor|vlr?|(sub)?total|amount|value|importe|monto|brut\\w+|gross|sales"
            + "|vendas|preco|precio|price|betrag|net|liquido|ventas|receita|revenue");
    private static final Pattern NOT_MONEY = words("id|number|numero|codigo|code|quantidade|count");
    private static final Pattern WEIGHT = words("kg|peso|weight|litros|liters|litres");
    private static final Pattern UNRELATED_WORD = words("saldo|balance|acumulad[ao]|running|cumulative|custo|cost|cogs"
            + "|lucro|profit|margem|margin|troco|change|recebido|tendered|limite?|meta|target|estoque|stock|parcelas?"
            + "|instal+ments?|pontos|points|hora|time|id|cod|codigo|numero|converted");
    private static final Pattern PAYMENT_METHOD = Pattern.compile("dinheiro|cash|pix|cartao|card|debito|credito");
    private static final Pattern FINAL_WORDS =
            Pattern.compile("^(valor |amount |total |preco )?(final|pago|paid|cobrado|charged|a pagar)( amount| total"
                    + "| value| price)?$|\\b(atualizado|captured|capturado|com desconto|grand total|total geral)\\b"
                    + "|^(order total|(total|valor) do pedido)$");
    private static final Pattern TOTAL_WORDS = Pattern.compile("(valor |amount )?total");
    private static final Pattern SUBTOTAL_WORD = words("sub ?total|before|antes|sem|without|exc?|excl\\w*");
    private static final Pattern AFTER_WORD = words("after|apos|with|com|c|net of|plus|mais|inc|incl\\w*");
    private static final Pattern DISCOUNT_WORD =
            words("descontos?|desc|discounts?|descuentos?|rabatt|cupom|coupon|rebates");
    private static final Pattern SURCHARGE_WORD = words("tax|taxes|vat|[cs]?gst|iva|impostos?|impuestos?|icms|ipi|mwst"
            + "|frete|freight|shipping|delivery|entrega|envio|tips?|gorjetas?|acrescimos?|juros|servico|surcharge");
    private static final Pattern FEE_WORD = words("taxas?|tarifas?|fees?|mdr|comissao|commission");
    private static final Pattern UNIT_WORD = words("unit\\w*");
    private static final Pattern GROSS_WORD = words("gross|brut[oa]|revenue|receita");
    private static final Pattern NET_WORD = words("net|neto|liquido");

    private static Pattern words(String alternatives) {
        return Pattern.compile("\\b(" + alternatives + ")\\b");
    }

    /** Returns the kind of a normalized heading. */
    static ColumnKind of(String name) {
        boolean isPrice = HeadingPatterns.isPrice(name) && !name.contains("total");
        if (HeadingPatterns.findQuantityColumn(List.of(name)) == 0) {
            return QUANTITY;
        } else if (has(WEIGHT, name)) {
            return namesMoney(name) ? UNIT_PRICE : QUANTITY;
        } else if (has(UNRELATED_WORD, name) || PAYMENT_METHOD.matcher(name).matches()) {
            return UNRELATED;
        } else if (has(FINAL_WORDS, name)) {
            return FINAL;
        } else if (TOTAL_WORDS.matcher(name).matches()) {
            return TOTAL;
        } else if (has(SUBTOTAL_WORD, name)) {
            return SUBTOTAL;
        } else if (has(AFTER_WORD, name)) {
            return OPEN;
        } else if (has(DISCOUNT_WORD, name)) {
            return DISCOUNT;
        } else if (has(FEE_WORD, name)) {
            return FEE;
        } else if (has(SURCHARGE_WORD, name)) {
            return SURCHARGE;
        } else if (isPrice) {
            return has(UNIT_WORD, name) ? UNIT_PRICE : PRICE;
        }
        return has(GROSS_WORD, name) ? GROSS : has(NET_WORD, name) ? NET : OPEN;
    }

    private static boolean has(Pattern words, String name) {
        return words.matcher(name).find();
    }

    /** Returns whether a normalized heading has a word for an amount of money. */
    static boolean namesMoney(String name) {
        return has(MONEY, name) && !has(NOT_MONEY, name);
    }

    boolean mayBeAmount() {
        return compareTo(UNIT_PRICE) <= 0;
    }

    boolean isPrice() {
        return this == PRICE || this == UNIT_PRICE;
    }

    /** Returns whether the heading says that discounts and surcharges are still to come. */
    boolean isBeforeAdjustments() {
        return this == GROSS || this == SUBTOTAL || isPrice();
    }

    /** Returns whether the numbers are added to the price of the goods, or subtracted from it. */
    boolean isAdjustment() {
        return this == DISCOUNT || this == SURCHARGE || this == FEE;
    }
}
