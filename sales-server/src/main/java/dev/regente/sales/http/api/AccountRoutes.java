package dev.regente.sales.http.api;

import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.InputValidation;
import dev.regente.sales.domain.Role;
import dev.regente.sales.domain.SalesState;
import dev.regente.sales.domain.Session;
import dev.regente.sales.domain.User;
import dev.regente.sales.http.access.PasswordHasher;
import dev.regente.sales.http.access.RateLimit;
import dev.regente.sales.http.access.TokenBuckets;
import dev.regente.sales.http.exchange.AuthenticatedUser;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.JsonBody;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.QueryParameters;
import dev.regente.sales.http.exchange.Reply;
import dev.regente.sales.http.exchange.ResponseJson;
import dev.regente.sales.http.exchange.RouteTable;
import dev.regente.sales.http.node.RouteContext;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** HTTP routes for accounts, passwords and sessions. An account is identified by its owner's {@linkplain Cpf CPF}. */
public final class AccountRoutes {
    private static final int TOKEN_BYTES = 32;
    /**
     * The number of failed logins that are allowed in quick succession for one CPF. After these, one further attempt is
     * allowed every 30 seconds.
     */
    public static final int MAX_FAILURES = 10;

    private final RouteContext services;
    private final SalesGateway api;
    private final PasswordHasher passwords;
    /** Failed logins for each CPF, from all clients together. An attempt counts as failed until it succeeds. */
    private final TokenBuckets<Cpf> failedLogins =
            new TokenBuckets<>(new RateLimit(MAX_FAILURES / 300.0, MAX_FAILURES));

    private final SecureRandom random = new SecureRandom();

    public AccountRoutes(RouteContext services, SalesGateway api, PasswordHasher passwords) {
        this.services = services;
        this.api = api;
        this.passwords = passwords;
    }

    // ---- sessions

    /**
     * Wraps the login route so that the demo users cannot log in with their publicly documented password if this node
     * is reachable from other machines. The check runs on every node that the request passes through, because the
     * coordinator itself may listen on loopback only.
     */
    public RouteTable.Route rejectSampleLogins(RouteTable.Route route) {
        return services.accounts().sampleLogins()
                ? route
                : exchange -> {
                    JsonBody body = JsonBody.of(exchange, "cpf", "password");
                    if (DemoData.isSampleLogin(Cpf.parse(body.requireText("cpf")), body.requireText("password"))) {
                        throw Problem.of(
                                403,
                                "sample-password",
                                "the sample users' password is public, so it is refused on a server"
                                        + " that other machines can reach. Ask a manager to set a new"
                                        + " password, or change it on a node that listens only on loopback");
                    }
                    return route.answer(exchange);
                };
    }

    /** {@code POST /api/session {cpf, password}}: checks the password and opens a session. */
    public CompletionStage<Reply> logIn(ClientExchange exchange) {
        JsonBody body = JsonBody.of(exchange, "cpf", "password");
        Cpf cpf = Cpf.parse(body.requireText("cpf"));
        String password = body.requireText("password");
        Optional<User> known = services.database().read(view -> view.findUser(cpf));
        // This node's data may be too old to have the account, so read again once it is up to date.
        CompletionStage<Optional<User>> account = known.isPresent()
                ? CompletableFuture.completedFuture(known)
                : api.readLinearizable(view -> view.findUser(cpf));
        return account.thenCompose(user -> checkPassword(exchange, cpf, user, password)
                .thenCompose(matched -> openSession(cpf, user.orElseThrow().passwordHash())));
    }

    /**
     * Checks a user's password. The returned stage fails if the password is wrong. A locked account is rejected before
     * any hashing is done, and a wrong password for an open account is recorded in the replicated log.
     */
    private CompletionStage<Void> checkPassword(
            ClientExchange exchange, Cpf cpf, Optional<User> user, String password) {
        failedLogins.countAttempt(cpf, services.clock(), "failed logins with this CPF");
        checkNotLocked(services.database()
                .read(view -> view.findLoginFailures(cpf))
                .map(SalesState.LoginFailures::lockedUntilMillis)
                .orElse(0L));
        // A closed account must be indistinguishable from a missing one.
        Optional<User> open = user.filter(found -> !found.isClosed());
        return passwords
                .matches(password, open.map(User::passwordHash).orElse(null))
                .thenCompose(matches -> {
                    if (matches) {
                        failedLogins.remove(cpf);
                        return CompletableFuture.completedFuture(null);
                    }
                    if (open.isEmpty()) {
                        throw createWrongLoginProblem();
                    }
                    return api.submitOnce(
                                    exchange,
                                    new Command.NoteFailedLogin(cpf, api.nowMillis()),
                                    Decision.LoginNoted.class)
                            .thenApply(noted -> {
                                checkNotLocked(noted.lockedUntilMillis());
                                throw createWrongLoginProblem();
                            });
                });
    }

    private static Problem createWrongLoginProblem() {
        return Problem.of(401, "wrong-login", "the CPF or the password is wrong");
    }

    private void checkNotLocked(long lockedUntilMillis) {
        long left = lockedUntilMillis - api.nowMillis();
        if (left > 0) {
            throw Problem.rateLimited(
                    Decision.Reason.LOCKED.code(), left, "too many wrong passwords: the account is locked");
        }
    }

    /**
     * Opens a session after a successful password check.
     *
     * @param checkedHash the stored hash that the password was checked against, which is used to detect that the
     *     password was changed during the login
     */
    private CompletionStage<Reply> openSession(Cpf cpf, String checkedHash) {
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        long now = api.nowMillis();
        long expires = now + services.sessionTtl().toMillis();
        Session session = new Session(AuthenticatedUser.hashText(token), cpf, expires);
        return api.submit(new Command.OpenSession(session, now), Decision.SessionOpened.class)
                .thenCompose(opened -> {
                    if (opened.user().passwordHash().equals(checkedHash)) {
                        return CompletableFuture.completedFuture(Reply.ok(ResponseJson.newObject()
                                .put("token", token)
                                .put("name", opened.user().name())
                                .put("role", opened.user().role().code())
                                .put("cpf", cpf.digits())
                                .put("expires", ResponseJson.formatTime(expires))));
                    }
                    // The password changed during the login. A password change ends all sessions, so end the new one
                    // too.
                    return closeSession(session.tokenHash()).thenApply(closed -> {
                        throw createWrongLoginProblem();
                    });
                });
    }

    private CompletionStage<Decision.SessionClosed> closeSession(Value.Bytes session) {
        return api.submit(new Command.CloseSession(session), Decision.SessionClosed.class);
    }

    /**
     * {@code GET /api/session}: returns the logged-in user, and the current time in the time zone that the server uses
     * for the dates of sales.
     */
    public CompletionStage<Reply> getCurrentUser(ClientExchange exchange) {
        return api.read(
                exchange,
                (view, caller) -> Reply.ok(ResponseJson.fromUser(caller.user())
                        .put("now", services.formatNow())
                        .put("zone", services.zone().getId())));
    }

    /** {@code DELETE /api/session}: ends the caller's session. */
    public CompletionStage<Reply> logOut(ClientExchange exchange) {
        return api.authenticate(exchange)
                .thenCompose(caller -> closeSession(caller.session()))
                .thenApply(closed -> Reply.ok(ResponseJson.newObject().put("closed", true)));
    }

    // ---- passwords

    /**
     * {@code POST /api/session/password {current, password}}: changes the caller's password and ends the caller's other
     * sessions.
     */
    public CompletionStage<Reply> changePassword(ClientExchange exchange) {
        JsonBody body = JsonBody.of(exchange, "current", "password");
        String current = body.requireText("current");
        String next = body.requireText("password");
        PasswordHasher.checkLength(next);
        return api.authenticate(exchange).thenCompose(caller -> {
            Cpf cpf = caller.cpf();
            return checkPassword(exchange, cpf, Optional.of(caller.user()), current)
                    .thenCompose(matched -> setPassword(cpf, next, cpf, Optional.of(caller.session())));
        });
    }

    /**
     * {@code POST /api/users/{cpf}/password {password}}: lets a manager set a user's password, which also unlocks or
     * reopens the account.
     */
    public CompletionStage<Reply> resetPassword(ClientExchange exchange) {
        Cpf cpf = Cpf.parse(exchange.pathParam("cpf"));
        String next = JsonBody.of(exchange, "password").requireText("password");
        PasswordHasher.checkLength(next);
        return api.authenticateManager(exchange, "set another user's password").thenCompose(caller -> {
            checkAccountExists(cpf);
            return setPassword(cpf, next, caller.cpf(), Optional.empty());
        });
    }

    private void checkAccountExists(Cpf cpf) {
        if (services.database().read(view -> view.findUser(cpf)).isEmpty()) {
            throw Problem.of(404, Decision.Reason.UNKNOWN_USER.code(), "no account with this CPF");
        }
    }

    private CompletionStage<Reply> setPassword(Cpf cpf, String password, Cpf by, Optional<Value.Bytes> keep) {
        return passwords
                .hash(password)
                .thenCompose(hash -> api.submit(
                        new Command.ChangePassword(cpf, hash, by, keep, api.nowMillis()),
                        Decision.PasswordChanged.class))
                .thenApply(changed -> Reply.ok(ResponseJson.newObject().put("changed", true)));
    }

    // ---- accounts

    /**
     * Wraps the route that creates accounts so that, unless registration is open on this node, only a manager's request
     * passes. The check runs on every node that the request passes through, because registration may be open on the
     * coordinator.
     */
    public RouteTable.Route requireApproval(RouteTable.Route route) {
        if (services.accounts().openRegistration()) {
            return route;
        }
        return exchange -> {
            if (exchange.header("Authorization") == null) {
                throw Problem.of(
                        403, "registration-closed", "only managers may create accounts on this server; ask a manager");
            }
            Value.Bytes session = exchange.requireSessionTokenHash();
            Optional<SalesDataReader.Login> login = services.database().findLogin(session);
            if (login.isPresent()) {
                api.validateSession(session, login).requireManager("create accounts on this server");
            } else if (!services.log().isServing()) {
                throw Problem.retryLater(
                        503, "session-unknown", 1, "this node does not know the session; try again, or log in again");
            }
            return route.answer(exchange);
        };
    }

    /** {@code POST /api/users {cpf, name, birthYear, password, role}}: creates an account. */
    public CompletionStage<Reply> createAccount(ClientExchange exchange) {
        JsonBody body = JsonBody.of(exchange, "cpf", "name", "birthYear", "password", "role");
        Cpf cpf = Cpf.parse(body.requireText("cpf"));
        if (services.accounts().checkDigits() && !cpf.hasValidCheckDigits()) {
            throw Problem.of(400, "bad-cpf", "the check digits of this CPF are wrong; check it for typing errors");
        }
        String name = InputValidation.checkName("name", body.requireText("name"));
        int birthYear = InputValidation.checkBirthYear(body.requireNumber("birthYear"), services.today());
        Role role = Role.parse(body.requireText("role"));
        String password = body.requireText("password");
        PasswordHasher.checkLength(password);
        return authenticateCreator(exchange, role)
                .thenCompose(by -> passwords
                        .hash(password)
                        .thenCompose(hash -> api.submit(
                                new Command.RegisterUser(
                                        new User(cpf, name, birthYear, role, hash), by, api.nowMillis()),
                                Decision.UserRegistered.class)))
                .thenApply(registered -> new Reply(201, ResponseJson.fromUser(registered.user())));
    }

    /**
     * Checks that the caller may create an account with the given role, and returns the caller's CPF. Returns empty if
     * a seller signs up without being logged in, which is allowed only with open registration. Only a manager may
     * create a manager's account.
     */
    private CompletionStage<Optional<Cpf>> authenticateCreator(ClientExchange exchange, Role role) {
        boolean open = services.accounts().openRegistration();
        if (open && role == Role.SELLER && exchange.header("Authorization") == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return (role == Role.MANAGER || !open
                        ? api.authenticateManager(
                                exchange,
                                role == Role.MANAGER ? "create a manager's account" : "create accounts on this server")
                        : api.authenticate(exchange))
                .thenApply(caller -> Optional.of(caller.cpf()));
    }

    /**
     * {@code POST /api/users/{cpf}/close}: ends the user's sessions and refuses logins until a manager sets a new
     * password.
     */
    public CompletionStage<Reply> closeAccount(ClientExchange exchange) {
        Cpf cpf = Cpf.parse(exchange.pathParam("cpf"));
        return api.authenticateManager(exchange, "close an account")
                .thenCompose(caller -> {
                    checkAccountExists(cpf);
                    return api.submit(
                            new Command.CloseAccount(cpf, Optional.of(caller.cpf()), api.nowMillis()),
                            Decision.AccountClosed.class);
                })
                .thenApply(closed -> Reply.ok(ResponseJson.fromUser(closed.user())));
    }

    /** {@code GET /api/users?role=}: lists accounts, for managers. */
    public CompletionStage<Reply> listAccounts(ClientExchange exchange) {
        Role role = QueryParameters.of(exchange, "role")
                .find("role")
                .map(Role::parse)
                .orElse(Role.SELLER);
        return api.readAsManager(
                exchange,
                "list the accounts",
                view -> Reply.ok(
                        ResponseJson.createObjectWithList("users", view.listUsers(role), ResponseJson::fromUser)));
    }
}
