package dev.regente.sales.domain;

import java.util.Locale;

/** The role of a user. */
public enum Role {
    /** Records sales. */
    SELLER,
    /** Sees totals, voids sales, adds chains, stores and other managers. */
    MANAGER;

    /** Returns the role's name in HTTP requests and responses: {@code seller} or {@code manager}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses {@code seller} or {@code manager}. */
    public static Role parse(String word) {
        for (Role role : values()) {
            if (role.code().equals(word)) {
                return role;
            }
        }
        throw new InvalidInput("role", "the role must be seller or manager");
    }
}
