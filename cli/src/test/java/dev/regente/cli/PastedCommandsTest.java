package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The commands of pages and help texts mean the same in bash and in interactive zsh, the shell of macOS. */
class PastedCommandsTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```(\\w*)\\R(.*?)^ *```|`([^`\n]+)`");
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)^ *([A-Z_]+=|([^\\s=]*regente|mvn|javac?|python3|git|curl|kubectl|docker|openssl|keytool|systemctl|apt|sudo|tar|kill|export|echo|cd|for) )");
    private static final Pattern QUOTED = Pattern.compile("(?s)<<'?(\\w+).*?\n\\1|'[^']*'|\"[^\"]*\"|\\\\.");
    private static final Pattern READ_DIFFERENTLY = Pattern.compile("""
            (?<!\\S)\\#.*                    # a comment becomes arguments
            | (?<!\\$)\\?\\S* | \\[\\S+]     # a pattern that matches no file is an error
            | (=|-cp\\s)\\S*\\*
            | \\bin\\s\\$\\{?\\w+            # a variable is not split into words
            | \\b(\\w+)=WORDS(?s:.*)\\$\\2\\b
            | \\$\\w+:[aAcehlPqQrstu]        # a modifier of the variable
            | \\s=\\S+                       # the path of a program
            """, Pattern.COMMENTS);

    private static List<String> findInCommands(String commands) {
        String unquoted =
                QUOTED.matcher(commands).replaceAll(text -> text.group().contains(" ") ? "WORDS" : "WORD");
        return READ_DIFFERENTLY
                .matcher(unquoted)
                .results()
                .map(found ->
                        found.group() + " in " + commands.lines().findFirst().orElseThrow())
                .toList();
    }

    private static List<String> findInMarkdown(String text) {
        List<String> found = new ArrayList<>();
        for (Matcher code = CODE.matcher(text); code.find(); ) {
            String language = code.group(1) == null ? "" : code.group(1);
            String block = code.group(1) == null ? code.group(3) : code.group(2);
            if (block.stripLeading().startsWith("$ ")) {
                block.lines()
                        .filter(line -> line.strip().startsWith("$ "))
                        .forEach(line -> found.addAll(findInCommands(line)));
            } else if (language.matches("sh|bash|shell")
                    || (language.isEmpty() && COMMAND.matcher(block).find())) {
                found.addAll(findInCommands(block));
            }
        }
        return found;
    }

    /** The labs' projects get their pages from {@code docs/labs}; other generated pages are text blocks in the sources. */
    @Test
    void pagesCanBePasted() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : Checkout.files("")) {
            if (file.toString().matches(".*(\\.md|src.main.*\\.java)")) {
                String text = Files.readString(file);
                if (file.toString().endsWith(".md") || text.contains("```")) {
                    findInMarkdown(text).forEach(problem -> found.add(file + ": " + problem));
                }
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void examplesOfHelpTextsCanBePasted() {
        List<String> examples = new ArrayList<>();
        Commands.byName().values().forEach(command -> {
            UsageMessageSpec help = command.getCommandSpec().usageMessage();
            Stream.of(help.header(), help.description(), help.footer())
                    .flatMap(lines -> String.join("\n", lines)
                            .replace("%n", "\n")
                            .replace("\\\n", "")
                            .lines())
                    .filter(line -> COMMAND.matcher(line.replaceFirst("^Examples?:", ""))
                            .find())
                    .forEach(examples::add);
        });
        assertThat(examples)
                .hasSizeGreaterThan(5)
                .flatMap(PastedCommandsTest::findInCommands)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "regente lab new ring # creates a project",
                "# first\nmvn verify",
                "$ regente sim list # all\noutput",
                "N=1 # this machine",
                "for N in $NODES; do echo $N; done",
                "OPTIONS='--id 1'\nregente node $OPTIONS",
                "curl http://localhost/api/sales?forward=true",
                "regente sim run a.yaml --set starters=[1,2]",
                "mvn test -Dtest=Ring*",
                "java -cp lib/* Worker.java",
                "docker pull $IMAGE:latest",
                "echo =ls"
            })
    void eachDifferenceIsFound(String commands) {
        assertThat(findInMarkdown("```\n" + commands + "\n```\n")).hasSize(1);
    }
}
