package dev.regente.cli;

import static dev.regente.cli.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.kit.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code regente node members}, {@code add} and {@code remove}, as operators type them. */
class MembersCommandIT {
    @Test
    void nodesComeAndGo(@TempDir Path directory) throws Exception {
        String all = FreePorts.peers(4);
        String[] each = all.split(",");
        String first = String.join(",", each[0], each[1], each[2]);
        List<Election> nodes = new ArrayList<>();
        try {
            for (int id = 1; id <= 4; id++) {
                nodes.add(Election.builder("regente")
                        .node(id)
                        .peers(id == 4 ? all + "/observer" : first)
                        .data(directory.resolve("n" + id))
                        .build()
                        .start());
            }
            assertThat(run(0, "node", "add", each[3], "--peers", first)).contains("waiting: n4 ", "done", "4    voter");
            Votes.awaitThree(directory, "n");
            // the removed node runs on, and is asked first
            assertThat(run(0, "node", "remove", "2", "--peers", each[1]))
                    .contains("done", "voters: 3; the cluster survives the loss of 1")
                    .doesNotContain("2    voter");
            nodes.get(1).close();
            assertThat(run(0, "node", "members", "--peers", each[1] + "," + each[3]))
                    .as("the first one is dead")
                    .contains("1    voter", "3    voter", "4    voter", "leads");
            assertThat(run(0, "node", "remove", "9", "--peers", first)).contains("node 9 is not a member");
            assertThat(run(1, "node", "add", "9" + each[0].substring(1), "--peers", first))
                    .contains("n1 is at");
        } finally {
            nodes.forEach(Election::close);
        }
    }

    @Test
    void wrongUseNamesTheRemedy() {
        String peers = "1=127.0.0.1:1";
        assertThat(run(2, "node", "add", "--peers", peers))
                .contains("the action 'add' needs a NODE argument, such as 4=10.0.0.4:7101");
        assertThat(run(2, "node", "remove", "4=x:1", "--peers", peers))
                .contains("is not a valid argument of remove: give, for example, 2");
        assertThat(run(2, "node", "members", "3", "--peers", peers))
                .contains("the action 'members' takes no NODE argument");
        assertThat(run(2, "node", "member")).contains("'member' is not an action: use members, add,");
        assertThat(run(2, "node", "add", "4=127.0.0.1", "--peers", peers)).contains("127.0.0.1");
        assertThat(run(2, "node", "move", "4=127.0.0.1:99999", "--peers", peers))
                .contains("99999");
        assertThat(run(2, "node", "members", "--peers", "nonsense")).contains("'nonsense' is not a peer");
        assertThat(run(1, "node", "members", "--peers", peers))
                .contains("no node answers; n1 at 127.0.0.1:1: connection refused");
    }
}
