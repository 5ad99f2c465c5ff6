package dev.regente.sales.file;

import dev.regente.sales.file.RecordedSales.Recorded;
import dev.regente.sales.file.RecordedSales.State;
import dev.regente.sales.file.id.SuccessorId;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.text.HashedTextList;
import dev.regente.sales.table.SaleField;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What the servers have under the ids of a file. If a line was recorded several times, under {@linkplain SuccessorId
 * successors} of its id, its sale is the valid one, or else the latest. A line is given by its {@linkplain #indexOf
 * index}. There may be millions, so all is packed into arrays.
 */
final class RecordedIds {
    private final HashedTextList ids = new HashedTextList();
    private final BitSet valid = new BitSet();
    private final BitSet voided = new BitSet();
    private final BitSet voidedAlone = new BitSet();

    /** For each optional field, the valid sales that lack it. */
    private final Map<SaleField, BitSet> without = new EnumMap<>(SaleField.class);

    /** Null until the servers have a sale with one of the ids. */
    private int[] contentHashes;

    /** Null until the servers have a successor. */
    private short[] generations;

    RecordedIds(SalesFile file) {
        file.moveIdsTo(ids);
        ids.sort();
        List.of(SaleField.PRODUCT, SaleField.PAYMENT, SaleField.CUSTOMER)
                .forEach(field -> without.put(field, new BitSet()));
    }

    /** Notes a recorded sale, and returns the index of its line, or -1 if it belongs to no id of the file. */
    int add(Recorded sale, int contentHash) {
        int index = ids.indexOf(sale.id());
        SuccessorId successor = index < 0 ? SuccessorId.parse(sale.id()).orElse(null) : null;
        index = successor == null ? index : ids.indexOfHash(successor.lineHash());
        if (index < 0) {
            return -1;
        }
        int generation = successor == null ? 0 : successor.generation();
        if (sale.state() == State.VALID || (!valid.get(index) && generation >= generation(index))) {
            valid.set(index, sale.state() == State.VALID);
            voided.set(index, sale.state() != State.VALID);
            voidedAlone.set(index, sale.state() == State.VOIDED_ALONE);
            for (Map.Entry<SaleField, BitSet> field : without.entrySet()) {
                field.getValue().set(index, !sale.fields().contains(field.getKey()));
            }
            contentHashes = contentHashes == null ? new int[ids.size()] : contentHashes;
            contentHashes[index] = contentHash;
            generations = generations == null && generation > 0 ? new short[ids.size()] : generations;
            if (generations != null) {
                generations[index] = (short) generation;
            }
        }
        return index;
    }

    /** Returns the index of a line, or -1 if the servers have no sale under its id. */
    int indexOf(SaleRow row) {
        int index = contentHashes == null ? -1 : ids.indexOf(row.id());
        return index >= 0 && (valid.get(index) || voided.get(index)) ? index : -1;
    }

    State state(int index) {
        return valid.get(index) ? State.VALID : voidedAlone.get(index) ? State.VOIDED_ALONE : State.VOIDED;
    }

    int generation(int index) {
        return generations == null ? 0 : generations[index];
    }

    int contentHash(int index) {
        return contentHashes[index];
    }

    boolean lacks(int index, SaleField field) {
        return without.get(field).get(index);
    }

    /** Returns the number of ids that have a valid sale. */
    int validCount() {
        return valid.cardinality();
    }
}
