package dev.regente.sales.http.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sales.http.HttpFixture;
import dev.regente.sales.http.api.AccountRoutes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RateLimitTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void rateIsParsedWithAndWithoutBurst() {
        assertThat(RateLimit.parse("20/s")).isEqualTo(new RateLimit(20, 40));
        assertThat(RateLimit.parse("20/s:200")).isEqualTo(new RateLimit(20, 200));
        assertThat(RateLimit.parse("300/m:1")).isEqualTo(new RateLimit(5, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "20", "0/s", "-1/s", "20/h", "20/s:0", "20/s:", "1e9/s", "99999999/s"})
    void invalidRateIsRejected(String text) {
        assertThatThrownBy(() -> RateLimit.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not a rate such as 20/s");
    }

    @Test
    void requestsAfterBurstAreLimitedToRate() {
        TokenBuckets<String> limit = new TokenBuckets<>(new RateLimit(2, 3));
        // the clock may overflow to negative values
        long now = Long.MAX_VALUE - SECOND;
        for (int i = 0; i < 3; i++) {
            assertThat(limit.tryAcquire("a", now)).isZero();
        }
        assertThat(limit.tryAcquire("a", now)).isEqualTo(SECOND / 2);
        assertThat(limit.tryAcquire("b", now)).isZero();
        assertThat(limit.tryAcquire("a", now + SECOND / 2 - 1)).isEqualTo(1);
        assertThat(limit.tryAcquire("a", now + SECOND / 2)).isZero();
        assertThat(limit.tryAcquire("a", now + SECOND / 2)).isPositive();
        for (int i = 0; i < 3; i++) {
            assertThat(limit.tryAcquire("a", now + 10 * SECOND)).isZero();
        }
        assertThat(limit.tryAcquire("a", now + 10 * SECOND)).isPositive();
    }

    @Test
    void clockThatIsSetBackMakesNobodyWait() {
        TokenBuckets<String> limit = new TokenBuckets<>(new RateLimit(1, 2));
        long tomorrow = 86_400 * SECOND;
        assertThat(limit.tryAcquire("a", tomorrow)).isZero();
        assertThat(limit.tryAcquire("a", tomorrow)).isZero();
        assertThat(limit.tryAcquire("a", 0)).isZero();
        assertThat(limit.tryAcquire("a", 0)).isZero();
        assertThat(limit.tryAcquire("a", 0)).isEqualTo(SECOND);
    }

    @Test
    void rejectedRequestsAreNotCounted() {
        TokenBuckets<String> limit = new TokenBuckets<>(new RateLimit(1, 1));
        assertThat(limit.tryAcquire("a", 0)).isZero();
        for (int i = 0; i < 100; i++) {
            assertThat(limit.tryAcquire("a", 1)).isPositive();
        }
        assertThat(limit.tryAcquire("a", SECOND)).isZero();
    }

    @Test
    void removedCallerStartsAnew() {
        TokenBuckets<String> limit = new TokenBuckets<>(new RateLimit(1, 1));
        for (int i = 0; i < 100; i++) {
            assertThat(limit.tryAcquire("a", 0)).isZero();
            limit.remove("a");
        }
    }

    @Test
    void unfinishedAttemptsCountAsFailures() {
        TokenBuckets<String> limit = new TokenBuckets<>(new RateLimit(1, AccountRoutes.MAX_FAILURES));
        HttpFixture.ManualClock clock = new HttpFixture.ManualClock();
        for (int i = 0; i < AccountRoutes.MAX_FAILURES; i++) {
            limit.countAttempt("a", clock, "failed logins with this CPF");
        }
        assertThatThrownBy(() -> limit.countAttempt("a", clock, "failed logins with this CPF"))
                .hasMessageContaining("with this CPF");
    }

    @Test
    void numberOfRememberedCallersIsBounded() {
        TokenBuckets<Integer> limit = new TokenBuckets<>(new RateLimit(1, 1));
        assertThat(limit.tryAcquire(-1, 0)).isZero();
        for (int i = 0; i < 3 * TokenBuckets.MAX_CALLERS; i++) {
            assertThat(limit.tryAcquire(i, 0)).isZero();
        }
        assertThat(limit.size()).isEqualTo(TokenBuckets.MAX_CALLERS);
        assertThat(limit.tryAcquire(3 * TokenBuckets.MAX_CALLERS - 1, 0)).isPositive();
        assertThat(limit.tryAcquire(-1, 0))
                .as("the one seen longest ago is forgotten")
                .isZero();
    }

    @Test
    void ipv6NetworkCountsAsOneCaller() {
        assertThat(ClientIdentifier.toClientKey("192.0.2.7")).isEqualTo("192.0.2.7");
        assertThat(ClientIdentifier.toClientKey("2001:db8:1:2::1"))
                .isEqualTo(ClientIdentifier.toClientKey("[2001:db8:1:2:ffff::9]"));
        assertThat(ClientIdentifier.toClientKey("2001:db8:1:2::1"))
                .isNotEqualTo(ClientIdentifier.toClientKey("2001:db8:1:3::1"));
        assertThat(ClientIdentifier.toClientKey("fe80::1%eth0")).isEqualTo(ClientIdentifier.toClientKey("fe80::2"));
    }
}
