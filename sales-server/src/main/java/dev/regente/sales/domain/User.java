package dev.regente.sales.domain;

/**
 * A user account.
 *
 * @param passwordHash the bcrypt hash of the password, including its salt, or {@link #CLOSED} if the account is closed.
 *     {@link #toString} omits it, to keep it out of logs
 */
public record User(Cpf cpf, String name, int birthYear, Role role, String passwordHash) {

    /** The value stored instead of a password hash for a closed account. No password matches it. */
    public static final String CLOSED = "closed";

    public boolean isClosed() {
        return passwordHash.equals(CLOSED);
    }

    /** Returns the same user with another password. */
    User withPassword(String newHash) {
        return new User(cpf, name, birthYear, role, newHash);
    }

    @Override
    public String toString() {
        return role.code() + " " + cpf;
    }
}
