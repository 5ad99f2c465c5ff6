package dev.regente.election;

import static dev.regente.election.ElectionConfig.checkArgument;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the cluster's nodes that were given to an {@link ElectionBuilder}, each with its address, role and priority,
 * in the order in which they were given. It also parses the text format of {@link ElectionBuilder#peers(String)}.
 */
final class PeerSettings {
    private static final int MAX_NODES = 64;

    private record Member(String address, Roster.Role role, int priority) {}

    private final Map<Integer, Member> members = new LinkedHashMap<>();

    /**
     * Returns the map itself if equal code gives it the same order in every JVM, and otherwise a sorted copy. A hash
     * table of numbers has such an order, and must keep it, because nodes that elect with Ring compare the order.
     */
    static Map<Integer, String> withStableOrder(Map<Integer, String> addresses) {
        Spliterator<Integer> keys = addresses.keySet().spliterator();
        Class<?> owner = keys.getClass().getEnclosingClass();
        boolean isStable = keys.hasCharacteristics(Spliterator.ORDERED)
                || owner == HashMap.class
                || owner == ConcurrentHashMap.class;
        return isStable ? addresses : new TreeMap<>(addresses);
    }

    void parseAndAddPeers(String list) {
        for (String entry : list.split(",", -1)) {
            int equals = entry.indexOf('=');
            String number = equals < 0 ? "" : entry.substring(0, equals).strip();
            if (!number.matches("0|[1-9][0-9]{0,8}")) {
                throw new IllegalArgumentException("'" + entry.strip()
                        + "' is not a peer like 1=127.0.0.1:7101 (several are separated by commas)");
            }
            String place = entry.substring(equals + 1).strip();
            if (place.contains("://")) {
                // A URL is not an address. This call throws an exception that explains the mistake.
                Address.parse(place);
            }
            String[] parts = place.split("/", -1);
            Role memberRole = Role.VOTER;
            int memberPriority = 0;
            for (int i = 1; i < parts.length; i++) {
                if (parts[i].startsWith("priority=")) {
                    memberPriority = parsePriority(parts[i].substring("priority=".length()), entry);
                } else {
                    memberRole = Role.parse(parts[i]);
                }
            }
            add(Integer.parseInt(number), parts[0], memberRole, memberPriority);
        }
    }

    private static int parsePriority(String text, String entry) {
        if (text.equals("never")) {
            return ElectionConfig.NEVER;
        }
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' in '" + entry.strip() + "' is not a priority: use a whole number or 'never'");
        }
    }

    void add(int id, String address, Role role, int priority) {
        checkArgument(
                id != 0,
                "the peers list a node 0, but node ids begin at 1. For the pods of a StatefulSet, add 1 to each ordinal:"
                        + " 1=orders-0.orders:7101,2=orders-1.orders:7101");
        Address.parse(address);
        checkArgument(
                members.put(id, new Member(address, role.toRosterRole(), priority)) == null,
                "node " + id + " is listed twice");
        checkArgument(
                members.size() <= MAX_NODES,
                "the list of peers has more than " + MAX_NODES + " nodes, which is the limit");
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    int firstNodeNumber() {
        return members.isEmpty() ? 1 : members.keySet().iterator().next();
    }

    /**
     * Returns the member list for node {@code self}. The arguments {@code role} and {@code priority}, unless null,
     * replace the values that are listed for that node.
     */
    Roster createRoster(int self, Roster.@Nullable Role role, @Nullable Integer priority) {
        checkArgument(
                !isEmpty(), "no peers are given: peers(\"1=10.0.0.1:7101,2=...\") lists all nodes, this one included");
        checkArgument(
                members.containsKey(self),
                "node " + self + " is not among the peers " + members.keySet() + ": list this node too");
        List<Roster.Member> all = new ArrayList<>();
        members.forEach((id, member) -> all.add(ElectionConfig.createMember(
                NodeId.of(id),
                id == self && role != null ? role : member.role(),
                id == self && priority != null ? priority : member.priority())));
        return new Roster(all);
    }

    Map<NodeId, String> collectAddresses() {
        Map<NodeId, String> addresses = new LinkedHashMap<>();
        members.forEach((id, member) -> addresses.put(NodeId.of(id), member.address()));
        return addresses;
    }
}
