package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.cli.Main;
import dev.regente.sales.client.SalesCommand;
import dev.regente.sales.client.model.ReportQuery;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.TrustedAuthorities;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Follows the course's walk-through of the Portuguese text interface, over HTTPS, while server processes are killed.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WalkThroughIT {
    private static final String JOAO = "12345678901";
    private static final String LUCAS = "56789012345";

    @TempDir
    private static Path directory;

    private static RealCluster cluster;
    private static Keytool right;

    @BeforeAll
    static void start() throws Exception {
        right = Keytool.certificate(directory, "right", "ip:127.0.0.1");
        cluster = RealCluster.https(
                directory.resolve("cluster"), TrustedAuthorities.ofFile(right.certificate()), right.options());
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private record Result(int status, String out, String err) {}

    private static Result runCommand(ScriptedTerminal terminal, String... arguments) {
        return runCommand(terminal, cluster.servers(), right.certificate(), arguments);
    }

    /** @param authority null to trust the authorities that Java trusts */
    private static Result runCommand(ScriptedTerminal terminal, String servers, Path authority, String... arguments) {
        List<String> line = new ArrayList<>(List.of("--servers", servers, "--lang", "pt"));
        if (authority != null) {
            line.addAll(List.of("--ca", authority.toString()));
        }
        line.addAll(List.of("--session-file", directory.resolve("session").toString(), "--deadline", "5m"));
        line.addAll(List.of(arguments));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = new CommandLine(new SalesCommand(terminal))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(line.toArray(String[]::new));
        return new Result(status, out.toString(), err.toString());
    }

    private static String runMenu(ScriptedTerminal terminal) {
        assertThat(runCommand(terminal).status()).as(terminal.shown()).isZero();
        assertThat(terminal.allLinesRead()).as(terminal.shown()).isTrue();
        return terminal.shown();
    }

    private static JsonNode report(ReportQuery query) throws Exception {
        SalesClient client = cluster.client();
        client.login(LUCAS, "demo");
        return client.fetchReport(query);
    }

    private static JsonNode totalOfJoao() throws Exception {
        return report(new ReportQuery(ReportQuery.Kind.SELLER, JOAO, null, null, null, null));
    }

    @Test
    @Order(1)
    void managerSeesExpectedTotals() throws Exception {
        String shown = runMenu(new ScriptedTerminal(
                LUCAS,
                "demo",
                "1",
                "1",
                "n",
                "2",
                "n",
                "3",
                "n",
                "4",
                "2",
                cluster.sampleDate(1).format(DateTimeFormatter.ofPattern("ddMMyyyy")),
                cluster.sampleDate(9).format(DateTimeFormatter.ofPattern("ddMMyyyy")),
                "n",
                "5",
                "1",
                "n",
                "6",
                cluster.sampleDate(2).format(DateTimeFormatter.ofPattern("dd/MM/yyyy")),
                cluster.sampleDate(3).format(DateTimeFormatter.ofPattern("dd/MM/yyyy")),
                "s"));

        assertThat(shown)
                .containsSubsequence(
                        "Bem-vindo(a), Lucas!",
                        "1) Total de um vendedor",
                        "2) Melhor loja",
                        "3) Melhor vendedor",
                        "4) Total de uma rede em um período",
                        "5) Total de uma loja",
                        "1) Ana",
                        "Ana: 3 vendas, total R$ 560,00",
                        "Sair? (s/n)",
                        "* Atakadão Leste: R$ 530,00",
                        "* Ana: R$ 560,00",
                        "Pedro: R$ 530,00",
                        "João: R$ 330,00",
                        "Maria: R$ 250,00",
                        "Rede:",
                        "LOJAS MARTINS: 3 vendas, total R$ 550,00",
                        "Loja:",
                        "2 vendas, total R$ 280,00",
                        "Até logo.");
    }

    @Test
    @Order(2)
    void commandsPrintJsonForPrograms() throws Exception {
        Result login = runCommand(new ScriptedTerminal("demo"), "login", "--cpf", LUCAS, "--password-stdin");
        Result network = runCommand(new ScriptedTerminal(), "report", "network", "--json");
        Result refused =
                runCommand(new ScriptedTerminal(), "sell", "--store", "martins-1", "--amount", "1,00", "--json");

        assertThat(login.out()).isEqualTo("Sessão iniciada: Lucas (gerente).\n");
        assertThat(new ObjectMapper().readTree(network.out()).path("total").asText())
                .isEqualTo("1670.00");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).isEqualTo("Não realizado: só um vendedor registra vendas\n");
        assertThat(new ObjectMapper().readTree(refused.out()).path("reason").asText())
                .isEqualTo("not-a-seller");
    }

    private static String loginError(String servers, Path authority) {
        Result login = runCommand(
                new ScriptedTerminal("demo"), servers, authority, "login", "--cpf", LUCAS, "--password-stdin");
        assertThat(login.status()).isNotZero();
        return login.err();
    }

    @Test
    @Order(2)
    void invalidCertificateIsReportedAtOnceInOneLine() throws Exception {
        Path other = Keytool.certificate(directory, "other", "ip:127.0.0.1").certificate();
        String node = cluster.address(3);
        long began = System.nanoTime();
        assertThat(loginError(node, other)).contains(node, "--ca").hasLineCount(1);
        assertThat(loginError(node, null)).contains(node, "--ca").hasLineCount(1);
        assertThat(loginError(node.replace("127.0.0.1", "localhost"), right.certificate()))
                .contains("https://localhost:")
                .hasLineCount(1);
        assertThat(loginError(node.replace("https:", "http:"), null))
                .contains("HTTPS")
                .hasLineCount(1);
        assertThat(loginError(node, directory.resolve("none.pem"))).contains("none.pem");
        assertThat(System.nanoTime() - began)
                .as("nobody waits for the deadline of five minutes")
                .isLessThan(240_000_000_000L);
    }

    @Test
    @Order(3)
    void sellerRecordsSaleAfterConfirmation() throws Exception {
        String shown = runMenu(
                new ScriptedTerminal("123.456.789-01", "demo", "1", "-5", "199,90", "n", "1", "199,90", "s", "s"));

        assertThat(shown)
                .containsSubsequence(
                        "CPF:",
                        "Senha:",
                        "Bem-vindo(a), João!",
                        "1) ",
                        "Valor da venda:",
                        "maior que zero",
                        "R$ 199,90",
                        "Confirma? (s/n)",
                        "Nada foi registrado",
                        "1) ",
                        "Venda cadastrada com sucesso: R$ 199,90",
                        "Sair? (s/n)",
                        "Até logo.");
        assertThat(totalOfJoao().path("total").asText()).isEqualTo("529.90");
    }

    @Test
    @Order(3)
    void menuWorksWithPipedInput() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "sales",
                        "--lang",
                        "pt",
                        "--ca",
                        right.certificate().toString(),
                        "--servers",
                        cluster.servers())
                .redirectErrorStream(true)
                .start();
        try (Writer in = process.outputWriter(StandardCharsets.US_ASCII)) {
            in.write("23456789012\ndemo\n2\n10,50\ns\ns\n");
        }
        String shown = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);

        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(shown).isZero();
        assertThat(shown)
                .containsSubsequence(
                        "CPF: ", "Senha: ", "Maria!", "Confirma? (s/n)", "Venda cadastrada com sucesso: R$ 10,50")
                .doesNotContain("Exception", "WARN", "demo\n");
    }

    @Test
    @Order(4)
    void unknownCpfLeadsToRegistration() {
        String seller = runMenu(new ScriptedTerminal(
                "99988877766", "abcd", "s", "Rita", "x", "1990", "1", "abcd", "abce", "abcd", "abcd", "0"));
        String manager = runMenu(new ScriptedTerminal(
                "99988877755", "abcd", "s", "Davi", "1980", "2", "abcd", "abcd", LUCAS, "demo", "0"));

        assertThat(seller)
                .containsSubsequence(
                        "Nenhum usuario encontrado",
                        "Cadastrar este CPF? (s/n)",
                        "Nome completo:",
                        "Ano de nascimento:",
                        "1) VENDEDOR",
                        "2) GERENTE",
                        "As senhas não conferem",
                        "Usuario cadastrado com sucesso: Rita",
                        "Bem-vindo(a), Rita!",
                        "Registrar venda");
        assertThat(manager)
                .containsSubsequence(
                        "CPF do gerente:",
                        "Usuario cadastrado com sucesso: Davi",
                        "Bem-vindo(a), Davi!",
                        "Relatórios:");
    }

    @Test
    @Order(5)
    void enteredSaleSurvivesFailureOfCoordinator() throws Exception {
        long before = totalOfJoao().path("count").asLong();
        AtomicInteger killed = new AtomicInteger();
        ScriptedTerminal terminal = new ScriptedTerminal(
                prompt -> {
                    if (prompt.startsWith("Confirma?")) {
                        killed.set(cluster.killCoordinator());
                    }
                },
                JOAO,
                "demo",
                "1",
                "7,00",
                "s",
                "s");

        String shown = runMenu(terminal);

        assertThat(killed.get()).isPositive();
        assertThat(shown)
                .containsSubsequence(
                        "Confirma? (s/n)",
                        "Nada do que você digitou se perde",
                        "Pedido concluído por",
                        "Venda cadastrada");
        assertThat(totalOfJoao().path("count").asLong()).isEqualTo(before + 1);
    }

    @Test
    @Order(6)
    void importContinuesAfterFailureOfCoordinatorWithoutDuplicates() throws Exception {
        cluster.restartAll();
        assertThat(runCommand(new ScriptedTerminal("demo"), "login", "--cpf", JOAO, "--password-stdin")
                        .status())
                .isZero();
        int lines = 3000;
        StringBuilder text = new StringBuilder("store;amount;date\n");
        for (int i = 0; i < lines; i++) {
            text.append("martins-2;0,01;15/06/2024\n");
        }
        Path file = Files.writeString(directory.resolve("june.csv"), text);
        ReportQuery june = new ReportQuery(ReportQuery.Kind.NETWORK, null, null, null, "2024-06-01", "2024-06-30");

        CompletableFuture<Result> importing = CompletableFuture.supplyAsync(
                () -> runCommand(new ScriptedTerminal(), "import", file.toString(), "--json"),
                Thread.ofPlatform()::start);
        RealCluster.await(
                "the import is on its way", () -> report(june).path("count").asInt() > 0);
        cluster.killCoordinator();
        Result first = importing.get(5, TimeUnit.MINUTES);
        Result again = runCommand(new ScriptedTerminal(), "import", file.toString(), "--json");

        assertThat(first.status()).as(first.err()).isZero();
        JsonNode output = new ObjectMapper().readTree(first.out());
        assertThat(output.path("recorded").asInt() + output.path("repeated").asInt())
                .isEqualTo(lines);
        assertThat(new ObjectMapper().readTree(again.out()).path("repeated").asInt())
                .isEqualTo(lines);
        assertThat(report(june).path("count").asInt()).isEqualTo(lines);
        assertThat(report(june).path("total").asText()).isEqualTo("30.00");
    }

    @Test
    @Order(7)
    void watchShowsElectionsAndSalesAcrossFailOver() throws Exception {
        assertThat(runCommand(new ScriptedTerminal("demo"), "login", "--cpf", LUCAS, "--password-stdin")
                        .status())
                .isZero();
        StringWriter output = new StringWriter();
        Thread watching = new Thread(
                () -> new CommandLine(new SalesCommand(new ScriptedTerminal()))
                        .setOut(new PrintWriter(output))
                        .setErr(new PrintWriter(output))
                        .execute(
                                "watch",
                                "--lang",
                                "pt",
                                "--ca",
                                right.certificate().toString(),
                                "--servers",
                                cluster.servers(),
                                "--session-file",
                                directory.resolve("session").toString()),
                "watching");
        watching.setDaemon(true);
        watching.start();
        RealCluster.await("the watch has begun", () -> output.toString().contains("lidera"));
        SalesClient seller = cluster.client();
        seller.login(JOAO, "demo");
        seller.recordSale(Sale.datedToday(UUID.randomUUID(), "martins-1", "12.34"));
        RealCluster.await("the sale is told", () -> output.toString().contains("Venda: R$ 12,34 em martins-1"));
        cluster.restartAll();
        cluster.killCoordinator();
        RealCluster.await("another node leads", () -> cluster.serving().isPresent());
        seller.recordSale(Sale.datedToday(UUID.randomUUID(), "martins-1", "43.21"));
        RealCluster.await("the next sale is told", () -> output.toString().contains("Venda: R$ 43,21 em martins-1"));
        watching.interrupt();
    }
}
