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
    private enum Kind {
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
    private record Signature(int needed, List<Kind> kinds) {
        Signature(int needed, Kind... kinds) {
            this(needed, List.of(kinds));
        }
    }

    private static final Map<String, Signature> SIGNATURES = new TreeMap<>();

    static {
        // propositions about a state
        registerSignature(
                new Signature(0), "no-leader", "two-self-styled-leaders", "conflicting-views", "dead-leader-followed");
        registerSignature(new Signature(0), "one-view", "lead-without-term", "lead-without-end");
        registerSignature(new Signature(0, Kind.NODE), "agreed-leader");
        registerSignature(new Signature(1, Kind.NODE), "leads", "leaderless", "up");
        registerSignature(new Signature(2, Kind.NODE, Kind.NODE), "follows", "suspects");
        registerSignature(new Signature(4, Kind.NODE, Kind.NODE, Kind.NODE, Kind.NODE), "disagree");
        // propositions about what has happened so far
        registerSignature(new Signature(0), "stale-write-accepted", "stale-write-refused", "no-stale-writes");
        registerSignature(new Signature(1, Kind.COUNT), "leader-changes");
        registerSignature(new Signature(2, Kind.NODE, Kind.COUNT), "suspicions");
        registerSignature(new Signature(2, Kind.TYPE, Kind.COUNT), "messages");
        // propositions about an event
        registerSignature(
                new Signature(0, Kind.NODE), "elected", "revoked", "suspected", "trusted", "crashed", "started");
        registerSignature(new Signature(1, Kind.TYPE, Kind.LINK), "sent", "received");
        registerSignature(new Signature(1, Kind.KEY), "explained");
    }

    private static void registerSignature(Signature signature, String... names) {
        List.of(names).forEach(name -> SIGNATURES.put(name, signature));
    }

    /** The propositions that have a checker of their own, which reports their violations. */
    private static final List<String> CHECKS = List.of(
            "one-leader-per-term",
            "tokens-only-grow",
            "one-leader-at-a-time",
            "paired-notices",
            "leader-within-bound",
            "no-votes-when-cut-off",
            "terms-bounded",
            "leader-changes-bounded",
            "undisturbed-lead",
            "followed-within-bound",
            "warned-before-loss",
            "acks-only-grow",
            "ended-lead-stays-ended",
            "one-leader-once-connected",
            "own-record");

    static {
        CHECKS.forEach(check -> SIGNATURES.put(check, new Signature(0)));
    }

    /** Makes a defensive copy. */
    public Proposition {
        arguments = List.copyOf(arguments);
    }

    /** Returns the names of all known propositions, sorted. */
    public static List<String> names() {
        return List.copyOf(SIGNATURES.keySet());
    }

    /** Parses the text form, such as {@code leads(5)}. */
    public static Proposition parse(String text) {
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a valid property; write it like agreed-leader, leads(5) or not leads(5)");
        }
        String name = matcher.group(2);
        Signature signature = SIGNATURES.get(name);
        if (signature == null) {
            throw new IllegalArgumentException(
                    "unknown property \"" + name + "\"" + SpellingSuggestions.formatSuggestion(name, names())
                            + " (known: " + String.join(", ", names()) + ")");
        }
        List<String> arguments = matcher.group(3) == null
                ? List.of()
                : List.of(matcher.group(3).strip().split("[\\s,]+"));
        if (arguments.size() < signature.needed()
                || arguments.size() > signature.kinds().size()) {
            throw new IllegalArgumentException(name + " takes " + describeSignature(signature) + ", not " + arguments);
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
        Signature signature = matcher.matches() ? SIGNATURES.get(matcher.group(2)) : null;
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
        return !negated && CHECKS.contains(name);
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
        Signature signature = SIGNATURES.get(name);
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
