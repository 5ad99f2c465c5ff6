package dev.regente.labs.check;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.labs.text.PlainText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the sales (the log entries) that the nodes of a replicated log have recorded, and checks that all nodes record
 * them in the same order. A node records a sale by reporting it as committed. This class is immutable, because the
 * model checker stores a ledger in each explored state.
 *
 * @param order the sales that any node has recorded, in the order in which all nodes must record them
 * @param counts the number of those sales that each running node has recorded since it last started
 */
public record RecordedSalesLedger(List<String> order, Map<NodeId, Integer> counts) {
    public static final RecordedSalesLedger EMPTY = new RecordedSalesLedger(List.of(), Map.of());
    /** The property name under which violations of these checks are reported. */
    public static final String PROPERTY = "sales";
    /**
     * The maximum number of sales in a test. The number in a sale id has exactly two digits, as in {@code sale-07}, so
     * that a search for one id never finds part of another.
     */
    public static final int MAX_SALES = 99;

    /**
     * Returns the id of the sale with the given number; numbers start at 1. The string is interned, so that a student's
     * comparison with {@code ==} behaves the same in every test.
     */
    public static String formatSaleId(int number) {
        return String.format(Locale.ROOT, "sale-%02d", number).intern();
    }

    int recordedCount(NodeId node) {
        return counts.getOrDefault(node, 0);
    }

    /**
     * Checks whether the node may record {@code sale} as its next sale. Returns a description of the violation, or null
     * if it may.
     *
     * @param sold the ids of the sales that clients may have sent
     */
    public String findViolation(NodeId node, String sale, List<String> sold) {
        int position = recordedCount(node);
        if (!sold.contains(sale)) {
            return "records \"" + PlainText.truncate(String.valueOf(sale)) + "\", which no client has sent";
        } else if (order.subList(0, position).contains(sale)) {
            return "records " + sale + " twice";
        } else if (position < order.size() && !order.get(position).equals(sale)) {
            return "records " + sale + " in position " + (position + 1) + ", where " + order.get(position)
                    + " was recorded before";
        }
        return null;
    }

    /** Returns the ledger after a node has recorded a sale that passed {@link #findViolation}. */
    public RecordedSalesLedger withRecordedSale(NodeId node, String sale) {
        List<String> longer = new ArrayList<>(order);
        if (recordedCount(node) == order.size()) {
            longer.add(sale);
        }
        Map<NodeId, Integer> more = new TreeMap<>(counts);
        more.put(node, recordedCount(node) + 1);
        return new RecordedSalesLedger(longer, more);
    }

    /**
     * Returns the ledger after a node has crashed. After its restart, the node must record all sales again from the
     * first one.
     */
    public RecordedSalesLedger withCrashedNode(NodeId node) {
        Map<NodeId, Integer> fewer = new TreeMap<>(counts);
        fewer.remove(node);
        return new RecordedSalesLedger(order, fewer);
    }

    /**
     * Checks that a recorded sale is stored on a majority of the disks. Returns a description of the violation, or null
     * if it is.
     *
     * @param disks the number of nodes that have the sale on disk
     * @param nodes the number of nodes in the cluster
     */
    public static String findDurabilityViolation(String sale, long disks, int nodes) {
        return 2 * disks > nodes
                ? null
                : sale + " is recorded, but its id is on only " + disks + " of " + nodes + " disks; a majority must"
                        + " store a sale before it is recorded";
    }

    /**
     * Returns whether the id of a sale occurs anywhere in {@code stores}, the data that a node has persisted. All
     * values are searched, because the student chooses the storage format.
     */
    public static boolean isOnDisk(String sale, Map<String, List<Value>> stores) {
        return stores.values().stream().flatMap(List::stream).anyMatch(each -> containsSaleId(each, sale));
    }

    private static boolean containsSaleId(Value value, String sale) {
        if (value instanceof Value.Text text) {
            return text.value().contains(sale);
        } else if (value instanceof Value.Bytes bytes) {
            return new String(bytes.toArray(), StandardCharsets.ISO_8859_1).contains(sale);
        } else if (value instanceof Value.Seq seq) {
            return seq.items().stream().anyMatch(item -> containsSaleId(item, sale));
        }
        return value instanceof Value.Rec rec
                && (rec.has(sale) || rec.fields().values().stream().anyMatch(field -> containsSaleId(field, sale)));
    }
}
