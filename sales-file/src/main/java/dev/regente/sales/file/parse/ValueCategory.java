package dev.regente.sales.file.parse;

import dev.regente.sales.table.TextNormalizer;
import java.util.regex.Pattern;

/**
 * The known meanings of a value in the status column or the entry type column of a sales file. An entry type is a word
 * such as "sale", "refund" or "fee".
 *
 * <p>The categories only decide which questions the import asks the user; they never change the imported total. For a
 * value in no known category, the import either asks what the value means or shows the sum of the lines with that
 * value.
 */
public enum ValueCategory {
    /**
     * A value that says that nothing special happened: an empty cell, a zero, or a text such as "no" or "not refunded".
     */
    NOTHING("|no?|nao|false|falso|[-0.,]+|r\\$ ?[0.,]+|n/?a|none|null|nenhum[a]?|ningun[ao]"
            + "|(nao|sem|not|no|sin)[ _](cancel|estorn|devol|reembols|refund|return|disput|contesta|chargeback)\\w*"),
    /** A return, an exchange or a cancellation, as recognized by {@link EntryClassifier}. */
    REVERSAL(""),
    /**
     * A fee, a payout or another entry that is neither a sale nor a return, as recognized by {@link EntryClassifier}.
     */
    OTHER_ENTRY(""),
    /** An order that is not paid yet, as recognized by {@link EntryClassifier}. */
    PENDING(""),
    SALE(
            "(vend|vent)as?\\b.*|(sale|charge)s?\\b.*|(order|pedido|recebimento|settlement|receita|cobranca|capture|verkauf)s?"
                    + "|(payment|pagamento|pago|pix) (received|recebido|recibido|aprovado)|(order|website|mobile|express checkout) payment"),
    /** A payment with the name of its sender, as a bank statement describes it. */
    RECEIVED("((pix|ted|transferencia) recebid[ao]|recebimento (de )?pix|(payment|transfer) received)\\b.+"),
    /**
     * A word such as "payment". It usually means a sale, but may mean an expense if the column also contains "sale".
     */
    SALE_OR_EXPENSE("payment|pagamento|pago|purchase|compra|entrada"),
    /** A normal order status, such as "approved" or "shipped". The order is paid or will be paid. */
    PROGRESS(
            "(wc.|(pedido|pagamento|venda|payment|order) )?((conclu|aprov|autoriz|captur|confirm|finaliz|fatur|factur|envi|despach"
                    + "|liquid|quit|receb|realiz|efetu|efetiv|fech|cerr|emit|atend|process|complet|entreg|aprob|pag|retir|post)[ai]d[ao]s?"
                    + "|pag[ao]|entregue|complet[ao]|ok|sucesso|normal|ativ[ao]|valid[ao]|abert[ao]|nov[ao]|disponivel|a caminho|a enviar"
                    + "|(?=.*(pend|aguard|awaiting)).*(" + EntryClassifier.SHIPPING + ").*"
                    + "|em (separacao|transporte|transito|andamento|aberto|processamento)|processando|paid|completed?|approved|authori[sz]ed|captured"
                    + "|confirmed|succeeded|success(ful)?|settled|shipped|delivered|(un)?fulfilled|processing|processed|closed|open|new|active|done"
                    + "|bezahlt|abgeschlossen)"),
    /** A payment method. */
    PAYMENT(
            "((cartao|card|tarjeta)( de)? )?(pix|dinheiro|cash|efectivo|boleto|voucher|vale( \\w+)?|cheque|cartao|card|(credit|debit)(o|.card)?"
                    + "|crediario|a vista|a prazo|parcelado)( (a vista|parcelado|\\d+x))?"),
    /** A movement of money such as a transfer or deposit. It is not a sale, unless the column lists payment methods. */
    MOVEMENT(
            ".*\\b(transfer\\w*|deposit\\w*|cashback|funds|top.?up|rendimentos?|juros|interest|emprestimo|loan|bonus|reserve|hold"
                    + "|conversion|sent|pix enviado|aporte|resgate|saida|salida)\\b.*"),
    UNKNOWN("");

    /** Values that identify their column as an entry type column, whatever its heading is. */
    private static final Pattern KIND = Pattern.compile(
            "(venda|venta|sale|order|payment|charge|devolucao|devolucion|refund|return"
                    + "|estorno|reembolso|chargeback|payout|cancelad[ao]|cancell?ed|refunded|settlement|recebimento)s?"
                    + "|(payment|pagamento|pix) (received|recebido)|venda (aprovada|realizada)|(order|website|express checkout) payment");

    private static final Pattern CLOSING = Pattern.compile(
            "\\b(fechamento|fecho|encerramento|apurado|resumo|total (d[aeo]|del|of|geral)|(daily|day|shift) total|soma|cierre|corte de caja|closing|close|closeout"
                    + "|summary|end of (the )?(day|shift)|eod|cash.?up|takings|(reducao|leitura) [xz]|z.report|\\w*abschluss)\\b");

    private final Pattern pattern;

    ValueCategory(String pattern) {
        this.pattern = Pattern.compile(pattern);
    }

    public static ValueCategory of(String text) {
        String plain = TextNormalizer.normalize(text);
        if (NOTHING.pattern.matcher(plain).matches()) {
            return NOTHING;
        }
        if (EntryClassifier.isReversal(text)) {
            return REVERSAL;
        }
        if (EntryClassifier.isNonSaleEntry(text)) {
            return OTHER_ENTRY;
        }
        if (EntryClassifier.isPending(text)) {
            return PENDING;
        }
        for (ValueCategory category : values()) {
            if (category.pattern.matcher(plain).matches()) {
                return category;
            }
        }
        return UNKNOWN;
    }

    /** Returns whether a text is a typical entry type, such as "sale" or "refund". */
    public static boolean isEntryType(String text) {
        return KIND.matcher(TextNormalizer.normalize(text)).matches();
    }

    /** Returns whether a text refers to the closing of a till, such as "end of day" or "Z report". */
    public static boolean mentionsClosing(String text) {
        return CLOSING.matcher(TextNormalizer.normalize(text)).find();
    }
}
