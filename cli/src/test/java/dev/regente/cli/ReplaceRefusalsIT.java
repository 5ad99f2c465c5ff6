package dev.regente.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.platform.DataDirectory;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A refused start or replacement names the likely mistake, or the step that works for this kind of node. */
class ReplaceRefusalsIT {
    @TempDir
    Path data;

    /** The directory belongs to node 2 of {@code owner}. {@code change} names a file to create, or with a minus to delete. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # owner | change                | role      | command                         | the refusal says
            sales   | sales.db              |           | node replace                    | use 'regente server replace'
            regente |                       |           | server replace                  | check --cluster. If it is right, use an empty directory
            sales   |                       |           | server replace --safety classic | Use tokens or leased
            regente | -election-term.record |           | node                            | If no other voter is left
            regente | -election-term.record | /observer | node                            | keep it, and start the node again
            """)
    void refusalNamesTheNextStep(String owner, String change, String role, String command, String expected)
            throws Exception {
        try (DataDirectory directory = DataDirectory.open(data, owner, NodeId.of(2))) {
            directory.openRecordStore("election-term").close();
        }
        if (change != null && change.startsWith("-")) {
            Files.delete(data.resolve(change.substring(1)));
        } else if (change != null) {
            Files.createFile(data.resolve(change));
        }
        String peers = LoopbackPorts.peers(2) + (role == null ? "" : role);
        String[] arguments = Stream.concat(
                        Stream.of(command.split(" ", -1)), Stream.of("--id=2", "--peers=" + peers, "--data=" + data))
                .toArray(String[]::new);

        PrintStream standardError = System.err;
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        System.setErr(new PrintStream(errors, true, UTF_8));
        try {
            assertThat(Main.runCommand(arguments, System.out, System.err)).isEqualTo(2);
        } finally {
            System.setErr(standardError);
        }
        assertThat(errors.toString(UTF_8)).contains(expected);
    }
}
