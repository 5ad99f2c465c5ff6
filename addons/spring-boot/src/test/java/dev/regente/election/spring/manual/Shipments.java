package dev.regente.election.spring.manual;

import dev.regente.election.spring.TransactionFence;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The manual's example of a fenced transaction, for the compiler to check. */
@Service
class Shipments {
    private final TransactionFence fence;
    private final JdbcTemplate jdbc;

    Shipments(TransactionFence fence, JdbcTemplate jdbc) {
        this.fence = fence;
        this.jdbc = jdbc;
    }

    @Transactional
    public void ship(long order) {
        fence.atCommit("orders");
        jdbc.update("UPDATE orders SET shipped = TRUE WHERE id = ?", order);
    }
}
