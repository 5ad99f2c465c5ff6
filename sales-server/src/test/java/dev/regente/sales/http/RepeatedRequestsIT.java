package dev.regente.sales.http;

import static dev.regente.sales.http.HttpFixture.ANA;
import static dev.regente.sales.http.HttpFixture.LUCAS;
import static dev.regente.sales.http.HttpFixture.login;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.domain.SalesMachine;
import dev.regente.sales.http.HttpFixture.Answer;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The attempts of one request carry the same key, and have one effect. */
class RepeatedRequestsIT {
    private static Answer post(HttpFixture server, String path, String key, String token, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.uri(path))
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        return server.send((token == null ? request : request.header("Authorization", "Bearer " + token)).build());
    }

    @Test
    void wrongLoginCountsOnceButAnotherPasswordUnderItsKeyCountsToo(@TempDir Path directory) {
        try (HttpFixture server = new HttpFixture(directory)) {
            for (int typed = 1; typed <= SalesMachine.LOCK_AFTER; typed++) {
                for (int attempt = 0; attempt < 2; attempt++) {
                    assertThat(post(server, "/api/session", "key", null, login(ANA, "wrong" + typed))
                                    .reason())
                            .as("password %d", typed)
                            .isEqualTo(typed < SalesMachine.LOCK_AFTER ? "wrong-login" : "account-locked");
                }
            }
        }
    }

    @Test
    void repeatedStepOfAnImportGetsTheFirstCount(@TempDir Path directory) {
        try (HttpFixture server = new HttpFixture(directory)) {
            String manager = server.logIn(LUCAS);
            String seller = server.logIn(ANA);
            String sale = HttpFixture.sale("s", "martins-1", "1");
            server.post(
                    "/api/batches",
                    seller,
                    "{\"id\": \"b\", \"import\": \"i\", \"file\": \"f\", \"sales\": [" + sale + "]}");
            String reason = "{\"reason\": \"wrong\"}";
            for (String path : List.of("/api/imports/i/void", "/api/imports/i/restore")) {
                assertThat(List.of("one", "one", "two"))
                        .map(key -> post(server, path, key, manager, reason)
                                .json()
                                .path("changed")
                                .asInt(-1))
                        .containsExactly(1, 1, 0);
                assertThat(post(server, path, "one", seller, reason).status()).isEqualTo(403);
            }
        }
    }
}
