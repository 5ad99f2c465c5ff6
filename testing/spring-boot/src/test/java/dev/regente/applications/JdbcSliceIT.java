package dev.regente.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.spring.FenceAutoConfiguration;
import dev.regente.election.spring.TransactionFence;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

/** The manual's advice for a test slice, which loads none of the starter's auto-configurations by itself. */
@JdbcTest
@ImportAutoConfiguration(FenceAutoConfiguration.class)
class JdbcSliceIT {
    static {
        // other tests run beside this one, and a start would reset their log
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
    }

    @Configuration
    static class Application {}

    @Test
    void importedFenceSealsItsGuard(@Autowired TransactionFence fence, @Autowired JdbcTemplate database) {
        fence.atCommit("orders", 5);
        assertThat(database.queryForList("SELECT token FROM regente_fencing", Long.class)).containsExactly(5L);
    }
}
