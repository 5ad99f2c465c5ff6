package dev.regente.bench.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.bench.election.FailoverTrials.Kind;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.Timings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class SlowTrialRecorderTest {
    @Command(name = "bench")
    static final class Bench {}

    @Test
    void onlyFailOversOfMoreThanFiveTimesTheMedianAreTold() throws IOException {
        SlowTrialRecorder slow = new SlowTrialRecorder();
        Timings all = new Timings();
        for (int millis : new int[] {10, 10, 10, 50, 51}) {
            slow.onTrialStarted();
            all.add(millis);
            slow.onTrialFinished(millis, "; event " + millis);
        }
        StringWriter out = new StringWriter();
        CommandLine line = new CommandLine(new Bench()).setOut(new PrintWriter(out));
        line.parseArgs();
        slow.reportOutliers(MarkdownReport.of(line.getCommandSpec(), null), new Kind("ring", "tokens", 3, "kill"), all);
        assertThat(out.toString().replace(System.lineSeparator(), "\n"))
                .startsWith("\n51 ms, ring of 3 nodes, kill: longest stall of the machine ")
                .endsWith(" ms; event 51\n")
                .doesNotContain("event 50");
    }

    @Test
    void commandOfTheUserGetsNumberAddressesAndDirectory() {
        assertThat(NodeCommandFactory.createUserCommand(" java -jar app.jar  --id={id} --peers={peers} {data} ")
                        .buildCommandLine(2, "1=a:1,2=b:2", java.nio.file.Path.of("d", "n2")))
                .containsExactly(
                        "java",
                        "-jar",
                        "app.jar",
                        "--id=2",
                        "--peers=1=a:1,2=b:2",
                        java.nio.file.Path.of("d", "n2").toString());
    }
}
