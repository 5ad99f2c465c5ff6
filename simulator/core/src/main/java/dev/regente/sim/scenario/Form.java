package dev.regente.sim.scenario;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The form of a value in scenario files.
 *
 * @param example the value as YAML, for messages
 * @param write returns YAML on one line, or lines that each begin with a line break
 * @param schemaText what an editor accepts: JSON Schema, with ' for "; only asked for when an editor needs it
 */
record Form<T>(
        String example, Function<YamlTree, T> read, Function<? super T, String> write, Supplier<String> schemaText) {
    /** The schemas that others refer to, by name. Filled while the classes with the forms are loaded. */
    static final SortedMap<String, Supplier<String>> DEFINITIONS = new TreeMap<>();

    Form(String example, Function<YamlTree, T> read, Function<? super T, String> write, String schema) {
        this(example, read, write, () -> schema);
    }

    String schema() {
        return schemaText.get();
    }

    /** A single value. */
    static <T> Form<T> of(String example, Function<String, T> parse, Function<? super T, String> write, String schema) {
        return new Form<>(example, tree -> tree.as(parse), write, schema);
    }

    /** A text of this pattern, or one of some words; for any other the problem, with the text for {}. */
    static Form<String> text(String example, String pattern, String problem) {
        List<String> words = pattern.matches("[a-z|-]+") ? List.of(pattern.split("\\|")) : List.of();
        Function<String, String> parse = text -> {
            if (!text.matches(pattern)) {
                throw new IllegalArgumentException(problem.replace("{}", text) + SimilarWord.hint(text, words));
            }
            return text;
        };
        String schema = words.isEmpty()
                ? "{'type': 'string', 'pattern': '^(" + pattern.replace("\\", "\\\\") + ")$'}"
                : "{'enum': ['" + String.join("', '", words) + "']}";
        return of(example, parse, text -> text, schema);
    }

    /** A whole number within these limits. */
    static Form<Integer> number(String key, int least, int most) {
        Function<String, Integer> parse = text -> {
            int number = Integer.parseInt(text);
            if (number < least || number > most) {
                throw new IllegalArgumentException(
                        key + " must be between " + least + " and " + most + ", not " + number);
            }
            return number;
        };
        String schema = "{'type': 'integer', 'minimum': " + least + ", 'maximum': " + most + "}";
        return of("" + least, parse, Object::toString, schema);
    }

    /** Keys that are values themselves, such as moments, each with a value. */
    static <K, V, E> Form<List<E>> entries(
            Form<K> key, Form<V> value, BiFunction<K, V, E> create, Function<E, K> keyOf, Function<E, V> valueOf) {
        Function<E, String> write =
                each -> key.write.apply(keyOf.apply(each)) + ": " + value.write.apply(valueOf.apply(each));
        return new Form<>(
                "{ " + key.example + ": " + value.example + " }",
                tree -> tree.keys().stream()
                        .map(each -> create.apply(key.read.apply(tree.key(each)), value.read.apply(tree.get(each))))
                        .toList(),
                all -> all.stream().map(write).collect(Collectors.joining(", ", "{ ", " }")),
                () -> "{'type': 'object', 'propertyNames': " + key.schema() + ", 'additionalProperties': "
                        + value.schema() + "}");
    }

    /** A list of such values on one line. */
    Form<List<T>> list() {
        return new Form<>(
                "[" + example + "]",
                tree -> tree.items().stream().map(read).toList(),
                all -> all.stream().map(write).collect(Collectors.joining(", ", "[", "]")),
                () -> "{'type': 'array', 'items': " + schema() + "}");
    }

    /** A list of such values with a line for each. */
    Form<List<T>> lines() {
        return list().writtenAs(all -> all.isEmpty()
                ? "[]"
                : all.stream().map(each -> "\n- " + write.apply(each)).collect(Collectors.joining()));
    }

    /** A list of such values; one alone needs no brackets. */
    Form<List<T>> oneOrMore() {
        Form<List<T>> list = list();
        return new Form<>(
                example,
                tree -> tree.isList() ? list.read.apply(tree) : List.of(read.apply(tree)),
                list.write,
                () -> anyOf(schema(), list.schema()));
    }

    /** This form, or a file with such values, which another form names. */
    <F> Form<T> orFile(Form<F> named, BiFunction<DataFiles, F, T> content) {
        return new Form<>(
                example,
                tree -> tree.isList()
                        ? read.apply(tree)
                        : tree.read(files -> content.apply(files, named.read.apply(tree))),
                write,
                () -> anyOf(schema(), named.schema()));
    }

    /** The same form for another type. */
    <R> Form<R> as(Function<T, R> to, Function<? super R, ? extends T> from) {
        return new Form<>(example, read.andThen(to), value -> write.apply(from.apply(value)), schemaText);
    }

    /** This form, or a word for one of the values. */
    Form<T> or(String word, T value) {
        String words = word.equals("off") ? "'off', false" : "'" + word + "'"; // in YAML 1.1, off is false
        return new Form<>(
                example,
                tree -> tree.is(word) ? value : read.apply(tree),
                each -> Objects.equals(each, value) ? word : write.apply(each),
                () -> anyOf("{'enum': [" + words + "]}", schema()));
    }

    /** The same form, with this message about a single value that does not fit; it has the value for {}. */
    Form<T> orSay(String problem) {
        Function<YamlTree, T> other = tree -> {
            try {
                return read.apply(tree);
            } catch (ScenarioException e) {
                throw tree.isMap() || tree.isList() ? e : tree.error(problem.replace("{}", tree.text()));
            }
        };
        return new Form<>(example, other, write, schemaText);
    }

    /** The same form, written in another way. */
    Form<T> writtenAs(Function<? super T, String> other) {
        return new Form<>(example, read, other, schemaText);
    }

    /** The same form, to whose schema others refer by this name. */
    Form<T> named(String name) {
        DEFINITIONS.put(name, schemaText);
        return new Form<>(example, read, write, "{'$ref': '#/$defs/" + name + "'}");
    }

    /** The schema of a value that fits one of these. */
    static String anyOf(String... schemas) {
        List<String> different = Stream.of(schemas).distinct().toList();
        return different.size() == 1 ? schemas[0] : "{'anyOf': " + different + "}";
    }
}
