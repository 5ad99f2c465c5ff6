package dev.regente.sales.domain;

import dev.regente.election.kernel.Value;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes a batch of sales compactly for the log. Each seller and store is written only once, and each sale is written
 * as a sequence of values without field names.
 */
final class BatchCodec {
    static final String NAME = "record-batch";

    private BatchCodec() {}

    static Value.Rec toRecord(Command.RecordBatch batch) {
        Map<String, Integer> sellers = new LinkedHashMap<>();
        Map<String, Integer> stores = new LinkedHashMap<>();
        List<Value> sales = new ArrayList<>();
        for (Sale sale : batch.sales()) {
            List<Value> fields = new ArrayList<>(8);
            fields.add(Value.of(sale.id()));
            fields.add(Value.of(assignIndex(sellers, sale.seller().digits())));
            fields.add(Value.of(assignIndex(stores, sale.store())));
            fields.add(Value.of(sale.amount().value()));
            fields.add(Value.of(sale.date().toEpochDay()));
            fields.add(Value.of(sale.dateGiven() ? 1 : 0));
            if (sale.hasDetails() || !sale.product().isEmpty() || !sale.note().isEmpty()) {
                fields.add(Value.of(sale.product()));
                fields.add(Value.of(sale.note()));
            }
            if (sale.hasDetails()) {
                fields.add(CommandCodec.encodeDetails(sale.details()));
            }
            sales.add(new Value.Seq(fields));
        }
        Value.Rec rec = Value.rec(NAME)
                .with("id", batch.id())
                .with("content", batch.contentHash())
                .with("sellers", Value.seq(sellers.keySet(), Value::of))
                .with("stores", Value.seq(stores.keySet(), Value::of))
                .with("sales", new Value.Seq(sales))
                .with("today", batch.today().toString())
                .with("by", batch.by().digits())
                .with("at", batch.atMillis());
        return batch.source()
                .map(source -> rec.with("import", source.id()).with("file", source.file()))
                .orElse(rec);
    }

    /**
     * Returns the number that stands for {@code text} in the encoded batch, assigning the next free number if the text
     * is new.
     */
    private static int assignIndex(Map<String, Integer> indexes, String text) {
        indexes.putIfAbsent(text, indexes.size());
        return indexes.get(text);
    }

    static Command.RecordBatch fromRecord(Value.Rec rec) {
        List<Cpf> sellers = rec.seq("sellers").stream()
                .map(seller -> new Cpf(toText(seller)))
                .toList();
        List<String> stores = rec.seq("stores").stream().map(BatchCodec::toText).toList();
        List<Sale> sales = new ArrayList<>();
        for (Value value : rec.seq("sales")) {
            List<Value> fields = ((Value.Seq) value).items();
            if (fields.size() != 6 && fields.size() != 8 && fields.size() != 9) {
                throw new IllegalArgumentException("expected 6, 8 or 9 fields in a sale, but found " + fields.size());
            }
            sales.add(new Sale(
                    toText(fields.get(0)),
                    getByIndex(sellers, fields.get(1)),
                    getByIndex(stores, fields.get(2)),
                    new Cents(toNumber(fields.get(3))),
                    LocalDate.ofEpochDay(toNumber(fields.get(4))),
                    toNumber(fields.get(5)) != 0,
                    fields.size() > 6 ? toText(fields.get(6)) : "",
                    fields.size() > 6 ? toText(fields.get(7)) : "",
                    Optional.empty(),
                    fields.size() > 8 ? CommandCodec.decodeDetails(fields.get(8)) : Sale.Details.NOTHING));
        }
        return new Command.RecordBatch(
                rec.text("id"),
                (Value.Bytes) rec.get("content"),
                sales,
                LocalDate.parse(rec.text("today")),
                new Cpf(rec.text("by")),
                rec.num("at"),
                rec.has("import")
                        ? Optional.of(new Command.ImportSource(rec.text("import"), rec.text("file")))
                        : Optional.empty());
    }

    private static <T> T getByIndex(List<T> list, Value index) {
        long number = toNumber(index);
        if (number < 0 || number >= list.size()) {
            throw new IllegalArgumentException("malformed batch: a sale refers to seller or store number " + number
                    + ", which is not in the batch");
        }
        return list.get((int) number);
    }

    private static String toText(Value value) {
        return ((Value.Text) value).value();
    }

    private static long toNumber(Value value) {
        return ((Value.Num) value).value();
    }
}
