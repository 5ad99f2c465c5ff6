package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionStartException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The library's own tests have no logger, so this module reads its log. */
class NamedElectionsLogTest {
    private static final String WARNING = "The tokens of each named election start again at 1";

    @TempDir
    Path directory;

    private ElectionBuilder describe(String data) {
        return Election.builder("orders")
                .node(1)
                .peers("1=127.0.0.1:0")
                .withoutWarmUp()
                .data(directory.resolve(data));
    }

    private String readLogOfBuildNode(String data) throws ElectionStartException {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            describe(data).buildNode().start().close();
        } finally {
            System.setErr(before);
        }
        return log.toString(StandardCharsets.UTF_8);
    }

    @Test
    void switchFromOneElectionWarnsOnceThatTokensStartAgain() throws ElectionStartException {
        describe("used").build().start().close();

        assertThat(readLogOfBuildNode("used")).contains(WARNING);
        assertThat(readLogOfBuildNode("used")).doesNotContain(WARNING);
        assertThat(readLogOfBuildNode("new")).doesNotContain(WARNING);
    }
}
