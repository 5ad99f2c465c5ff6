package dev.regente.examples.atm;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.Service;
import dev.regente.examples.kit.server.Session;
import dev.regente.examples.kit.server.Sql;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * The server side of the cash machine. It keeps the balances and enforces all rules. Every change goes through
 * {@link ClusterNode#write}, so only the elected node can change data.
 */
final class AtmService implements Service {
    private static final String SAMPLE_PASSWORD = "123456";
    private static final long SAMPLE_CENTS = 100_000;
    private static final String COMMANDS =
            "LOGIN, ABRIR, SALDO, SAQUE, DEPOSITO, TRANSFERENCIA, CONTA, EXTRATO, ULTIMA, TROCAR, SAIR";

    private final ClusterNode cluster;
    private final Clock clock;
    private final long dailyLimitCents;
    private final PasswordChecker passwords;
    private final List<String> sampleAccounts;
    /**
     * The hash of the sample accounts' password. It is computed in advance, because hashing is deliberately slow and
     * {@link #prepareDatabase} runs in an election callback.
     */
    private final String sampleHash;

    /**
     * Creates the service of a node.
     *
     * @param clock the clock that dates operations; its time zone determines when the daily limit resets
     * @param dailyLimitCents the maximum amount that can be withdrawn from one account in one day
     * @param samples the numbers of the sample accounts that are created in an empty bank, with R$ 1.000,00 each
     */
    AtmService(
            ClusterNode cluster, Clock clock, long dailyLimitCents, PasswordChecker passwords, List<String> samples) {
        this.cluster = cluster;
        this.clock = clock;
        this.dailyLimitCents = dailyLimitCents;
        this.passwords = passwords;
        this.sampleAccounts = samples;
        this.sampleHash = samples.isEmpty() ? "" : passwords.hash(SAMPLE_PASSWORD);
    }

    @Override
    public void prepareDatabase(Sql db) {
        Accounts accounts = new Accounts(db, clock);
        accounts.createTables();
        if (accounts.isEmpty()) {
            for (String number : sampleAccounts) {
                accounts.openAccount(new Accounts.Account(number, "Cliente " + number, sampleHash, SAMPLE_CENTS));
            }
        }
    }

    @Override
    public Session newSession() {
        return new CustomerSession();
    }

    /** Runs {@code work} on the accounts in a database transaction that only reads. */
    private <T> T readAccounts(Function<Accounts, T> work) {
        return cluster.read(db -> work.apply(new Accounts(db, clock)));
    }

    /** Runs {@code work} on the accounts in a database transaction that succeeds only on the leader. */
    private <T> T updateAccounts(Function<Accounts, T> work) {
        return cluster.write(db -> work.apply(new Accounts(db, clock)));
    }

    /** The session of one customer. */
    private final class CustomerSession implements Session {
        /** The logged-in account, or null. */
        private String account;

        private boolean ended;

        @Override
        public Line answer(Line request) {
            return switch (request.verb()) {
                case "LOGIN" -> login(request.getText(1), request.getRawText(2));
                case "ABRIR" -> openAccount(request.getText(1), request.getText(2), request.getRawText(3));
                case "SALDO" ->
                    Line.ok(Money.formatPlain(readAccounts(accounts -> accounts.readBalance(requireLogin()))));
                case "SAQUE" -> executeOrder(Accounts.Kind.SAQUE, request.getText(1), request.getText(2), "");
                case "DEPOSITO" -> executeOrder(Accounts.Kind.DEPOSITO, request.getText(1), request.getText(2), "");
                case "TRANSFERENCIA" ->
                    executeOrder(
                            Accounts.Kind.TRANSFERENCIA, request.getText(1), request.getText(3), request.getText(2));
                case "CONTA" -> findOwnerName(request.getText(1));
                case "EXTRATO" -> listStatement();
                case "ULTIMA" -> findLastOperation();
                case "TROCAR" -> changePassword(request);
                case "SAIR", "4" -> logout();
                default -> throw new Refusal("400", "command.unknown", COMMANDS);
            };
        }

        private Line login(String number, String password) {
            account = null;
            Optional<Accounts.Account> known = readAccounts(accounts -> accounts.find(number));
            boolean correct = passwords.verify(number, password, known.map(Accounts.Account::passwordHash));
            cluster.log().write("LOGIN", number, cluster.log().format(correct ? "log.logged-in" : "log.failure"));
            Refusal.unless(correct, "401", "login.wrong");
            account = number;
            return Line.ok("Logado", known.get().name());
        }

        private Line openAccount(String number, String name, String password) {
            Accounts.validateNumber(number);
            Accounts.validateName(name);
            Optional<Accounts.Account> known = readAccounts(accounts -> accounts.find(number));
            boolean repeated = known.isPresent()
                    && known.get().name().equals(name)
                    && passwords.verify(number, password, known.map(Accounts.Account::passwordHash));
            if (!repeated) {
                // Create the account only once: a client repeats the request if the first reply was lost.
                String hash = passwords.hash(password);
                updateAccounts(accounts -> {
                    accounts.openAccount(new Accounts.Account(number, name, hash, 0));
                    return number;
                });
                cluster.log().write("ABRIR", number, cluster.log().format("log.opened"));
            }
            return Line.ok("Conta aberta");
        }

        private Line executeOrder(Accounts.Kind kind, String id, String amount, String other) {
            Accounts.Order order = new Accounts.Order(requireLogin(), id, kind, Money.parseCents(amount), other);
            Accounts.Entry done = updateAccounts(accounts -> accounts.execute(order, dailyLimitCents));
            cluster.log().write(kind.name(), order.account(), "id " + id + " " + Money.formatForDisplay(done.cents()));
            return Line.ok(Money.formatPlain(done.balance()), describe(done));
        }

        private static String describe(Accounts.Entry done) {
            String amount = Money.formatForDisplay(done.cents());
            return switch (done.kind()) {
                case SAQUE -> "Saque de " + amount + " realizado";
                case DEPOSITO -> "Depósito de " + amount + " realizado";
                case TRANSFERENCIA -> "Transferência de " + amount + " para " + done.other() + " realizada";
                case RECEBIMENTO -> "Transferência de " + amount + " de " + done.other() + " recebida";
                case TROCAR -> "Senha trocada";
            };
        }

        /** Returns the name of an account's owner, so that a customer can check it before a transfer. */
        private Line findOwnerName(String number) {
            requireLogin();
            return readAccounts(accounts -> accounts.find(number))
                    .map(found -> Line.ok(found.name()))
                    .orElseThrow(() -> new Refusal("404", "account.missing"));
        }

        private Line listStatement() {
            return Line.ok(readAccounts(accounts -> accounts.readStatement(requireLogin())).stream()
                    .map(entry -> Line.of(entry.at(), describe(entry), Money.formatPlain(entry.balance())))
                    .toArray());
        }

        /** Returns the last operation, for a customer who may not have received the reply to it. */
        private Line findLastOperation() {
            return readAccounts(accounts -> accounts.findLastOperation(requireLogin()))
                    .map(entry ->
                            Line.ok(entry.kind().name(), entry.at(), Money.formatPlain(entry.cents()), entry.other()))
                    .orElseGet(Line::ok);
        }

        private Line changePassword(Line request) {
            String number = requireLogin();
            String id = request.getText(3, UUID.randomUUID().toString());
            Accounts.Order order = new Accounts.Order(number, id, Accounts.Kind.TROCAR, 0, "");
            boolean repeated =
                    readAccounts(accounts -> accounts.findEarlierResult(order)).isPresent();
            if (!repeated) {
                // Check and change the password only once: in a repeated request, the old password is no longer valid.
                Optional<Accounts.Account> known = readAccounts(accounts -> accounts.find(number));
                boolean correct =
                        passwords.verify(number, request.getRawText(1), known.map(Accounts.Account::passwordHash));
                Refusal.unless(correct, "401", "login.wrong");
                String hash = passwords.hash(request.getRawText(2));
                updateAccounts(accounts -> accounts.changePassword(order, hash));
                cluster.log().write("TROCAR", number, cluster.log().format("log.password"));
            }
            return Line.ok("Senha trocada");
        }

        private Line logout() {
            ended = true;
            return Line.ok("Até logo");
        }

        private String requireLogin() {
            Refusal.unless(account != null, "401", "not-logged-in");
            return account;
        }

        @Override
        public boolean isLoggedIn() {
            return account != null;
        }

        @Override
        public boolean isEnded() {
            return ended;
        }
    }
}
