package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import dev.regente.election.Election;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Compares the published libraries and the commands with their listings in {@code docs/api}, so that each change shows in
 * a diff.
 */
class PublicApiTest {
    private static final Path LISTINGS = Checkout.ROOT.resolve("docs/api");
    private static final Path MODULE = Checkout.ROOT.resolve("election-lib");

    private static List<PublishedLibrary> libraries;

    @BeforeAll
    static void readLibraries() throws IOException {
        libraries = PublishedLibrary.readAll();
    }

    @Test
    void listingsAreUpToDate() throws IOException {
        Map<String, List<String>> listings = new TreeMap<>();
        libraries.forEach(library -> listings.put(library.artifact() + ".txt", library.toListing()));
        listings.put("commands.txt", listCommands());

        List<String> differences = new ArrayList<>();
        for (Map.Entry<String, List<String>> listing : listings.entrySet()) {
            Path file = LISTINGS.resolve(listing.getKey());
            if (Boolean.getBoolean("regente.docs.rewrite")) {
                Files.writeString(file, String.join("\n", listing.getValue()) + "\n");
            }
            if (!Files.exists(file) || !Files.readAllLines(file).equals(listing.getValue())) {
                differences.add(listing.getKey());
            }
        }
        assertThat(differences)
                .as("outdated in docs/api; run this, and read the diff:"
                        + " mvn -pl cli -am test -Dtest=PublicApiTest -Dregente.docs.rewrite=true")
                .isEmpty();
        assertThat(LISTINGS.toFile().list((_, name) -> !name.startsWith(".")))
                .containsExactlyInAnyOrderElementsOf(listings.keySet());
    }

    @Test
    void publishedSignaturesMentionOnlyPublishedTypes() {
        Set<String> published = publishedTypes().map(ApiType::name).collect(Collectors.toSet());
        // ElectionNotice is listed for the labs, which use only some of its records; the Javadoc does not show it.
        assertThat(publishedTypes()
                        .filter(type -> !type.name().endsWith(".ElectionNotice"))
                        .flatMap(type -> type.findMentionedTypes().stream()
                                .filter(mentioned -> !published.contains(mentioned))
                                .map(mentioned -> type.name() + " mentions " + mentioned)))
                .as("change the signature, or publish the type: the simulator's POMs list theirs")
                .isEmpty();
    }

    /** Users begin with the code of the manual, and students with the starters of the labs. */
    @Test
    void manualAndStartersNameOnlyPublishedTypes() throws IOException {
        Pattern name = Pattern.compile("dev\\.regente\\.(election|kit|sim)\\.[a-z.]*[A-Z]\\w*");
        Path docs = Checkout.ROOT.resolve("docs");
        Set<String> named = new TreeSet<>();
        for (String ending : List.of(".md", ".java")) {
            for (Path file : Checkout.files(ending)) {
                if (file.startsWith(docs) && !file.startsWith(docs.resolve("internals"))) {
                    name.matcher(Files.readString(file)).results().forEach(found -> named.add(found.group()));
                }
            }
        }
        assertThat(named)
                .contains("dev.regente.sim.algorithm.paper.AlgorithmKernel")
                .isSubsetOf(publishedTypes().map(ApiType::name).toList());
    }

    private static List<String> listCommands() {
        List<String> lines = new ArrayList<>();
        new TreeMap<>(Commands.byName()).forEach((name, command) -> {
            lines.add(name);
            command.getCommandSpec().args().stream()
                    .filter(argument ->
                            !(argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp())))
                    .map(argument -> "  " + describe(argument))
                    .sorted()
                    .forEach(lines::add);
        });
        return lines;
    }

    private static String describe(ArgSpec argument) {
        StringJoiner words = new StringJoiner(" ");
        words.add(
                argument instanceof OptionSpec option
                        ? String.join(", ", option.names())
                        : "<" + ((PositionalParamSpec) argument).index().min() + ">");
        Iterable<String> values = argument.completionCandidates();
        if (argument.arity().max() > 0) {
            words.add(values == null ? argument.paramLabel() : String.join("|", values));
        }
        if (argument.required() && argument.group() == null) { // of a group, one is enough
            words.add("(required)");
        }
        return words.toString();
    }

    /** The overview has each type of the main package, and each other package as a whole. */
    @Test
    void overviewOfTheJavadocHasTheWholeApi() throws Exception {
        String main = Election.class.getPackageName();
        SortedSet<String> expected = exported();
        expected.remove(main);
        publishedTypes().filter(type -> type.packageName().equals(main)).forEach(type -> expected.add(type.name()));
        expected.addAll(
                List.of(main + ".kernel.NodeId", main + ".kernel.Explanation", main + ".kernel.ClockComparison"));
        String overview = Files.readString(MODULE.resolve("src/main/javadoc/overview.html"));
        assertThat(Pattern.compile("\\{@link ([\\w.]+)}")
                        .matcher(overview)
                        .results()
                        .map(link -> link.group(1))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private static Stream<ApiType> publishedTypes() {
        return libraries.stream().flatMap(library -> library.types().stream());
    }

    private static SortedSet<String> exported() throws IOException {
        try (InputStream in = Files.newInputStream(MODULE.resolve("target/classes/module-info.class"))) {
            return ModuleDescriptor.read(in).exports().stream()
                    .filter(export -> !export.isQualified())
                    .map(ModuleDescriptor.Exports::source)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    @Test
    void exportedTypesAndMembersHaveJavadoc() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<Path> sources = new ArrayList<>();
        for (String name : exported()) {
            try (Stream<Path> all = Files.list(MODULE.resolve("src/main/java").resolve(name.replace('.', '/')))) {
                all.filter(path -> path.toString().endsWith(".java")).sorted().forEach(sources::add);
            }
        }
        assertThat(sources).hasSizeGreaterThan(30);
        List<String> undocumented = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, Locale.ROOT, null)) {
            Iterable<? extends JavaFileObject> units = files.getJavaFileObjectsFromPaths(sources);
            JavacTask task = (JavacTask) compiler.getTask(null, files, null, List.of("-proc:none"), null, units);
            DocTrees docs = DocTrees.instance(task);
            for (CompilationUnitTree unit : task.parse()) {
                new Undocumented(docs, undocumented).scan(unit, null);
            }
        }
        assertThat(undocumented).as("public and without a comment").isEmpty();
    }

    private static final class Undocumented extends TreePathScanner<Void, Void> {
        private final DocTrees docs;
        private final List<String> undocumented;

        Undocumented(DocTrees docs, List<String> undocumented) {
            this.docs = docs;
            this.undocumented = undocumented;
        }

        @Override
        public Void visitClass(ClassTree type, Void none) {
            if (!isPublic(type.getModifiers(), inInterface())) {
                return null;
            }
            check(type.getSimpleName().toString());
            return super.visitClass(type, null);
        }

        @Override
        public Void visitMethod(MethodTree method, Void none) {
            boolean generated = method.getName().contentEquals("<init>")
                    && docs.getSourcePositions().getEndPosition(getCurrentPath().getCompilationUnit(), method) < 0;
            if (isPublic(method.getModifiers(), inInterface()) && !overrides(method.getModifiers()) && !generated) {
                check(method.getName().toString());
            }
            return null;
        }

        @Override
        public Void visitVariable(VariableTree field, Void none) {
            boolean component = getCurrentPath().getParentPath().getLeaf().getKind() == Tree.Kind.RECORD;
            if (isPublic(field.getModifiers(), inInterface()) && !component) {
                check(field.getName().toString());
            }
            return null;
        }

        private boolean inInterface() {
            TreePath parent = getCurrentPath().getParentPath();
            return parent != null && parent.getLeaf().getKind() == Tree.Kind.INTERFACE;
        }

        private static boolean isPublic(ModifiersTree modifiers, boolean inInterface) {
            return modifiers.getFlags().contains(javax.lang.model.element.Modifier.PUBLIC)
                    || modifiers.getFlags().contains(javax.lang.model.element.Modifier.PROTECTED)
                    || (inInterface && !modifiers.getFlags().contains(javax.lang.model.element.Modifier.PRIVATE));
        }

        private static boolean overrides(ModifiersTree modifiers) {
            return modifiers.getAnnotations().stream()
                    .anyMatch(annotation ->
                            annotation.getAnnotationType().toString().equals("Override"));
        }

        private void check(String name) {
            if (docs.getDocComment(getCurrentPath()) == null) {
                undocumented.add(Path.of(getCurrentPath()
                                        .getCompilationUnit()
                                        .getSourceFile()
                                        .getName())
                                .getFileName() + ": " + name);
            }
        }
    }
}
