package dev.regente.cli.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.regente.election.Election;
import dev.regente.election.JdbcRegister;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.time.Duration;
import javax.sql.DataSource;

/** One process of {@link OutboxRelayIT}. Its arguments are the URLs of the database and of the receiver. */
final class RelayInstance {
    static final Duration LEASE = Duration.ofSeconds(6);

    private RelayInstance() {}

    public static void main(String[] arguments) throws Exception {
        Election election = Election.builder("outbox")
                .register(JdbcRegister.of(openPool(arguments[0])))
                .bind("127.0.0.1:0")
                .lease(LEASE)
                .withoutWarmUp()
                .onElected(lead -> System.out.println("token " + lead.token()))
                .whileLeader(new OutboxRelay(openPool(arguments[0]), URI.create(arguments[1])))
                .build()
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(election::close));
        System.out.println("started");
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String command = commands.readLine(); command != null; command = commands.readLine()) {
            if (command.equals("step-down")) {
                election.stepDown(Duration.ofSeconds(1));
            } else {
                // The followers may not have connected yet.
                while (election.isLeader() && !election.handOff().join().done()) {
                    Thread.sleep(100);
                }
            }
        }
        System.exit(0); // The test has ended.
    }

    private static DataSource openPool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(2);
        pool.setConnectionTimeout(2_000);
        return pool;
    }
}
