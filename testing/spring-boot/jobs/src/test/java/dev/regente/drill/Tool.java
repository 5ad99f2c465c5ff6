package dev.regente.drill;

import java.util.Locale;

/** A library that runs the billing job, with the table that its user must create. */
enum Tool {
    REGENTE("Regente", ""),
    SHEDLOCK("ShedLock", """
            CREATE TABLE shedlock (name VARCHAR(64) PRIMARY KEY, lock_until TIMESTAMP NOT NULL,
                locked_at TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL)"""),
    DB_SCHEDULER("db-scheduler", """
            CREATE TABLE scheduled_tasks (task_name TEXT, task_instance TEXT, task_data BYTEA,
                execution_time TIMESTAMPTZ NOT NULL, picked BOOLEAN NOT NULL, picked_by TEXT, last_success TIMESTAMPTZ,
                last_failure TIMESTAMPTZ, consecutive_failures INT, last_heartbeat TIMESTAMPTZ, version BIGINT NOT NULL,
                priority SMALLINT, PRIMARY KEY (task_name, task_instance))""");

    final String title;
    final String table;

    Tool(String title, String table) {
        this.title = title;
        this.table = table;
    }

    /** Returns the Spring profile of {@link BillingApplication}. */
    String profile() {
        return title.toLowerCase(Locale.ROOT);
    }
}
