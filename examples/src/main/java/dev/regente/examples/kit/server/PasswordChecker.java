package dev.regente.examples.kit.server;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.regente.examples.kit.Refusal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Hashes and checks passwords with bcrypt. After five wrong attempts a user name is locked for one minute, whether the
 * account exists or not. Each node counts the attempts in its own memory. Thread-safe.
 */
public final class PasswordChecker {
    private static final int MIN_LENGTH = 6;
    /** The maximum length of a password in bytes. bcrypt ignores any further bytes. */
    private static final int MAX_BYTES = 72;

    private static final int MAX_FAILURES = 5;
    private static final Duration LOCK_TIME = Duration.ofMinutes(1);
    private static final int MAX_NAMES = 10_000;
    private static final int MAX_NAME_LENGTH = 64;

    private record Failures(int count, long lastNanos) {}

    private final int cost;
    private final LongSupplier nanos;
    private final String dummyHash;
    /**
     * Limits concurrent hashing. Hashing is deliberately slow, so many simultaneous logins could otherwise use up all
     * CPU time.
     */
    private final Semaphore hashingPermits = new Semaphore(2);

    private final Map<String, Failures> failures = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Failures> eldest) {
            return size() > MAX_NAMES;
        }
    };

    /**
     * Creates a password checker.
     *
     * @param cost the bcrypt cost factor from 4 to 31; hashing uses 2^cost rounds, and a cost of 10 takes about a tenth
     *     of a second
     * @param nanos a monotonic clock in nanoseconds
     */
    public PasswordChecker(int cost, LongSupplier nanos) {
        this.cost = cost;
        this.nanos = nanos;
        this.dummyHash = hash("nobody's password");
    }

    /**
     * Returns the hash of a new password.
     *
     * @throws Refusal if the password is too short or too long
     */
    public String hash(String password) {
        if (password.length() < MIN_LENGTH || toUtf8(password).length > MAX_BYTES) {
            throw new Refusal("400", "password.length", String.valueOf(MIN_LENGTH), String.valueOf(MAX_BYTES));
        }
        return withHashingPermit(
                () -> new String(BCrypt.withDefaults().hash(cost, toUtf8(password)), StandardCharsets.UTF_8));
    }

    /**
     * Checks a password, and counts a failed attempt if it is wrong. Returns true if the password is correct.
     *
     * @param name the name for which attempts are counted
     * @param hash the hash of the correct password, or empty if there is no such account; the check then takes just as
     *     long and returns false
     * @throws Refusal with code 423 while the name is locked
     */
    public boolean verify(String name, String password, Optional<String> hash) {
        checkNotLocked(name);
        return withHashingPermit(() -> {
            // Check again, because other threads may have locked the name while this thread waited for a permit.
            checkNotLocked(name);
            byte[] typed = toUtf8(password);
            boolean same = typed.length <= MAX_BYTES
                    && BCrypt.verifyer().verify(typed, toUtf8(hash.orElse(dummyHash))).verified;
            countAttempt(name, same && hash.isPresent());
            return same && hash.isPresent();
        });
    }

    /**
     * Records that a user has logged in with something other than a password, such as the access code of a booking, and
     * resets the count of failed attempts.
     *
     * @throws Refusal with code 423 if the name is locked. The lock applies to such logins too, so that an attacker
     *     gets no more guesses for a code than for a password
     */
    public void acceptOtherCredential(String name) {
        checkNotLocked(name);
        countAttempt(name, true);
    }

    /** Resets the failed attempts of a name, so that the user can log in again immediately. */
    public synchronized void unlock(String name) {
        failures.remove(truncateName(name));
    }

    private synchronized void checkNotLocked(String name) {
        Failures known = failures.get(truncateName(name));
        if (known != null && known.count() >= MAX_FAILURES) {
            long left = LOCK_TIME.toNanos() - (nanos.getAsLong() - known.lastNanos());
            if (left > 0) {
                throw new Refusal(
                        "423", "password.locked", Duration.ofNanos(left).toSeconds() + 1 + " s");
            }
            failures.remove(truncateName(name));
        }
    }

    private synchronized void countAttempt(String name, boolean success) {
        Failures before = failures.remove(truncateName(name));
        if (!success) {
            failures.put(truncateName(name), new Failures(before == null ? 1 : before.count() + 1, nanos.getAsLong()));
        }
    }

    /**
     * Shortens a user name before it is stored, so that very long names cannot fill the memory. No real account has a
     * name that is long enough to be shortened.
     */
    private static String truncateName(String name) {
        return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
    }

    private <T> T withHashingPermit(Supplier<T> work) {
        hashingPermits.acquireUninterruptibly();
        try {
            return work.get();
        } finally {
            hashingPermits.release();
        }
    }

    private static byte[] toUtf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
