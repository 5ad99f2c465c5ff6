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

    private record Signature(int needed, List<Kind> kinds) {
        Signature(int needed, Kind... kinds) {
            this(needed, List.of(kinds));
        }
    }

    private static final Map<String, Signature> SIGNATURES = new TreeMap<>();

    static {
        // propositions about a state
        define(new Signature(0), "no-leader", "two-self-styled-leaders", "conflicting-views", "dead-leader-followed");
        define(new Signature(0), "one-view", "lead-without-term", "lead-without-end");
        define(new Signature(0, Kind.NODE), "agreed-leader");
        define(new Signature(1, Kind.NODE), "leads", "leaderless", "up");
        define(new Signature(2, Kind.NODE, Kind.NODE), "follows", "suspects");
        define(new Signature(4, Kind.NODE, Kind.NODE, Kind.NODE, Kind.NODE), "disagree");
        // propositions about what has happened so far
        define(new Signature(0), "stale-write-accepted", "stale-write-refused", "no-stale-writes");
        define(new Signature(1, Kind.COUNT), "leader-changes");
        define(new Signature(2, Kind.NODE, Kind.COUNT), "suspicions");
        define(new Signature(2, Kind.TYPE, Kind.COUNT), "messages");
        // propositions about an event
        define(new Signature(0, Kind.NODE), "elected", "revoked", "suspected", "trusted", "crashed", "started");
        define(new Signature(1, Kind.TYPE, Kind.LINK), "sent", "received");
        define(new Signature(1, Kind.KEY), "explained");
    }

    private static void define(Signature signature, String... names) {
        List.of(names).forEach(name -> SIGNATURES.put(name, signature));
    }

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

    /** Returns whether a separate checker reports violations of this proposition. */
    public boolean isCheck() {
        return !negated && CHECKS.contains(name);
    }

    /** Returns the i-th argument as a node; null if it was left out. */
    public NodeId node(int i) {
        return i < arguments.size() ? NodeId.of(Integer.parseInt(arguments.get(i))) : null;
    }

    /** Returns the i-th argument as a number. */
    public int count(int i) {
        return Integer.parseInt(arguments.get(i));
    }

    /** Returns the arguments of {@code sent} and {@code received} as a pattern. */
    public MessagePattern messages() {
        return MessagePattern.parse(String.join(" ", arguments));
    }

    /** Returns the nodes that the proposition names. */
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
