package dev.regente.sim.explore;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The settings for one search of the model checker: the limits that keep its state space finite, the network model, and
 * the protocol rules that are disabled.
 *
 * @param numbers the value of each bound that was set explicitly; -1 means unlimited, which the user writes as "any"
 * @param network the order in which messages may arrive, or null to use the default of the explored system
 * @param without the names of the protocol rules that are disabled
 */
public record Bounds(Map<Bound, Integer> numbers, Network network, List<String> without) {
    private static final int MAX = 1_000_000;
    /**
     * The bounds that cannot be unlimited ("any"), because that would have no meaning or would make the state space
     * infinite.
     */
    private static final Set<Bound> NEVER_ANY =
            Collections.unmodifiableSet(EnumSet.of(Bound.NODES, Bound.TERMS, Bound.TICK_MILLIS, Bound.VALUES));

    /** Bounds in which nothing is set, so that all defaults apply. */
    public static final Bounds NONE = new Bounds(Map.of(), null, List.of());

    /** Validates the value of each bound and makes immutable copies of the collections. */
    public Bounds {
        numbers = Collections.unmodifiableMap(new TreeMap<>(numbers));
        numbers.forEach((bound, number) -> {
            if (number < -1 || number > MAX) {
                throw new IllegalArgumentException(
                        bound.word() + " must be from 0 to " + MAX + ", or any, not " + number);
            }
            if (bound == Bound.SLOW_DISK && number != 0 && number != 1) {
                throw new IllegalArgumentException(bound.word() + " must be 0 or 1, not " + number);
            }
            if (number < 0 && NEVER_ANY.contains(bound)) {
                throw new IllegalArgumentException(bound.word() + " must be 0 or more; 'any' is not allowed");
            }
        });
        without = List.copyOf(without);
    }

    /** Returns a copy in which {@code bound} has the given value. */
    public Bounds with(Bound bound, int number) {
        Map<Bound, Integer> more = new TreeMap<>(numbers);
        more.put(bound, number);
        return new Bounds(more, network, without);
    }

    /** Returns a copy with the given network model. */
    public Bounds with(Network other) {
        return new Bounds(numbers, other, without);
    }

    /** Returns these bounds, with unset values taken from {@code others}. */
    public Bounds or(Bounds others) {
        Map<Bound, Integer> all = new TreeMap<>(others.numbers);
        all.putAll(numbers);
        return new Bounds(
                all, network == null ? others.network : network, without.isEmpty() ? others.without : without);
    }

    /** Returns the value of a bound, or its default if it was not set. The value -1 means unlimited. */
    public int get(Bound bound) {
        if (bound == Bound.RESTARTS && !numbers.containsKey(bound)) {
            int crashes = get(Bound.CRASHES);
            int wipes = get(Bound.WIPES);
            int returns = get(Bound.RETURNS);
            return crashes < 0 || wipes < 0 || returns < 0 ? -1 : crashes + wipes + returns;
        }
        return numbers.getOrDefault(bound, bound.defaultValue());
    }

    /** Formats the explicitly set bounds on one line, such as {@code crashes=1 network=set}. */
    public String text() {
        List<String> words = new ArrayList<>();
        numbers.forEach((bound, number) -> words.add(bound.word() + "=" + (number < 0 ? "any" : number)));
        if (network != null) {
            words.add("network=" + network.name().toLowerCase(Locale.ROOT));
        }
        without.forEach(rule -> words.add("without=" + rule));
        return String.join(" ", words);
    }

    /** Parses the result of {@link #text}. */
    public static Bounds parse(String text) {
        Map<Bound, Integer> numbers = new TreeMap<>();
        Network network = null;
        List<String> rules = new ArrayList<>();
        for (String word : text.isBlank() ? new String[0] : text.strip().split("\\s+")) {
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("a bound must look like crashes=1, not " + word);
            }
            String value = word.substring(equals + 1);
            switch (word.substring(0, equals)) {
                case "network" -> network = parseNetwork(value);
                case "without" -> rules.add(value);
                default -> numbers.put(Bound.of(word.substring(0, equals)), parseNumber(value));
            }
        }
        return new Bounds(numbers, network, rules);
    }

    private static Network parseNetwork(String word) {
        for (Network each : Network.values()) {
            if (each.name().toLowerCase(Locale.ROOT).equals(word)) {
                return each;
            }
        }
        throw new IllegalArgumentException("the network must be multiset, set or fifo, not " + word);
    }

    private static int parseNumber(String word) {
        try {
            return word.equals("any") ? -1 : Integer.parseInt(word);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("a bound must be a number or any, not " + word, e);
        }
    }
}
