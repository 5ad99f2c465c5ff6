package dev.regente.sales.domain;

import java.util.List;

/** The result of applying a {@link Command}. All nodes apply commands in log order, and so reach the same decisions. */
public sealed interface Decision {

    /**
     * The sale is recorded.
     *
     * @param repeat whether an earlier command recorded it, with the same content
     */
    record SaleRecorded(Sale sale, boolean repeat) implements Decision {}

    /**
     * The sale is void.
     *
     * @param repeat whether the same manager voided it earlier, with the same reason
     */
    record SaleVoided(Sale sale, boolean repeat) implements Decision {}

    record UserRegistered(User user) implements Decision {}

    record SessionOpened(User user) implements Decision {}

    record SessionClosed() implements Decision {}

    /**
     * The batch is recorded.
     *
     * @param recorded how many of its sales were new
     * @param repeated how many were already recorded
     * @param repeat whether the whole batch was already recorded
     */
    record BatchRecorded(String id, int recorded, int repeated, boolean repeat) implements Decision {}

    /**
     * No sale of the batch is recorded.
     *
     * @param faults the reason for each sale that cannot be recorded; a long list is truncated
     */
    record BatchDeclined(List<Fault> faults) implements Decision {
        public BatchDeclined {
            faults = List.copyOf(faults);
        }
    }

    /**
     * Sales of an import were voided or restored.
     *
     * @param source the id of the import
     * @param changed the number of sales that this command changed
     * @param more whether more sales remain to be changed; if so, the command must be repeated
     */
    record ImportChanged(String source, int changed, boolean more) implements Decision {}

    /**
     * The reason why a sale of a batch cannot be recorded.
     *
     * @param place the index of the sale in the batch, from 0
     * @param sale the id of the sale
     * @param detail an explanation for the user
     */
    record Fault(int place, String sale, Reason reason, String detail) {}

    /**
     * A failed login was recorded.
     *
     * @param lockedUntilMillis the wall-clock time until which the account is locked; 0 if the account is not locked
     */
    record LoginNoted(long lockedUntilMillis) implements Decision {}

    /** The account is now closed, or was closed already. */
    record AccountClosed(User user) implements Decision {}

    record PasswordChanged() implements Decision {}

    /** The chain of stores was added. {@code repeat} is true if an earlier command had already added the same chain. */
    record ChainAdded(Chain chain, boolean repeat) implements Decision {}

    /** The store was added. {@code repeat} is true if an earlier command had already added the same store. */
    record StoreAdded(Store store, boolean repeat) implements Decision {}

    /** The sample data was loaded. {@code sales} is the number of sample sales. */
    record Seeded(int sales) implements Decision {}

    /** The command was declined, and changed nothing. */
    record Declined(Reason reason, String detail) implements Decision {}

    /** The reason why a command was declined. The codes are part of the HTTP API. */
    enum Reason {
        UNKNOWN_USER("unknown-user"),
        UNKNOWN_STORE("unknown-store"),
        UNKNOWN_CHAIN("unknown-chain"),
        UNKNOWN_SALE("unknown-sale"),
        UNKNOWN_IMPORT("unknown-import"),
        /** The refunds for returned goods would add up to more than the amount of the sale. */
        RETURN_TOO_LARGE("return-too-large"),
        /**
         * The sale cannot be voided, because some of its goods were returned and refunded. Those returns must be voided
         * first.
         */
        HAS_RETURNS("has-returns"),
        CPF_TAKEN("cpf-taken"),
        /** The id is already used by a sale, batch, chain or store with different content. */
        OTHER_CONTENT("other-content"),
        /** The sale was already voided, by another manager or for another reason. */
        ALREADY_VOID("already-void"),
        ACCOUNT_CLOSED("account-closed"),
        /** Managers cannot close their own account, so that at least one manager always remains. */
        OWN_ACCOUNT("own-account"),
        NOT_A_MANAGER("not-a-manager"),
        NOT_A_SELLER("not-a-seller"),
        /** The date is after the leader's current date. */
        FUTURE_DATE("future-date"),
        MANAGER_EXISTS("manager-exists"),
        /** Sample data cannot be loaded, because the system already has chains, stores or sales. */
        NOT_EMPTY("not-empty"),
        /** Too many wrong passwords; the account is locked for a while. */
        LOCKED("account-locked"),
        /** The session would expire before it starts. */
        EXPIRED("expired");

        private final String word;

        Reason(String word) {
            this.word = word;
        }

        /** Returns the code used in HTTP responses. */
        public String code() {
            return word;
        }
    }
}
