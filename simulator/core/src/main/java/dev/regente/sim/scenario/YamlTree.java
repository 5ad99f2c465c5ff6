package dev.regente.sim.scenario;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/** A parsed YAML text that knows the position of every value, with strict methods to read it. Immutable. */
public final class YamlTree {
    private static final int MAX_DEPTH = 12;
    private static final Pattern PLACE = Pattern.compile("line (\\d{1,9}), column (\\d{1,9})");
    private static final Pattern PLAIN = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.%()/> -]*");
    private static final Pattern TAB = Pattern.compile("(?m)^[ ]*\t");

    /** Text that was copied from a web page may have these, and YAML takes them for letters. */
    private static final Pattern NO_BREAK_SPACE = Pattern.compile("[\u00A0\u2007\u202F]");

    private static final String REPLACE_SPACE = "a no-break space (U+00A0 or similar); replace it with a normal space";

    private final Place place;
    private final String text;
    private final List<YamlTree> items;
    private final Map<String, Field> fields;

    /**
     * A position; for a setting on the command line only the source is known.
     *
     * @param files reads the files that the text names; null if it must stand alone
     */
    private record Place(String source, DataFiles files, int line, int column) {
        Place at(Mark mark) {
            return new Place(source, files, mark.getLine() + 1, mark.getColumn() + 1);
        }

        /** The position of an event in this text; for a setting on the command line, this place itself. */
        Place inside(Event event) {
            return line > 0 ? at(event.getStartMark()) : this;
        }

        ScenarioException error(String what) {
            String hint = NO_BREAK_SPACE.matcher(what).find() ? "; the text contains " + REPLACE_SPACE : "";
            return ScenarioException.at(source, line, column, what + hint);
        }
    }

    private record Field(Place key, YamlTree value) {}

    private YamlTree(Place place, String text, List<YamlTree> items, Map<String, Field> fields) {
        this.place = place;
        this.text = text;
        this.items = items;
        this.fields = fields;
    }

    /**
     * Parses a text that names no files.
     *
     * @param source the name of the text in error messages
     * @throws ScenarioException if it is not YAML, with the position
     */
    public static YamlTree parse(String source, String yaml) {
        return parse(source, yaml, null);
    }

    /** Parses a text. Values that name files get their content from there; null if there are no files. */
    public static YamlTree parse(String source, String yaml, DataFiles files) {
        YamlEvents events = new YamlEvents(yaml);
        try {
            if (events.next() == null) {
                throw new ScenarioException(
                        source + ": the file is empty; a scenario starts like \"name: my scenario\"");
            }
            Place begin = new Place(source, files, 1, 1);
            YamlTree tree = parse(events, 0, begin);
            if (events.next() != null) {
                throw begin.at(events.current().getEndMark())
                        .error("the file contains more than one YAML document; keep only one");
            }
            return tree;
        } catch (YAMLException e) {
            throw notYaml(source, yaml, e);
        }
    }

    /** Parses a value given on the command line; {@code files} is null if it may name none. */
    public static YamlTree setting(String source, String value, DataFiles files) {
        YamlEvents events = new YamlEvents(value);
        try {
            if (events.next() == null) {
                throw new ScenarioException(source + ": there is no value after the =");
            }
            return parse(events, 0, new Place(source, files, 0, 0));
        } catch (YAMLException e) {
            throw new ScenarioException(source + ": the value is not YAML");
        }
    }

    /** Converts the parser's message: lines with a context and a problem, each with a position and a quotation. */
    private static ScenarioException notYaml(String source, String yaml, YAMLException e) {
        Matcher tab = TAB.matcher(yaml);
        if (tab.find()) {
            int line = yaml.substring(0, tab.end()).split("\n").length;
            int column = tab.end() - tab.start();
            return ScenarioException.at(source, line, column, "a tab cannot indent YAML; use spaces");
        }
        if (e instanceof ReaderException) {
            String before = yaml.codePoints()
                    .takeWhile(StreamReader::isPrintable)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
            int line = before.split("\n", -1).length;
            int column = before.length() - before.lastIndexOf('\n');
            return ScenarioException.at(source, line, column, "this character is not allowed in YAML; remove it");
        }
        String message = String.valueOf(e.getMessage());
        int line = 1;
        int column = 1;
        Matcher places = PLACE.matcher(message);
        while (places.find()) {
            line = Integer.parseInt(places.group(1));
            column = Integer.parseInt(places.group(2));
        }
        String[] lines = yaml.split("\n", -1);
        for (int i = 0; i < Math.min(line, lines.length); i++) {
            Matcher space = NO_BREAK_SPACE.matcher(lines[i].split("[#\"']", -1)[0]);
            if (space.find()) {
                return ScenarioException.at(source, i + 1, space.end(), "this is " + REPLACE_SPACE);
            }
        }
        String words = Stream.of(message.split("\n"))
                .filter(text -> !text.isBlank() && !Character.isWhitespace(text.charAt(0)))
                .collect(Collectors.joining(", "));
        return ScenarioException.at(source, line, column, "this is not YAML: " + words);
    }

    /** @param key the position of this value's key, for errors that concern a whole block */
    private static YamlTree parse(YamlEvents events, int depth, Place key) {
        Event begin = events.current();
        boolean collection = begin.is(Event.ID.MappingStart) || begin.is(Event.ID.SequenceStart);
        Place here = collection ? key : key.inside(begin);
        if (depth > MAX_DEPTH) {
            throw here.error("the YAML is nested deeper than the limit of " + MAX_DEPTH + " levels");
        }
        if (begin.is(Event.ID.MappingStart)) {
            Map<String, Field> fields = new LinkedHashMap<>();
            while (!events.next().is(Event.ID.MappingEnd)) {
                Place its = key.inside(events.current());
                if (!(events.current() instanceof ScalarEvent name)) {
                    throw its.error("a key must be a single word or text, not a list or map");
                }
                if (NO_BREAK_SPACE.matcher(name.getValue()).lookingAt()) {
                    throw its.error("this is " + REPLACE_SPACE);
                }
                events.next();
                if (fields.put(name.getValue(), new Field(its, parse(events, depth + 1, its))) != null) {
                    throw its.error("the key \"" + name.getValue() + "\" appears twice; remove one");
                }
            }
            return new YamlTree(here, null, null, fields);
        }
        if (begin.is(Event.ID.SequenceStart)) {
            List<YamlTree> items = new ArrayList<>();
            while (!events.next().is(Event.ID.SequenceEnd)) {
                items.add(parse(events, depth + 1, key.inside(events.current())));
            }
            return new YamlTree(here, null, items, null);
        }
        String text = begin instanceof AliasEvent alias ? alias.getAnchor() : ((ScalarEvent) begin).getValue();
        return new YamlTree(here, text, null, null);
    }

    /** A copy with another value at this path; missing maps on the path are created. */
    YamlTree with(List<String> path, YamlTree value) {
        if (path.isEmpty()) {
            return value;
        }
        String first = path.get(0);
        List<String> rest = path.subList(1, path.size());
        if (items != null) {
            int index = first.matches("[0-9]{1,6}") ? Integer.parseInt(first) : -1;
            if (index < 0 || index >= items.size()) {
                throw value.error("\"" + first + "\" is not a valid index for a list of length " + items.size()
                        + "; indexes start at 0");
            }
            List<YamlTree> others = new ArrayList<>(items);
            others.set(index, items.get(index).with(rest, value));
            return new YamlTree(place, null, others, null);
        }
        Map<String, Field> others = fields == null ? new LinkedHashMap<>() : new LinkedHashMap<>(fields);
        Field old = others.get(first);
        YamlTree below = old == null ? new YamlTree(value.place, null, null, Map.of()) : old.value();
        others.put(first, new Field(value.place, below.with(rest, value)));
        return new YamlTree(place, null, null, others);
    }

    /**
     * A copy with other texts and keys, at the same positions.
     *
     * @param path the keys above this value
     * @param change gets the keys above a text or key, and that text or key
     */
    YamlTree rewritten(List<String> path, BiFunction<List<String>, String, String> change) {
        if (items != null) {
            return new YamlTree(
                    place,
                    null,
                    items.stream().map(item -> item.rewritten(path, change)).toList(),
                    null);
        } else if (fields == null) {
            return new YamlTree(place, change.apply(path, text), null, null);
        }
        Map<String, Field> others = new LinkedHashMap<>();
        fields.forEach((key, field) -> {
            List<String> below = new ArrayList<>(path);
            below.add(key);
            others.put(
                    change.apply(path, key),
                    new Field(field.key(), field.value().rewritten(below, change)));
        });
        return new YamlTree(place, null, null, others);
    }

    /** The part of this map with the wanted keys. */
    YamlTree part(Predicate<String> wanted) {
        Map<String, Field> some = new LinkedHashMap<>();
        keys().stream().filter(wanted).forEach(key -> some.put(key, fields.get(key)));
        return new YamlTree(place, null, null, some);
    }

    /** A copy without the value at this path. */
    YamlTree without(List<String> path) {
        Field field = fields == null ? null : fields.get(path.get(0));
        if (field == null) {
            return this;
        }
        Map<String, Field> others = new LinkedHashMap<>(fields);
        if (path.size() == 1) {
            others.remove(path.get(0));
        } else {
            others.put(path.get(0), new Field(field.key(), field.value().without(path.subList(1, path.size()))));
        }
        return new YamlTree(place, null, null, others);
    }

    ScenarioException error(String what) {
        return place.error(what);
    }

    /** Reads a file that this value names. */
    <T> T read(Function<DataFiles, T> read) {
        if (place.files() == null) {
            throw new UnreadFileException(
                    error(
                            "the scenario refers to a file, but files cannot be read here; `sim run --record FILE` writes a copy of the scenario that includes the file's content"));
        }
        return place(() -> read.apply(place.files()));
    }

    boolean isMap() {
        return fields != null;
    }

    boolean isList() {
        return items != null;
    }

    /** The text of this single value. */
    public String text() {
        if (text == null) {
            throw error("a single value is expected here, not a list or map");
        }
        return text;
    }

    /** The items of this list. */
    public List<YamlTree> items() {
        if (items == null) {
            throw error("a list is expected here, like [1, 2]");
        }
        return items;
    }

    /** The keys, in the order of the text. */
    public List<String> keys() {
        return List.copyOf(fields().keySet());
    }

    private Map<String, Field> fields() {
        if (fields == null) {
            throw error("keys with values are expected here, like { key: value }");
        }
        return fields;
    }

    /** The value of this key, or null if it is absent. */
    public YamlTree get(String key) {
        Field field = fields().get(key);
        return field == null ? null : field.value();
    }

    /** Whether there is a value for this key. */
    public boolean has(String key) {
        return get(key) != null;
    }

    /** The value of this key, converted by {@code parse}, or the default. */
    public <T> T get(String key, T otherwise, Function<String, T> parse) {
        YamlTree value = get(key);
        return value == null ? otherwise : value.as(parse);
    }

    /** This single value, converted by {@code parse}. */
    public <T> T as(Function<String, T> parse) {
        String value = text();
        return place(() -> parse.apply(value));
    }

    /** Runs {@code create}; an error without a position gets that of this value. */
    <T> T place(Supplier<T> create) {
        try {
            return create.get();
        } catch (NumberFormatException e) {
            throw error("\"" + text + "\" is not a whole number");
        } catch (IllegalArgumentException e) {
            throw error(e.getMessage());
        } catch (ScenarioException e) {
            throw e.path() == null ? e : at(e.path()).error(e.getMessage());
        }
    }

    /** The value at this path, or the last one on the way to it. */
    private YamlTree at(List<String> path) {
        YamlTree below =
                path.isEmpty() ? null : items == null ? get(path.get(0)) : items.get(Integer.parseInt(path.get(0)));
        return below == null ? this : below.at(path.subList(1, path.size()));
    }

    /** A key as a value of its own, in a map whose keys are values, such as moments. */
    YamlTree key(String key) {
        return new YamlTree(fields.get(key).key(), key, null, null);
    }

    /** Whether this is a single value with this text. */
    boolean is(String word) {
        return word.equals(text);
    }

    /** Rejects every other key, and suggests the one that was probably meant. */
    void allowOnly(List<String> known) {
        allowOnly(known, Map.of());
    }

    /** Rejects unknown keys. {@code synonyms} maps words that users often try to the key to suggest for them. */
    void allowOnly(List<String> known, Map<String, String> synonyms) {
        for (String key : keys()) {
            if (!known.contains(key)) {
                throw fields.get(key)
                        .key()
                        .error("unknown key \"" + key + "\"" + SimilarWord.hint(synonyms.getOrDefault(key, key), known)
                                + " (known here: " + String.join(", ", known) + ")");
            }
        }
    }

    /** Formats this value as YAML on one line. */
    String flow() {
        if (items != null) {
            return items.stream().map(YamlTree::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        if (fields != null) {
            return fields.entrySet().stream()
                    .map(field -> quote(field.getKey()) + ": "
                            + field.getValue().value().flow())
                    .collect(Collectors.joining(", ", "{ ", " }"));
        }
        return quote(text);
    }

    /** Quotes a text where YAML needs it. */
    static String quote(String value) {
        return PLAIN.matcher(value).matches() && !value.endsWith(" ")
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
