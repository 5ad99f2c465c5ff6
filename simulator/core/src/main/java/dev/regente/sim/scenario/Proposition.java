package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A statement about a run that is true or false at each moment, used in expectations and in conditions of faults.
 * Examples: {@code leads(5)}, {@code not two-self-styled-leaders}.
 *
 * @param name one of {@link #names}
 * @param arguments the arguments of the proposition, which {@code docs/simulator/scenario-format.md} describes
 * @param negated whether the proposition is negated with {@code not}
 */
public record Proposition(String name, List<String> arguments, boolean negated) {
    private static final Pattern FORM = Pattern.compile("(not\\s+)?([a-z][a-z-]*)\\s*(?:\\(([^()]*)\\))?");

    /** The types of arguments. */
    enum Kind {
        NODE,
        COUNT,
        TYPE,
        LINK,
        KEY
    }

    /**
     * The arguments that a proposition takes: {@code kinds} lists their types, and the first {@code needed} of them are
     * required.
     */
    record Signature(int needed, List<Kind> kinds) {
        static final Signature NONE = new Signature(0);
        static final Signature OPTIONAL_NODE = new Signature(0, Kind.NODE);
        static final Signature NODE = new Signature(1, Kind.NODE);
        static final Signature TWO_NODES = new Signature(2, Kind.NODE, Kind.NODE);
        static final Signature FOUR_NODES = new Signature(4, Kind.NODE, Kind.NODE, Kind.NODE, Kind.NODE);
        static final Signature COUNT = new Signature(1, Kind.COUNT);
        static final Signature NODE_AND_COUNT = new Signature(2, Kind.NODE, Kind.COUNT);
        static final Signature TYPE_AND_COUNT = new Signature(2, Kind.TYPE, Kind.COUNT);
        static final Signature TYPE_AND_LINK = new Signature(1, Kind.TYPE, Kind.LINK);
        static final Signature KEY = new Signature(1, Kind.KEY);

        Signature(int needed, Kind... kinds) {
            this(needed, List.of(kinds));
        }
    }

    private static final Map<String, PropertyType> TYPES = new TreeMap<>();

    static {
        List.of(PropertyType.values()).forEach(type -> TYPES.put(type.key(), type));
    }

    private static Signature findSignature(String name) {
        return TYPES.containsKey(name) ? TYPES.get(name).signature : null;
    }

    /** Makes a defensive copy. */
    public Proposition {
        arguments = List.copyOf(arguments);
    }

    /** Returns the names of all known propositions, sorted. */
    public static List<String> names() {
        return List.copyOf(TYPES.keySet());
    }

    /** Parses the text form, such as {@code leads(5)}. */
    public static Proposition parse(String text) {
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException("\"" + text
                    + "\" is not a valid property; write it like agreed-leader, follows(2 5) or not leads(5)"
                    + KeyAdvice.adviseOnName("property", text, List.of(), ""));
        }
        String name = matcher.group(2);
        Signature signature = findSignature(name);
        if (signature == null) {
            throw new IllegalArgumentException("unknown property \"" + name + "\""
                    + KeyAdvice.adviseOnName(
                            "property", name, names(), " (known: " + String.join(", ", names()) + ")"));
        }
        List<String> arguments = matcher.group(3) == null
                ? List.of()
                : List.of(matcher.group(3).strip().split("[\\s,]+"));
        if (arguments.size() < signature.needed()
                || arguments.size() > signature.kinds().size()) {
            throw new IllegalArgumentException(name + " takes " + describeSignature(signature) + ", not " + arguments
                    + (name.equals("messages") ? KeyAdvice.adviseOnName("property", name, List.of(), "") : ""));
        }
        for (int i = 0; i < arguments.size(); i++) {
            validateArgument(name, arguments.get(i), signature.kinds().get(i));
        }
        return new Proposition(name, arguments, matcher.group(1) != null);
    }

    /**
     * Applies {@code change} to the arguments that name nodes in the text of a proposition. A text that is not a known
     * proposition is returned unchanged.
     */
    static String mapNodeArguments(String text, UnaryOperator<String> change) {
        Matcher matcher = FORM.matcher(text);
        Signature signature = matcher.matches() ? findSignature(matcher.group(2)) : null;
        if (signature == null || matcher.group(3) == null) {
            return text;
        }
        String[] arguments = matcher.group(3).strip().split("[\\s,]+");
        for (int i = 0; i < Math.min(arguments.length, signature.kinds().size()); i++) {
            Kind kind = signature.kinds().get(i);
            arguments[i] = kind == Kind.NODE || kind == Kind.LINK ? change.apply(arguments[i]) : arguments[i];
        }
        return text.substring(0, matcher.start(3)) + String.join(" ", arguments) + ")";
    }

    private static String describeSignature(Signature signature) {
        if (signature.kinds().isEmpty()) {
            return "no arguments";
        }
        List<String> words = signature.kinds().stream()
                .map(kind -> "a " + kind.name().toLowerCase(Locale.ROOT))
                .toList();
        String optional = signature.needed() < signature.kinds().size() ? " (the last may be left out)" : "";
        return String.join(" and ", words) + optional;
    }

    private static void validateArgument(String name, String argument, Kind kind) {
        switch (kind) {
            case NODE, COUNT -> {
                if (!argument.matches("[0-9]{1,9}")) {
                    throw new IllegalArgumentException(name + ": \"" + argument + "\" is not a "
                            + (kind == Kind.NODE ? "node id" : "count") + "; write a whole number");
                }
            }
            case LINK -> LinkPattern.parse(argument);
            case TYPE, KEY -> {
                if (!argument.matches("[A-Za-z][A-Za-z0-9-]*")) {
                    throw new IllegalArgumentException(name + ": \"" + argument
                            + "\" is not a valid name; use letters, digits and hyphens, starting with a letter");
                }
            }
        }
    }

    /**
     * Returns whether this proposition has a checker of its own that reports its violations, as {@code
     * one-leader-per-term} does. Always false for a negated proposition.
     */
    public boolean isCheck() {
        return !negated && type() != null && type().isCheck();
    }

    /** Returns the row of this proposition in the table; null if its name is not one of {@link #names}. */
    public PropertyType type() {
        return TYPES.get(name);
    }

    /** Returns whether this proposition is about a single event, like {@code elected} and {@code not elected}. */
    public boolean isMoment() {
        return type() != null && type().kind == PropertyType.Kind.MOMENT;
    }

    /** Returns whether this proposition says that the cluster works, like {@code agreed-leader} and {@code not no-leader}. */
    public boolean saysClusterWorks() {
        return type() != null
                && type().meaning == (negated ? PropertyType.Meaning.UNHEALTHY : PropertyType.Meaning.HEALTHY);
    }

    /** Returns what a run must contain to test this proposition. A negated check needs nothing but its violation. */
    public List<Subject> subjects() {
        return type() == null || (negated && type().isCheck()) ? List.of() : type().subjects;
    }

    /** Returns the argument at index {@code i} as a node id, or null if that optional argument was left out. */
    public NodeId node(int i) {
        return i < arguments.size() ? NodeId.of(Integer.parseInt(arguments.get(i))) : null;
    }

    /** Returns the argument at index {@code i} as a number, such as the 3 in {@code leader-changes(3)}. */
    public int count(int i) {
        return Integer.parseInt(arguments.get(i));
    }

    /**
     * Returns the messages that a {@code sent(...)} or {@code received(...)} proposition is about, by parsing its
     * arguments as a message pattern.
     */
    public MessagePattern messages() {
        return MessagePattern.parse(String.join(" ", arguments));
    }

    /** Returns the ids of the nodes that the arguments mention, including the ends of links. */
    public List<NodeId> named() {
        Signature signature = findSignature(name);
        List<NodeId> named = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            if (signature.kinds().get(i) == Kind.NODE) {
                named.add(node(i));
            } else if (signature.kinds().get(i) == Kind.LINK) {
                named.addAll(LinkPattern.parse(arguments.get(i)).named());
            }
        }
        return named;
    }

    @Override
    public String toString() {
        return (negated ? "not " : "") + name + (arguments.isEmpty() ? "" : "(" + String.join(" ", arguments) + ")");
    }
}
