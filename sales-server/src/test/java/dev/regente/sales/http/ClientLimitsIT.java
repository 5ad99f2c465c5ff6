package dev.regente.sales.http;

import static dev.regente.sales.http.HttpFixture.ANA;
import static dev.regente.sales.http.HttpFixture.JOAO;
import static dev.regente.sales.http.HttpFixture.LUCAS;
import static dev.regente.sales.http.HttpFixture.login;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.http.HttpFixture.Answer;
import dev.regente.sales.http.access.AccountLimits;
import dev.regente.sales.http.access.AddressRange;
import dev.regente.sales.http.access.RateLimit;
import dev.regente.sales.http.access.RequestLimits;
import dev.regente.sales.http.node.AccountRules;
import dev.regente.sales.http.routing.RequestForwarder;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a client exhausts only its own login and account limits, even when it goes through a follower. */
class ClientLimitsIT {
    @TempDir
    Path dir;

    @TempDir
    Path other;

    /** Behind a proxy on this machine, which names the client, as the tests do in its place. */
    private static HttpSettings behindProxy(Optional<RateLimit> newAccounts) {
        return new HttpSettings(
                "127.0.0.1",
                0,
                "127.0.0.1",
                Optional.empty(),
                Optional.empty(),
                new RequestLimits(Optional.empty(), Optional.empty(), Optional.empty(), newAccounts),
                List.of(AddressRange.parse("127.0.0.0/8"), AddressRange.parse("10.9.0.0/16")),
                false,
                HttpFixture.MAX_HOLD);
    }

    private static HttpFixture server(Path dir) {
        return new HttpFixture(dir, HttpFixture.OPEN, behindProxy(Optional.empty()));
    }

    private static Answer send(HttpFixture server, String client, String path, String token, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.uri(path))
                .header("X-Forwarded-For", client)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        return server.send(request.build());
    }

    /** Guesses until this client may not go on; returns how many passwords it tried. */
    private static int guess(HttpFixture server, String client, String path) {
        for (int i = 0; ; i++) {
            Answer answer = send(server, client, path, null, login(String.format("%011d", i), "wrong"));
            if (answer.status() != 401) {
                assertThat(answer.reason()).isEqualTo("too-many-attempts");
                assertThat(answer.detail()).contains("from this address");
                assertThat(answer.response().headers().firstValue("Retry-After"))
                        .isPresent();
                return i;
            }
        }
    }

    @Test
    void wrongPasswordsOfOneClientStopNobodyElse() {
        try (HttpFixture server = server(dir)) {
            assertThat(guess(server, "192.0.2.1", "/api/session")).isEqualTo(AccountLimits.WRONG_PASSWORDS.burst());
            assertThat(send(server, "192.0.2.1", "/api/session", null, login(ANA, "demo"))
                            .status())
                    .isEqualTo(429);
            assertThat(send(server, "192.0.2.2", "/api/session", null, login(ANA, "demo"))
                            .status())
                    .isEqualTo(200);
            assertThat(send(server, "192.0.2.2, 192.0.2.1, 10.9.0.1", "/api/session", null, login(ANA, "demo"))
                            .status())
                    .as("what a client writes before the address that the proxies saw is not believed")
                    .isEqualTo(429);
            server.clock.now = server.clock.now.plus(Duration.ofMinutes(1));
            assertThat(guess(server, "192.0.2.1", "/api/session")).isEqualTo(10);
        }
    }

    @Test
    void correctPasswordsAreNotLimited() {
        try (HttpFixture server = server(dir)) {
            for (int i = 0; i < 2 * AccountLimits.WRONG_PASSWORDS.burst(); i++) {
                assertThat(send(server, "192.0.2.1", "/api/session", null, login(ANA, "demo"))
                                .status())
                        .isEqualTo(200);
            }
        }
    }

    /** The coordinator sees one address for all clients of a follower, which therefore counts them. */
    @Test
    void clientsOfFollowerCountThere() {
        try (HttpFixture coordinator = server(dir);
                HttpFixture follower = server(other)) {
            follower.log.follow(coordinator.uri("/"));
            int burst = AccountLimits.WRONG_PASSWORDS.burst();
            assertThat(guess(follower, "192.0.2.1", "/api/session?forward=true"))
                    .isEqualTo(burst);
            assertThat(guess(follower, "192.0.2.2", "/api/session?forward=true"))
                    .isEqualTo(burst);
            assertThat(send(follower, "192.0.2.3", "/api/session?forward=true", null, login(ANA, "demo"))
                            .status())
                    .isEqualTo(200);
            Answer pretender = coordinator.send(HttpRequest.newBuilder(coordinator.uri("/api/session"))
                    .header("X-Forwarded-For", "192.0.2.9")
                    .header(RequestForwarder.HOPS_HEADER, "1")
                    .header(RequestForwarder.SECRET_HEADER, "0000000000000000")
                    .POST(HttpRequest.BodyPublishers.ofString(login(JOAO, "wrong")))
                    .build());
            assertThat(pretender.status()).isEqualTo(401);
            assertThat(guess(coordinator, "192.0.2.9", "/api/session"))
                    .as("a client that claims to be a node is counted")
                    .isEqualTo(burst - 1);
        }
    }

    private static String account(int number, String role) {
        return String.format(
                "{\"cpf\": \"%011d\", \"name\": \"Eva\", \"birthYear\": 1980, \"password\": \"secret\", \"role\":"
                        + " \"%s\"}",
                number, role);
    }

    @Test
    void newAccountsAreFewUnlessManagerOpensThem() {
        try (HttpFixture server =
                new HttpFixture(dir, HttpFixture.OPEN, behindProxy(Optional.of(RateLimit.parse("5/m:3"))))) {
            String seller = server.logIn(ANA);
            String manager = server.logIn(LUCAS);
            assertThat(send(server, "192.0.2.1", "/api/users", null, "{}").status())
                    .as("a mistake does not count")
                    .isEqualTo(400);
            for (int i = 0; i < 3; i++) {
                assertThat(send(server, "192.0.2.1", "/api/users", i == 0 ? seller : null, account(i, "seller"))
                                .status())
                        .isEqualTo(201);
            }
            for (String token : new String[] {null, seller}) {
                Answer refused = send(server, "192.0.2.1", "/api/users", token, account(9, "seller"));
                assertThat(refused.status()).isEqualTo(429);
                assertThat(refused.detail()).contains("new accounts");
            }
            assertThat(send(server, "192.0.2.2", "/api/users", null, account(3, "seller"))
                            .status())
                    .isEqualTo(201);
            for (int i = 4; i < 10; i++) {
                assertThat(send(server, "192.0.2.1", "/api/users", manager, account(i, "seller"))
                                .status())
                        .isEqualTo(201);
            }
        }
    }

    @Test
    void onlyManagersOpenAccountsIfOperatorSaysSo() {
        AccountRules closed = new AccountRules(false, false, true);
        try (HttpFixture server = new HttpFixture(dir, closed, behindProxy(Optional.empty()))) {
            Answer refused = server.post("/api/users", null, account(1, "seller"));
            assertThat(refused.status()).isEqualTo(403);
            assertThat(refused.reason()).isEqualTo("registration-closed");
            assertThat(server.post("/api/users", server.logIn(ANA), account(1, "seller"))
                            .reason())
                    .isEqualTo("not-a-manager");
            String manager = server.logIn(LUCAS);
            assertThat(server.post("/api/users", manager, account(1, "seller")).status())
                    .isEqualTo(201);
        }
    }

    @Test
    void followerRefusesAccountsThatItsCoordinatorWouldOpen() {
        try (HttpFixture server =
                        new HttpFixture(dir, new AccountRules(false, false, true), behindProxy(Optional.empty()));
                HttpFixture open = server(other)) {
            String seller = server.logIn(ANA);
            String manager = server.logIn(LUCAS);
            server.log.follow(open.uri("/"));
            String path = "/api/users?forward=true";
            String account = account(1, "seller");

            assertThat(server.post(path, null, account).reason()).isEqualTo("registration-closed");
            assertThat(server.post(path, seller, account).reason()).isEqualTo("not-a-manager");
            assertThat(server.post(path, open.logIn(ANA), account).reason())
                    .as("a seller's session that has not been replicated yet")
                    .isEqualTo("session-unknown");
            assertThat(server.post("/api/users", manager, account).status()).isEqualTo(307);
            assertThat(open.post("/api/users", null, account).status()).isEqualTo(201);
        }
    }

    /** A database with sample data may later be served to other machines. */
    @Test
    void publishedPasswordIsRefusedWhereOthersReachTheServer() {
        AccountRules reachable = new AccountRules(false, true, false);
        try (HttpFixture server = new HttpFixture(dir, reachable, behindProxy(Optional.empty()));
                HttpFixture local = server(other)) {
            for (String cpf : new String[] {LUCAS, ANA}) {
                Answer refused = server.post("/api/session", null, login(cpf, "demo"));
                assertThat(refused.status()).isEqualTo(403);
                assertThat(refused.reason()).isEqualTo("sample-password");
            }
            server.log.follow(local.uri("/"));
            assertThat(server.post("/api/session?forward=true", null, login(LUCAS, "demo"))
                            .reason())
                    .as("also if the coordinator would accept it")
                    .isEqualTo("sample-password");
        }
    }
}
