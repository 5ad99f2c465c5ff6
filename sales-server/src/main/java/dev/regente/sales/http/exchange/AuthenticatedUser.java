package dev.regente.sales.http.exchange;

import dev.regente.election.kernel.Value;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Role;
import dev.regente.sales.domain.User;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The logged-in user of a request.
 *
 * @param session the hash of the session token that the request carried
 */
public record AuthenticatedUser(User user, Value.Bytes session) {

    /**
     * Returns the SHA-256 hash of a text, such as a session token. A fast hash is safe for tokens because, unlike
     * passwords, they consist of 256 random bits and cannot be guessed.
     */
    public static Value.Bytes hashText(String token) {
        return Value.of(computeSha256(token.getBytes(StandardCharsets.UTF_8)));
    }

    public static byte[] computeSha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not provide SHA-256, which Java requires", e);
        }
    }

    public Cpf cpf() {
        return user.cpf();
    }

    public boolean isManager() {
        return user.role() == Role.MANAGER;
    }

    /** Throws a {@link Problem} with status 403 unless the user is a manager. */
    public void requireManager(String action) {
        if (!isManager()) {
            throw Problem.of(403, "not-a-manager", "only a manager may " + action);
        }
    }

    /** Throws a {@link Problem} with status 403 unless the user is {@code owner} or a manager. */
    public void requireOwnerOrManager(Cpf owner, String action) {
        if (!owner.equals(cpf())) {
            requireManager(action);
        }
    }
}
