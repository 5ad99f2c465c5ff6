package dev.regente.sales.table;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles that a column of a table of sales can have, and the headings that identify each role. A constant lists its
 * primary headings, then its alternative headings, and optionally a regular expression for further headings. All
 * headings are written in lower case and without accents.
 *
 * <p>For store, seller, product and payment, the order of a heading's words does not matter, nor do {@code da(s)},
 * {@code de}, {@code do(s)}, {@code of}, {@code the}, {@code nome} and {@code name}. So {@code nome_produto} and
 * {@code metodo_pagamento} are read, unless another column has a usual heading. Such a product is cut to 100
 * characters. Such a store or seller counts only where the import would otherwise ask for one, so {@code --store} and
 * {@code --seller} win over it.
 */
public enum SaleField {
    ID("id", "id da venda, sale id"),
    STORE("store, loja", """
            id da loja, loja id, store id, codigo da loja, cod loja, codigo loja, nome da loja, nome loja,
            store name, filial, unidade, estabelecimento, ponto de venda, shop, branch, outlet, tienda,
            sucursal, filiale, location, geschaft, laden"""),
    AMOUNT("amount, valor", """
            valor total, valor da venda, valor venda, total, total da venda, valor pago, valor liquido,
            valor final, valor bruto, total bruto, total liquido, valor do pedido, total do pedido,
            valor total da venda, preco, price, preis, gross sales, net sales, gross amount, net amount, value,
            sale amount, total amount, order total, importe, monto, montante, total c iva, total com iva,
            betrag, gesamtbetrag, umsatz""", """
            (valor|importe|monto|montante|total|amount|value)( (total|bruto|neto|liquido|gross|net|pago|paid|cobrado))?
            ( (d[aeo]l?|de la|of( the)?))?( (venda|venta|sale|compra|purchase|pedido|order|transacao|transaccion|transaction
            |operacao|operacion|pagamento|payment|cobranca|charge|cupom|ticket))?
            |(sale|order|transaction|payment|purchase|charge)( total)? (amount|value|total)"""),
    DATE("date, data", """
            data da venda, data venda, dia, day, data e hora, data hora, data do pedido, data pedido,
            data da compra, data de emissao, data emissao, emissao, sale date, order date, datetime, date time,
            timestamp, created at, fecha, datum, verkaufsdatum""", """
            (created|paid|sold|ordered|processed|completed)( at| on)?|date created|date and time|criad[oa] em
            |(creation|created|transaction|payment|purchase|booking) date( time)?|(sale|order) date ?time
            |buchungs(tag|datum)|fecha( y)? hora
            |(data|fecha)( (e |y )?hora)? (d[aeo]l? |de la )?(transacao|transaccion|criacao|creacion|autorizacao|operacao
            |operacion|pagamento|pago|venta|compra|pedido|emision)|hora da venda"""),
    SELLER("seller, vendedor", """
            vendedora, vendedor a, cpf do vendedor, cpf vendedor, vendedor cpf, cpf da vendedora, seller cpf,
            nome do vendedor, seller name, salesperson, sales person, sold by, staff name, consultor,
            consultora, atendente, verkaufer, verkauferin"""),
    PRODUCT("product, produto", """
            produtos, nome do produto, descricao do produto, descricao, item, itens, mercadoria, artigo,
            product name, description, producto, produkt, artikel"""),
    NOTE("note, nota, observacao", """
            observacoes, obs, notes, comentario, comentarios, comment, comments, remark, remarks, bemerkung,
            notiz"""),
    VOIDED("voided", """
            devolvida, devolvido, devolucao, reembolso, estornada, estornado, estorno, cancelada, cancelado,
            anulada, canceled, cancelled, refunded, data de cancelamento, data do cancelamento, cancelled at,
            canceled at, voided at, storniert""", "chargeback|contestad[ao]|disputed|returned"),
    PAYMENT("payment, forma de pagamento", """
            pagamento, forma pagamento, tipo pagamento, meio pagamento, payment method title, forma de pgto,
            forma pgto, meio de pagamento, metodo de pagamento, modo de pagamento, tipo de pagamento,
            payment method, payment type, zahlungsart"""),
    CUSTOMER("customer, cliente", "nome do cliente, nome cliente, comprador, customer name, buyer, client, kunde"),
    /** For a return: the id of the original sale. */
    ORIGINAL("original", "venda original, id original, original sale"),
    /** The status of an order; only values such as cancelled, refunded or declined matter. */
    STATUS("", """
            status, situacao, status do pedido, situacao do pedido, estado do pedido, status da venda,
            situacao da venda, status da transacao, status do pagamento, estado do pagamento, order status,
            payment status, financial status, transaction status""", ".*\\b(status|situacao)\\b.*|estado|statut|stato"),
    /** Whether the sale was paid: yes or no. */
    PAID("", "", "(is |foi )?(paid|captured|approved|pag[oa]|quitad[oa]|capturad[oa]|aprovad[oa])|bezahlt"),
    /**
     * The kind of entry, such as sale or return. It is needed in tables that write the amounts of both sales and
     * returns without a sign.
     */
    KIND("", """
            tipo, tipo de operacao, tipo operacao, tipo de movimento, tipo da venda, tipo de venda, operacao,
            natureza, natureza da operacao, type, transaction type, event type, vorgang""", """
            (tipo|especie|natureza) (d[aeo] )?(lancamento|movimentacao|transacao|registro|documento|evento|entrada)
            |tipo de (movimiento|operacion|transaccion|comprobante)|(venda|venta|sale)( ou| or| o)? (devolucao|devolucion|return|refund)
            |lancamento|movimento|movimentacao|evento|event|kind( of entry)?|entry( type| kind)?
            |(sale|operation|order|record) type|reporting category"""),
    /** Whether the money came in (credit) or went out (debit). */
    SIDE("", "", """
            (?=.*\\b(d|dr|db|deb|debito|debit|debe|cargo|soll|saida|salida|out)\\b)
            (?=.*\\b(c|cr|cred|credito|credit|haber|abono|haben|entrada|in)\\b)
            (\\b(dr?|db|deb|debito|debit|debe|cargo|soll|saida|salida|out|cr?|cred|credito|credit|haber|abono|haben|entrada|in
            |tipo|type|ind|indicador|indicator|flag|ou|or|o|e|y|de|lancamento|movimento)\\b ?)+
            |dc|cd|e s|sinal|sign|signo|direction"""),
    /** The part of the amount that was paid back. */
    REFUNDED("", "", """
            (?!(venda|venta|sale) )(?!.*\\b(converted|data|date|fecha|at|em|id|n|numero|number|reason|motivo|by|por|ate|until|fees?|taxas?|tax|status|situacao
            |quantidade|quantity|qtde?|prazo|policy|politica)\\b)(?=.*\\b(amount|valor|value)\\b|(?!.*\\b(items?|itens)\\b))
            .*\\b(refund|reembols|rembours|rimbors|devolv|devoluc|devuelt|estorn|chargeback|valor cancelad|amount cancel|returns).*"""),
    CURRENCY("currency, moeda", "currency code, codigo da moeda, wahrung"),
    /** The order number. Several lines may belong to the same order. */
    ORDER("", """
            pedido, numero do pedido, n do pedido, no do pedido, id do pedido, codigo do pedido, order,
            order number, order no, order id, bestellnummer""");

    /**
     * The fields from which an id is generated for a sale that has none. This list must never change, because the
     * servers have already stored sales under generated ids.
     */
    public static final List<SaleField> ID_FIELDS = List.of(ID, STORE, AMOUNT, DATE, SELLER, PRODUCT, NOTE);

    /** The highest rank that {@link #matchesHeading(String, int)} accepts. */
    static final int LAST_RANK = 3;

    private static final Pattern OTHER_AMOUNTS = Pattern.compile(
            "final (amount|total)|grand total|(total |gross )?(faturamento|revenue|facturacion)( total| bruto)?|(valor|total) faturado|receita (total|bruta)");

    private final Set<String> names;
    /** Further headings for this field, which are used only if no column has one of the primary {@link #names}. */
    private final Set<String> alternativeNames;
    /**
     * A pattern for headings, which is used only if no column has a primary or alternative name. A column that is found
     * by this pattern does not affect generated sale ids, because release 0.2 ignored such columns and the ids must
     * stay the same.
     */
    private final Pattern headingPattern;

    private final Set<String> joinedNames;
    private final Set<Set<String>> keyWords;

    SaleField(String names, String alternativeNames) {
        this(names, alternativeNames, "");
    }

    SaleField(String names, String alternativeNames, String headingPattern) {
        this.names = Set.of(names.split(", "));
        this.alternativeNames = Set.of(alternativeNames.split(",\\s*"));
        joinedNames = Set.copyOf(List.of(alternativeNames.replace(" ", "").split(",\\s*")));
        keyWords = Stream.concat(this.names.stream(), this.alternativeNames.stream())
                .map(HeadingPatterns::findKeyWords)
                .collect(Collectors.toUnmodifiableSet());
        this.headingPattern = Pattern.compile(headingPattern.replace("\n", ""));
    }

    /**
     * Returns whether the normalized heading {@code name} identifies this field at the given rank. The rank selects the
     * names that are compared: 0 for primary names, 1 for alternative names, 2 for the heading pattern and 3 for
     * fallback names. A column that matches at a lower rank is preferred.
     */
    boolean matchesHeading(String name, int rank) {
        return !name.isEmpty()
                && switch (rank) {
                    case 0 -> names.contains(name);
                    case 1 -> alternativeNames.contains(name);
                    case 2 -> headingPattern.matcher(name).matches();
                    default -> isFallbackName(name);
                };
    }

    /**
     * Returns whether a heading is a fallback name: an amount or date heading written as one word, such as {@code
     * DataHora}, or a word for revenue or for the final amount.
     */
    private boolean isFallbackName(String name) {
        return (this == AMOUNT && OTHER_AMOUNTS.matcher(name).matches())
                || ((this == AMOUNT || this == DATE) && joinedNames.contains(name));
    }

    /**
     * Returns whether a heading has the words of a primary or alternative name in any order, apart from connecting words
     * and "name". So {@code produto nome} is like {@code nome do produto}.
     */
    boolean matchesWords(String name) {
        return keyWords.contains(HeadingPatterns.findKeyWords(name));
    }

    /** Returns whether a heading identifies this field at any rank. */
    public boolean matchesHeading(String name) {
        return matchesHeading(name, 0)
                || matchesHeading(name, 1)
                || matchesHeading(name, 2)
                || matchesHeading(name, LAST_RANK);
    }
}
