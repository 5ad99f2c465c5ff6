package dev.regente.sales.file;

import dev.regente.sales.table.TextNormalizer;
import java.util.regex.Pattern;

/**
 * What a value in a column of kinds or statuses is known to say. No sum depends on these lists: a value that they lack is one more
 * question, or is shown with its sum.
 */
enum ValueCategory {
    /** Says that nothing happened, such as "no" or "not refunded". */
    NOTHING("|no?|nao|false|falso|[-0.,]+|r\\$ ?[0.,]+|n/?a|none|null|nenhum[a]?|ningun[ao]"
            + "|(nao|sem|not|no|sin)[ _](cancel|estorn|devol|reembols|refund|return|disput|contesta|chargeback)\\w*"),
    /** A return, an exchange or a cancellation, by the words of {@link EntryKinds}. */
    BACK(""),
    /** A fee, a payout or another entry that is neither a sale nor a return, by the same words. */
    OTHER_ENTRY(""),
    /** An order that may never be paid, by the same words. */
    PENDING(""),
    SALE(
            "(vend|vent)as?\\b.*|(sale|charge)s?\\b.*|(order|pedido|recebimento|settlement|receita|cobranca|capture|verkauf)s?"
                    + "|(payment|pagamento|pago|pix) (received|recebido|recibido|aprovado)|(order|website|mobile|express checkout) payment"),
    /** A payment with the name of its sender, as a bank statement describes it. */
    RECEIVED("((pix|ted|transferencia) recebid[ao]|recebimento (de )?pix|(payment|transfer) received)\\b.+"),
    /** A sale in a report on customers, but an expense in a list that also has "sale". */
    SALE_OR_EXPENSE("payment|pagamento|pago|purchase|compra|entrada"),
    /** A step in the life of an order that is, or will be, paid. */
    PROGRESS(
            "(wc.|(pedido|pagamento|venda|payment|order) )?((conclu|aprov|autoriz|captur|confirm|finaliz|fatur|factur|envi|despach"
                    + "|liquid|quit|receb|realiz|efetu|efetiv|fech|cerr|emit|atend|process|complet|entreg|aprob|pag|retir|post)[ai]d[ao]s?"
                    + "|pag[ao]|entregue|complet[ao]|ok|sucesso|normal|ativ[ao]|valid[ao]|abert[ao]|nov[ao]|disponivel|a caminho|a enviar"
                    + "|(?=.*(pend|aguard|awaiting)).*(" + EntryKinds.SHIPPING + ").*"
                    + "|em (separacao|transporte|transito|andamento|aberto|processamento)|processando|paid|completed?|approved|authori[sz]ed|captured"
                    + "|confirmed|succeeded|success(ful)?|settled|shipped|delivered|(un)?fulfilled|processing|processed|closed|open|new|active|done"
                    + "|bezahlt|abgeschlossen)"),
    /** A way to pay, and nothing else. */
    PAYMENT(
            "((cartao|card|tarjeta)( de)? )?(pix|dinheiro|cash|efectivo|boleto|voucher|vale( \\w+)?|cheque|cartao|card|(credit|debit)(o|.card)?"
                    + "|crediario|a vista|a prazo|parcelado)( (a vista|parcelado|\\d+x))?"),
    /** Money that moves without a sale, unless it is a way to pay. */
    MOVEMENT(
            ".*\\b(transfer\\w*|deposit\\w*|cashback|funds|top.?up|rendimentos?|juros|interest|emprestimo|loan|bonus|reserve|hold"
                    + "|conversion|sent|pix enviado|aporte|resgate|saida|salida)\\b.*"),
    UNKNOWN("");

    /** Values that make any column one of kinds, whatever its heading is. */
    private static final Pattern KIND = Pattern.compile(
            "(venda|venta|sale|order|payment|charge|devolucao|devolucion|refund|return"
                    + "|estorno|reembolso|chargeback|payout|cancelad[ao]|cancell?ed|refunded|settlement|recebimento)s?"
                    + "|(payment|pagamento|pix) (received|recebido)|venda (aprovada|realizada)|(order|website|express checkout) payment");

    private final Pattern words;

    ValueCategory(String words) {
        this.words = Pattern.compile(words);
    }

    static ValueCategory of(String text) {
        String plain = TextNormalizer.normalize(text);
        if (NOTHING.words.matcher(plain).matches()) {
            return NOTHING;
        }
        if (EntryKinds.isTakenBack(text)) {
            return BACK;
        }
        if (EntryKinds.isOtherEntry(text)) {
            return OTHER_ENTRY;
        }
        if (EntryKinds.isPending(text)) {
            return PENDING;
        }
        for (ValueCategory sense : values()) {
            if (sense.words.matcher(plain).matches()) {
                return sense;
            }
        }
        return UNKNOWN;
    }

    static boolean isKindOfEntry(String text) {
        return KIND.matcher(TextNormalizer.normalize(text)).matches();
    }
}
