package dev.regente.sales.http.access;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.regente.sales.domain.InvalidInput;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.log.DaemonThreads;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Hashes and checks passwords with bcrypt. Because bcrypt is deliberately slow, the work runs on dedicated threads with
 * a bounded queue, where it never delays the recording of sales.
 */
public final class PasswordHasher implements AutoCloseable {
    /** The bcrypt cost (the logarithm of the number of rounds). One hash takes about a tenth of a second. */
    public static final int DEFAULT_COST = 10;

    private static final int MIN_BYTES = 4;

    /**
     * The maximum length of a password. The bcrypt algorithm ignores all further bytes, so a longer password would be
     * weaker than it seems.
     */
    private static final int MAX_BYTES = 72;

    private static final int MAX_QUEUED = 64;

    private final int cost;
    private final String dummyHash;
    private final ThreadPoolExecutor threads;

    /** Creates a hasher with a bcrypt cost from 4 to 31. */
    public PasswordHasher(int cost) {
        this.cost = cost;
        this.dummyHash = hashBlocking(cost, "nobody's password");
        this.threads = new ThreadPoolExecutor(
                2,
                2,
                10,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_QUEUED),
                DaemonThreads.newDaemonFactory("passwords"));
        threads.allowCoreThreadTimeOut(true);
    }

    /** Throws if a password is too short or too long. */
    public static void checkLength(String password) {
        int bytes = password.getBytes(StandardCharsets.UTF_8).length;
        if (bytes < MIN_BYTES || bytes > MAX_BYTES) {
            throw new InvalidInput(
                    "password",
                    "a password must have " + MIN_BYTES + " to " + MAX_BYTES
                            + " characters; a letter with an accent counts as two");
        }
    }

    /** Hashes a password on the calling thread. This blocking variant is for command-line commands and for startup. */
    public static String hashBlocking(int cost, String password) {
        checkLength(password);
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        return new String(BCrypt.withDefaults().hash(cost, bytes), StandardCharsets.UTF_8);
    }

    /**
     * Returns whether a password matches a hash, computing on the calling thread. This blocking variant is for
     * command-line commands and for startup.
     */
    public static boolean matchesBlocking(String password, String hash) {
        return BCrypt.verifyer()
                .verify(password.getBytes(StandardCharsets.UTF_8), hash.getBytes(StandardCharsets.UTF_8))
                .verified;
    }

    public CompletionStage<String> hash(String password) {
        return runAsync(() -> hashBlocking(cost, password));
    }

    /**
     * Checks on a background thread whether a password matches a hash.
     *
     * @param hash the account's password hash, or null if there is no such account. With null the result is false, but
     *     the check takes as long as usual, so that the response time does not reveal which accounts exist.
     */
    public CompletionStage<Boolean> matches(String password, String hash) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        byte[] bounded = bytes.length > MAX_BYTES ? Arrays.copyOf(bytes, MAX_BYTES) : bytes;
        byte[] expected = (hash == null ? dummyHash : hash).getBytes(StandardCharsets.UTF_8);
        boolean mayMatch = hash != null && bytes.length <= MAX_BYTES;
        return runAsync(() -> BCrypt.verifyer().verify(bounded, expected).verified && mayMatch);
    }

    <T> CompletionStage<T> runAsync(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, threads);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    Problem.retryLater(429, "busy", 2, "too many logins are in progress; try again shortly"));
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
