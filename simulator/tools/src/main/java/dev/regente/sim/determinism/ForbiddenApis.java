package dev.regente.sim.determinism;

import dev.regente.election.kernel.Kernel;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The JDK APIs that a {@linkplain Kernel kernel} must not use because they make runs non-deterministic, each with
 * advice on what to use instead.
 */
final class ForbiddenApis {
    private static final String TIME = "use host.now(), or a timer";
    private static final String RANDOMNESS = "use host.choose(label, n), or the range of a timer";
    static final String THREADS =
            "do not use threads or locks: handlers run one at a time; publish a notice to reach other kernels";
    private static final String IO = "use host.persist for durable state, and host.explain for log output";
    private static final String IDENTITY = "it differs from launch to launch: compare and order by content";
    static final String ORDER = "its order differs from launch to launch: use TreeMap, TreeSet or a list";
    private static final String REFLECTION = "do not use reflection: its order and its results vary";

    /**
     * A rule that forbids some methods or fields.
     *
     * @param owner matches the internal names of the classes, such as {@code java/lang/System}
     * @param member matches the names of the forbidden methods or fields
     * @param instead advice on what to use instead
     */
    private record Rule(Pattern owner, Pattern member, String instead) {}

    private static final List<Rule> RULES = List.of(
            createRule("java/lang/System", "nanoTime|currentTimeMillis", TIME),
            createRule("java/lang/System", "identityHashCode", IDENTITY),
            createRule("java/lang/System", "out|err|in|getenv|getProperty|console|exit|load.*", IO),
            createRule("java/lang/Object", "hashCode", IDENTITY),
            createRule("java/lang/Object", "wait|notify|notifyAll", THREADS),
            createRule("java/lang/Math|java/lang/StrictMath", "random", RANDOMNESS),
            createRule("java/time/.*", "now|system.*|tick.*", TIME),
            createRule("java/util/(Date|Calendar|GregorianCalendar)", "<init>|getInstance", TIME),
            createRule(
                    "java/util/(Random|SplittableRandom)|java/util/random/.*|java/security/SecureRandom",
                    ".*",
                    RANDOMNESS),
            createRule("java/util/concurrent/ThreadLocalRandom", ".*", RANDOMNESS),
            createRule("java/util/UUID", "randomUUID", RANDOMNESS),
            createRule("java/util/Collections", "shuffle", RANDOMNESS),
            createRule(
                    "java/lang/Thread.*|java/lang/InheritableThreadLocal|java/lang/Process.*|java/lang/Runtime",
                    ".*",
                    THREADS),
            createRule("java/util/(Timer|TimerTask)", ".*", TIME),
            createRule("java/util/concurrent/(?!TimeUnit).*", ".*", THREADS),
            createRule("java/util/(Collection|Arrays|stream/.*)", "parallel.*", THREADS),
            createRule(
                    "java/io/(File|FileReader|FileWriter|FileInputStream|FileOutputStream|RandomAccessFile|PrintStream)",
                    ".*",
                    IO),
            createRule("java/nio/(file|channels)/.*|java/net/.*|javax/net/.*|java/sql/.*|java/rmi/.*", ".*", IO),
            createRule("java/util/logging/.*|org/slf4j/.*|org/apache/logging/.*", ".*", IO),
            createRule("java/lang/reflect/.*|java/lang/invoke/MethodHandles.*", ".*", REFLECTION),
            createRule(
                    "java/lang/Class",
                    "forName|get(Declared)?(Methods?|Fields?|Constructors?)|newInstance",
                    REFLECTION),
            createRule(
                    "java/util/(Hash|Identity|WeakHash)(Map|Set|HashMap)?",
                    "(keySet|values|entrySet|forEach|iterator|stream|toString|replaceAll)",
                    ORDER),
            createRule(
                    "java/util/(HashMap|HashSet|IdentityHashMap|WeakHashMap|Hashtable|EnumSet)", "hashCode", IDENTITY));

    /**
     * Matches the JVM method descriptor of {@code Set.of} with at most one element. Such a set is allowed, because its
     * iteration order cannot vary.
     */
    private static final String AT_MOST_ONE = "\\((Ljava/lang/Object;)?\\).*";

    private static final String AT_MOST_ONE_PAIR = "\\((Ljava/lang/Object;Ljava/lang/Object;)?\\).*";

    private ForbiddenApis() {}

    private static Rule createRule(String owner, String member, String instead) {
        return new Rule(Pattern.compile(owner), Pattern.compile(member), instead);
    }

    /**
     * Returns advice on what to use instead of the given method or field, or empty if kernels may use that member.
     *
     * @param owner the internal name of the member's class, such as {@code java/lang/System}
     */
    static Optional<String> findAdvice(String owner, String member) {
        for (Rule rule : RULES) {
            if (rule.owner().matcher(owner).matches()
                    && rule.member().matcher(member).matches()) {
                return Optional.of(rule.instead());
            }
        }
        return Optional.empty();
    }

    /** Returns true if the call creates a collection whose iteration order can differ between JVMs. */
    static boolean createsHashCollection(String owner, String member, String descriptor) {
        return switch (owner) {
            case "java/util/HashMap",
                    "java/util/HashSet",
                    "java/util/IdentityHashMap",
                    "java/util/WeakHashMap",
                    "java/util/Hashtable" -> member.equals("<init>");
            case "java/util/Set" ->
                member.equals("copyOf") || (member.equals("of") && !descriptor.matches(AT_MOST_ONE));
            case "java/util/Map" ->
                member.matches("copyOf|ofEntries") || (member.equals("of") && !descriptor.matches(AT_MOST_ONE_PAIR));
            case "java/util/stream/Collectors" ->
                member.matches("toSet|toMap|groupingBy|partitioningBy|toUnmodifiableSet|toUnmodifiableMap");
            default -> false;
        };
    }

    /**
     * Returns true if the called method iterates over a collection through the interface {@code Set} or {@code Map}.
     * The call alone does not show whether the collection has a defined order.
     */
    static boolean isIterationCall(String owner, String member) {
        return switch (owner) {
            case "java/util/Set" -> member.matches("iterator|stream|forEach|toArray|toString");
            case "java/util/Map" -> member.matches("keySet|values|entrySet|forEach|replaceAll|toString");
            default -> false;
        };
    }

    /**
     * Returns true if the type with the given JVM descriptor is known to be mutable. The content of a field of such a
     * type can change even if the field is final.
     */
    static boolean isMutableType(String descriptor) {
        return descriptor.matches(
                "Ljava/util/(Array(List|Deque)|LinkedList|HashMap|HashSet|TreeMap|TreeSet|LinkedHash.*|PriorityQueue|BitSet|EnumMap|StringJoiner);"
                        + "|Ljava/util/concurrent/.*;|Ljava/lang/String(Builder|Buffer);|Ljava/util/Iterator;|Ljava/util/Random;");
    }
}
