package dev.regente.election.contract;

/** The contract on H2, in memory. */
class H2ContractIT extends DatabaseContract {
    @Override
    String url() {
        return "jdbc:h2:mem:contract;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=300000";
    }
}
