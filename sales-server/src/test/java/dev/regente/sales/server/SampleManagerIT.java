package dev.regente.sales.server;

import static dev.regente.sales.server.TestCluster.LUCAS;
import static dev.regente.sales.server.TestCluster.login;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.FreePorts;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Role;
import dev.regente.sales.domain.User;
import dev.regente.sales.http.access.PasswordHasher;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what happens to the sample manager when a trial's data is later served to other machines. */
class SampleManagerIT {
    private static final String ROSA = "11122233344";

    @TempDir
    Path dir;

    private SalesNode start(String peers, String... more) throws StartException {
        List<String> options = new ArrayList<>(List.of(
                "--id=1",
                "--peers=" + peers,
                "--http=127.0.0.1:0",
                "--data=" + dir,
                TestCluster.ALONE,
                "--no-rehearsal"));
        options.addAll(List.of(more));
        return SalesNode.start(NodeSettings.parse(options.toArray(String[]::new)));
    }

    private static TestCluster.Answer logIn(SalesNode node, String cpf, String password) throws Exception {
        URI session = URI.create("http://127.0.0.1:" + node.httpPort() + "/api/session");
        return TestCluster.ask(session, "POST", null, login(cpf, password));
    }

    @Test
    void operatorsManagerTakesItsPlace() throws Exception {
        String peers = FreePorts.peers(1);
        try (SalesNode node = start(peers, "--demo-data")) {
            await("the sample manager logs in", () -> logIn(node, LUCAS, "demo").status() == 200);
        }
        User rosa = new User(new Cpf(ROSA), "Rosa", 1970, Role.MANAGER, PasswordHasher.hashBlocking(4, "secret"));
        new FirstManagerFile(dir).write(new Command.FirstManager(rosa, 1));
        try (SalesNode node = start(peers, "--advertise=https://sales.example.org")) {
            await("the new manager logs in", () -> logIn(node, ROSA, "secret").status() == 200);
            assertThat(logIn(node, LUCAS, "demo").body().path("reason").asText())
                    .isEqualTo("sample-password");
            assertThat(node.database()
                            .read(view -> view.findUser(new Cpf(LUCAS)))
                            .orElseThrow()
                            .isClosed())
                    .isTrue();
        }
    }
}
