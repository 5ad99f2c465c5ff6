package dev.regente.election.contract;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The contract on the database of {@code -Dregente.jdbc=URL}. It drops tables there, and the schema {@code regente_tenant}. */
@EnabledIfSystemProperty(named = "regente.jdbc", matches = ".+")
class GivenDatabaseContractIT extends DatabaseContract {
    @Override
    String url() {
        return System.getProperty("regente.jdbc");
    }
}
