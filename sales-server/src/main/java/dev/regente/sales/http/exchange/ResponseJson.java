package dev.regente.sales.http.exchange;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Chain;
import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.domain.SalesState;
import dev.regente.sales.domain.Store;
import dev.regente.sales.domain.User;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Converts values to the JSON of the responses. */
public final class ResponseJson {
    public static final String TYPE = "application/json";

    private ResponseJson() {}

    public static byte[] toBytes(ObjectNode body) {
        try {
            return JsonBody.JSON.writeValueAsBytes(body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Cannot serialize the JSON response", e);
        }
    }

    public static ObjectNode newObject() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static <T> ObjectNode createObjectWithList(String name, List<T> items, Function<T, ObjectNode> each) {
        ObjectNode answer = newObject();
        ArrayNode array = answer.putArray(name);
        items.forEach(item -> array.add(each.apply(item)));
        return answer;
    }

    public static ObjectNode fromUser(User user) {
        ObjectNode answer = newObject()
                .put("cpf", user.cpf().digits())
                .put("name", user.name())
                .put("birthYear", user.birthYear())
                .put("role", user.role().code());
        return user.isClosed() ? answer.put("closed", true) : answer;
    }

    public static ObjectNode fromChain(Chain chain) {
        return newObject().put("id", chain.id()).put("name", chain.name());
    }

    public static ObjectNode fromStore(Store store) {
        return newObject()
                .put("id", store.id())
                .put("name", store.name())
                .put("cnpj", store.cnpj())
                .put("chain", store.chain());
    }

    public static ObjectNode fromSale(Sale sale) {
        ObjectNode answer = newObject()
                .put("id", sale.id())
                .put("seller", sale.seller().digits())
                .put("store", sale.store())
                .put("amount", Cents.format(sale.cents()))
                .put("date", sale.date().toString());
        addVoiding(answer, sale.voided());
        putIfNotEmpty(answer, "product", sale.product());
        putIfNotEmpty(answer, "note", sale.note());
        putIfNotEmpty(answer, "original", sale.details().original());
        putIfNotEmpty(answer, "payment", sale.details().payment());
        putIfNotEmpty(answer, "customer", sale.details().customer());
        return answer;
    }

    private static void putIfNotEmpty(ObjectNode answer, String field, String text) {
        if (!text.isEmpty()) {
            answer.put(field, text);
        }
    }

    /** Adds whether a sale or import is voided, and if so by whom, why and when. */
    public static ObjectNode addVoiding(ObjectNode answer, Optional<Sale.Voiding> voided) {
        answer.put("voided", voided.isPresent());
        voided.ifPresent(v -> answer.putObject("void")
                .put("by", v.by().digits())
                .put("reason", v.reason())
                .put("at", formatTime(v.atMillis())));
        return answer;
    }

    public static String formatTime(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    public static ObjectNode addTotal(ObjectNode answer, SalesView.Total total) {
        return answer.put("count", total.count()).put("total", Cents.format(total.cents()));
    }

    /**
     * Adds the period, the number of sales and their sum. The start or end of the period is null if the request did not
     * limit it.
     */
    public static ObjectNode addTotal(ObjectNode answer, Period period, SalesView.Total total) {
        answer.put("from", formatUnlessOpenEnded(Period.ALWAYS.from(), period.from()))
                .put("to", formatUnlessOpenEnded(Period.ALWAYS.to(), period.to()));
        return addTotal(answer, total).put("empty", total.count() == 0);
    }

    private static String formatUnlessOpenEnded(LocalDate open, LocalDate date) {
        return date.equals(open) ? null : date.toString();
    }

    public static ObjectNode fromRankingRow(SalesView.RankingRow ranked) {
        return addTotal(newObject().put("id", ranked.id()).put("name", ranked.name()), ranked.total());
    }

    public static ObjectNode fromAudit(SalesState.Audit line) {
        return newObject()
                .put("entry", line.index())
                .put("what", line.what())
                .put("subject", line.subject())
                .put("by", line.by())
                .put("reason", line.reason())
                .put("at", line.atMillis() == 0 ? null : formatTime(line.atMillis()));
    }
}
