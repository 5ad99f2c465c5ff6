package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.judge.LabTestRunner;
import dev.regente.labs.text.LocalizedTexts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The labs' page tells teachers how to change a lab so that public solutions fail. */
@Tag("slow")
class ChangedLabTest {
    private static final Path RING = Path.of(System.getProperty("regente.home", "../.."), "docs/labs/ring");

    private static int points(Lab lab, String source) throws Exception {
        LabTestRunner judge = new LabTestRunner(
                lab,
                Course.compile(List.of(source), "Ring", new LocalizedTexts(false))
                        .createLocalFactory());
        return lab.tests().stream()
                .mapToInt(test -> judge.runTest(test, 1).points())
                .sum();
    }

    @Test
    void lowestNodeLeadsInChangedRing(@TempDir Path copy) throws Exception {
        Path directory = copy.resolve("my-ring");
        assertThat(new CommandLine(new LabCommand()).execute("copy", RING.toString(), directory.toString()))
                .isZero();
        Path tests = directory.resolve("lab.yaml");
        Files.writeString(tests, Files.readString(tests).replace("leader: highest", "leader: lowest"));
        Path project = copy.resolve("for students");
        assertThat(new CommandLine(new LabCommand()).execute("new", directory.toString(), project.toString()))
                .isZero();
        assertThat(project.resolve("lab/lab.yaml")).content().contains("lowest").doesNotContain("highest\n");
        Lab lab = Lab.read(LabFiles.find(directory.toString()));
        String solution = Course.solution("ring");
        assertThat(points(lab, solution)).isLessThan(20);
        assertThat(points(lab, solution.replace("candidate > own", "candidate < own")))
                .isEqualTo(lab.totalPoints());
    }
}
