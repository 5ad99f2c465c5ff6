package com.example.billing;

import dev.regente.election.spring.CurrentSlot;
import dev.regente.election.spring.LeaderOnly;
import java.sql.Timestamp;
import java.time.Instant;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@SpringBootApplication
@EnableScheduling
public class BillingApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(BillingApplication.class, arguments);
    }
}

@Component
class Billing {
    private final JdbcTemplate jdbc;

    Billing(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Scheduled(cron = "*/5 * * * * *", zone = "UTC")
    @LeaderOnly(name = "billing", exactlyOnce = true, silenceLimit = "10s")
    void bill() throws InterruptedException {
        Instant slot = CurrentSlot.get().orElseThrow();
        long process = ProcessHandle.current().pid();
        jdbc.update("INSERT INTO invoice VALUES (?, ?)", Timestamp.from(slot), process);
        System.out.println("process " + process + " bills " + slot);
        Thread.sleep(3000);
    }
}
