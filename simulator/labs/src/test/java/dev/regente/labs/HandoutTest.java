package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.labs.project.PythonProjectGenerator;
import dev.regente.labs.source.PythonSource;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.process.PythonInstallation;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A lab can be solved from its handout: the task or the starter code names all of Regente that the solution uses. */
class HandoutTest {
    private static final String JAVA_CALL = "(\\w+)\\(";
    private static final String PYTHON_USE = "(?:self\\.|def |`(?=on_))(\\w+)";

    static Stream<Arguments> handouts() {
        return Course.labs().stream().flatMap(lab -> Stream.of(Arguments.of(lab, "en"), Arguments.of(lab, "pt")));
    }

    @ParameterizedTest
    @MethodSource("handouts")
    void javaHandoutNamesWhatTheSolutionCalls(String lab, String language) throws IOException {
        String solution = Course.solution(lab);
        Set<String> used = find(JAVA_CALL, solution.replace(".values()", ""));
        used.retainAll(listJavaApi());
        // The solution's own methods, and those of the JDK's collections, may have the names of Regente's.
        used.removeAll(find("private [\\w<>. ]+ (\\w+)\\(", solution));
        used.removeAll(Set.of("get", "of", "equals", "toString", "hashCode"));
        String task = Course.files(lab).readRequired(language + "/README.md");
        String starter = Course.files(lab).readStarter(Course.lab(lab).kernel(), LocalizedTexts.forLanguage(language));
        Set<String> named = find(JAVA_CALL, task + starter);
        named.addAll(find("(\\w+)`", task));
        // A field of a message is called by its name in the record's declaration.
        named.addAll(find("(\\w+)[,)]", String.join("", find("record \\w+(\\([^)]*\\))", solution))));
        assertThat(used).hasSizeGreaterThan(4).isSubsetOf(named);
    }

    @ParameterizedTest
    @MethodSource("handouts")
    void pythonHandoutNamesWhatTheSolutionUses(String lab, String language) throws IOException {
        String kernel = Course.lab(lab).kernel();
        String file = PythonSource.fileNameOf(kernel);
        String module = PythonInstallation.readModuleSource();
        int node = module.indexOf("\nclass Node:");
        Set<String> used = find(PYTHON_USE, Course.text("/" + lab + "/" + file));
        used.retainAll(find(
                "(?m)^    (?:def )?([a-z]\\w+)[(:]", module.substring(node, module.indexOf("\nclass ", node + 1))));
        Map<String, String> project =
                PythonProjectGenerator.generateFiles(Course.files(lab), kernel, LocalizedTexts.forLanguage(language));
        assertThat(used)
                .hasSizeGreaterThan(4)
                .isSubsetOf(find(PYTHON_USE, project.get("README.md") + project.get(file)));
    }

    private static Set<String> listJavaApi() {
        Set<String> names = new TreeSet<>();
        for (Class<?> type : new Class<?>[] {
            AlgorithmKernel.class,
            Setting.class,
            Host.class,
            Event.class,
            Event.Handler.class,
            NodeId.class,
            Restored.class,
            StateFields.class,
            Value.class,
            Value.Rec.class,
            Value.Seq.class,
            ElectionNotice.class,
            Sale.class
        }) {
            Stream.of(type.getDeclaredMethods())
                    .filter(method -> !Modifier.isPrivate(method.getModifiers()))
                    .forEach(method -> names.add(method.getName()));
            Stream.of(type.getDeclaredClasses()).forEach(nested -> names.add(nested.getSimpleName()));
        }
        return names;
    }

    private static Set<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
