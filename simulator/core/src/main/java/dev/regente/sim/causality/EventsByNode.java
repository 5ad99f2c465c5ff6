package dev.regente.sim.causality;

import dev.regente.election.kernel.Event;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records the events of a run grouped by node, and describes them without times, so that {@link RunDiff} can compare
 * two runs.
 */
public final class EventsByNode implements Checker {
    /** The name that is used in place of a node's name for events that concern several nodes, such as a partition. */
    static final String WORLD = "the network";

    /**
     * A recorded event.
     *
     * @param number the index of the event in the run
     * @param place the name of the node on which the event happened, or {@link #WORLD}
     * @param what the event and its effects, without times and without sent messages
     * @param sent two strings for each message sent: the receiver, and a text with the message type and what the
     *     network did with the message
     * @param peer the other node that took part; null for none
     * @param line the event formatted as a line of a trace
     * @param cause the number of the event that caused this event; -1 for none
     */
    record Entry(
            int number,
            long atNanos,
            String place,
            String what,
            List<String[]> sent,
            String peer,
            String line,
            int cause) {}

    private final List<Entry> all = new ArrayList<>();
    private final Map<String, List<Entry>> byPlace = new TreeMap<>();

    /** Records the event that was just handled. */
    @Override
    public void after(Occurrence o, World world) {
        String place = o.node() == null ? WORLD : o.node().toString();
        List<Entry> there = byPlace.computeIfAbsent(place, name -> new ArrayList<>());
        Entry entry = new Entry(
                all.size(),
                o.atNanos(),
                place,
                describe(o),
                describeSentMessages(o),
                findPeer(o),
                Trace.line(o).strip(),
                (int) o.cause());
        all.add(entry);
        there.add(entry);
    }

    private static String describe(Occurrence o) {
        StringBuilder text = new StringBuilder(o.kind().name().toLowerCase(Locale.ROOT));
        text.append(' ').append(o.detail());
        if (o.message() != null) {
            text.append(o.messageType()).append(" from ").append(o.from());
        } else if (o.event() != null && o.kind() == Occurrence.Kind.TIMER) {
            text.append(o.event());
        } else if (findPeer(o) != null) {
            text.append(findPeer(o));
        }
        o.written().forEach(write -> text.append(" write ").append(write.store()));
        o.notices().forEach(notice -> text.append(" *").append(notice.getClass().getSimpleName()));
        o.explanations().forEach(why -> text.append(" \"").append(why.key()));
        return text.toString();
    }

    private static List<String[]> describeSentMessages(Occurrence o) {
        List<String[]> sent = new ArrayList<>();
        o.sent().forEach(each -> sent.add(new String[] {each.to().toString(), each.type() + " " + each.fate()}));
        return sent;
    }

    private static String findPeer(Occurrence o) {
        if (o.from() != null) {
            return o.from().toString();
        } else if (o.event() instanceof Event.LinkUp<?> link) {
            return link.peer().toString();
        } else if (o.event() instanceof Event.LinkDown<?> link) {
            return link.peer().toString();
        }
        return null;
    }

    List<Entry> allEntries() {
        return all;
    }

    /** Returns the names of all nodes with events, and {@link #WORLD} if there are network events. */
    Set<String> nodeNames() {
        return byPlace.keySet();
    }

    List<Entry> entriesOf(String place) {
        return byPlace.getOrDefault(place, List.of());
    }
}
