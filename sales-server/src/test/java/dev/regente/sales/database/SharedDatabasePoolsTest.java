package dev.regente.sales.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedDatabasePoolsTest {
    @ParameterizedTest
    @CsvSource({
        "localhost/sales, ",
        "127.0.0.1:5433/sales, ",
        "[::1]/sales, ",
        "db.example/sales, db.example",
        "db.example/sales?sslmode=prefer, db.example",
        "db.example/sales?sslmode=disable, db.example",
        "'localhost:5432,db.example:5433/sales', db.example",
        "db.example/sales?sslmode=require, ",
        "db.example/sales?sslmode=verify-full, ",
        "db.example/sales?ssl=true, "
    })
    void databaseOnOtherMachineMayBeUnencrypted(String place, String host) {
        assertThat(SharedDatabasePools.findUnencryptedHost("jdbc:postgresql://" + place)
                        .orElse(null))
                .isEqualTo(host);
    }
}
