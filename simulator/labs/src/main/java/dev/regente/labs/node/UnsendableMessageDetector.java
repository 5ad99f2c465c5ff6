package dev.regente.labs.node;

import dev.regente.election.kernel.MalformedMessage;
import dev.regente.labs.text.LocalizedTexts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** Finds the messages of a Java solution that work in the simulator, which passes objects, but not over TCP. */
public final class UnsendableMessageDetector {
    /** Encoding a message costs much more than simulating it, so only the first ones of each class are checked. */
    private static final int CHECKED_PER_CLASS = 2_000;

    private final StudentMessageCodec codec;
    // This collection is used only for lookups, so its undefined order cannot affect results.
    private final Map<Class<?>, Integer> counts = new ConcurrentHashMap<>();
    private final Set<String> unsendable = new ConcurrentSkipListSet<>();

    public UnsendableMessageDetector(StudentMessageCodec codec) {
        this.codec = codec;
    }

    /** Checks a message that the solution has sent. */
    public void check(Object message) {
        if (message != null
                && counts.merge(message.getClass(), 1, Integer::sum) <= CHECKED_PER_CLASS
                && !survivesEncoding(message)) {
            unsendable.add(message.getClass().getName().replace('$', '.'));
        }
    }

    private boolean survivesEncoding(Object message) {
        try {
            Object decoded = codec.decode(codec.encode(message));
            // Records with arrays are never equal, so their texts are compared, without the arrays' identities.
            return message.equals(decoded) || describe(message).equals(describe(decoded));
        } catch (MalformedMessage | RuntimeException | StackOverflowError e) {
            return false;
        }
    }

    private static String describe(Object message) {
        return message.toString().replaceAll("@\\p{XDigit}+", "");
    }

    /** Returns a warning for each class of messages that cannot be sent. */
    public List<String> warnings(LocalizedTexts texts) {
        return unsendable.stream().map(type -> texts.format("unsendable", type)).toList();
    }
}
