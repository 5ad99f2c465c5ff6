package dev.regente.sim.causality;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Notice;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes simulation events in English, for the explanation of a violation. Fields of messages and of
 * {@linkplain Notice notices} are omitted if they are empty, false or zero.
 */
final class EventDescriptions {
    private static final Pattern EMPTY_FIELD = Pattern.compile("\\b(?!token=)\\w+=(null|false|0|\\[\\])(, |(?=\\]))");
    private static final Pattern TRAILING_COMMA = Pattern.compile(", \\]");
    private static final Pattern NANOS = Pattern.compile("\\b(\\w+)Nanos=(-?[0-9]+)");

    private EventDescriptions() {}

    /**
     * The description of a message that is sent to one or more nodes.
     *
     * @param content the message's type and fields
     * @param fate what the network does with the message, such as ", which is lost"; empty for a normal delivery
     */
    private record SentMessage(String content, String fate) {}

    static boolean willArrive(Occurrence.Fate fate) {
        return fate != Occurrence.Fate.LOST && fate != Occurrence.Fate.CUT;
    }

    static String describe(Occurrence o) {
        Event<?> event = o.event();
        String who = o.node() == null ? "" : o.node() + " ";
        return switch (o.kind()) {
            case STARTED -> who + "starts";
            case RECEIVED -> who + "receives " + describeContent(o.messageType(), o.message()) + " from " + o.from();
            case DROPPED ->
                describeContent(o.messageType(), o.message()) + " from " + o.from() + " to " + o.node() + " is lost: "
                        + o.detail();
            case TIMER -> who + "is woken by timer " + ((Event.TimerFired<?>) event).timer();
            case DURABLE -> who + "is told that its write is on disk";
            case PERSIST_FAILED -> who + "is told that its write failed";
            case LINK_UP -> who + "connects to " + ((Event.LinkUp<?>) event).peer();
            case LINK_DOWN -> who + "loses its connection to " + ((Event.LinkDown<?>) event).peer();
            case ASKED ->
                who + "receives the request "
                        + abbreviate(((Event.Asked<?>) event).ask().toString());
            // The detail texts of PAUSED and RESUMED are hashed into the run's fingerprint and must not change, so they
            // are reworded here for display.
            case PAUSED -> who + o.detail().replace("stands still", "is paused");
            case RESUMED -> who + "resumes";
            case CRASHED, DISK, NODE -> who + o.detail();
            case NETWORK -> "the network: " + o.detail();
        };
    }

    /**
     * Describes the effects of an event. Each effect is preceded by a semicolon, so that the result can be appended to
     * the event's description.
     */
    static String describeEffects(Occurrence o, Predicate<String> routineType, Predicate<Notice> routineNotice) {
        StringBuilder text = new StringBuilder();
        Map<SentMessage, String> sent = new LinkedHashMap<>(); // the receivers of each message
        for (Occurrence.Sent each : o.sent()) {
            boolean routine = routineType.test(each.type());
            if (!routine
                    || willArrive(
                            each.fate())) { // A routine message is shown only by its type, and only if it arrives.
                sent.merge(
                        new SentMessage(
                                routine ? each.type() : describeContent(each.type(), each.message()),
                                describeFate(each.fate())),
                        each.to().toString(),
                        (some, more) -> some + ", " + more);
            }
        }
        sent.forEach((what, whom) -> text.append("; sends ")
                .append(what.content())
                .append(" to ")
                .append(whom)
                .append(what.fate()));
        o.written().stream()
                .map(Occurrence.Written::store)
                .distinct()
                .forEach(store -> text.append("; writes to the store ").append(store));
        List<String> notices = o.notices().stream()
                .filter(routineNotice.negate())
                .map(notice -> abbreviate(notice.toString()))
                .toList();
        text.append(notices.isEmpty() ? "" : "; publishes " + String.join(", ", notices));
        o.explanations().forEach(why -> text.append("; says \"").append(why).append('"'));
        if (o.failure() != null) {
            text.append("; stops: ").append(o.failure().getMessage());
        }
        return text.toString();
    }

    private static String describeFate(Occurrence.Fate fate) {
        return switch (fate) {
            case LOST -> ", which is lost";
            case CUT -> ", which is lost because the link is cut";
            case DOUBLED -> ", which arrives twice";
            case STRAGGLES, DELAYED -> ", which will be late";
            case HELD -> ", which is held back";
            case CORRUPTED -> ", which arrives damaged";
            case ON_ITS_WAY -> "";
        };
    }

    private static String describeContent(String type, Object message) {
        String text = message.toString();
        if (message instanceof String || message instanceof Number || message instanceof Boolean) {
            return type + "[" + text + "]";
        }
        int open = text.indexOf('[');
        return open < 0 ? type : abbreviate(type + text.substring(open));
    }

    /** Shortens the {@code toString()} text of a record: removes empty fields, and turns nanoseconds into seconds. */
    static String abbreviate(String record) {
        Matcher nanos = NANOS.matcher(EMPTY_FIELD.matcher(record).replaceAll(""));
        String text = nanos.replaceAll(
                found -> found.group(1) + "=" + Trace.seconds(Long.parseLong(found.group(2)), 6) + "s");
        text = TRAILING_COMMA.matcher(text).replaceAll("]");
        return text.endsWith("[]") ? text.substring(0, text.length() - 2) : text;
    }
}
