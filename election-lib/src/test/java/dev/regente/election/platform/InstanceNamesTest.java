package dev.regente.election.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.regente.election.net.LeaseTimes;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstanceNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"orders-7d9f-x2", "São Paulo 1", "address=x times:1/1/1", "50% \"a\" \\ +", "😀"})
    void nameTravelsAsOneWord(String name) {
        String profile = InstanceNames.addToProfile("VOTER 0", InstanceNames.check(" " + name + "\n"), 1024);
        assertThat(InstanceNames.findInProfile(profile)).isEqualTo(name);
        assertThat(profile).doesNotContain("=");
        assertThat(LeaseTimes.parse(profile)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "two\nlines", "\u001b[31m", "ççççççççççççççççççççççççççççççççç"})
    void invalidNameIsRefused(String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> InstanceNames.check(name))
                .withMessageContaining("1 to 64 bytes");
    }

    @Test
    void nameFromElsewhereIsBoundedAndSafe() {
        assertThat(InstanceNames.decode("a%0Ab")).isEqualTo("a b");
        assertThat(InstanceNames.decode("%zz")).isEmpty();
        assertThat(InstanceNames.clean("😀".repeat(1_000))).isEqualTo("😀".repeat(16));
        assertThat(InstanceNames.findInProfile("VOTER 0 address=name:x")).isEmpty();
    }

    @Test
    void nameIsShortenedBesideALongService() {
        assertThat(InstanceNames.addToProfile("VOTER 0", "aç", 19)).isEqualTo("VOTER 0 name:a");
        assertThat(InstanceNames.addToProfile("VOTER 0", "a", 8)).isEqualTo("VOTER 0");
    }

    @Test
    void defaultIsTheNameOfThePodOrHost() {
        assertThat(InstanceNames.findHostName(Map.of("HOSTNAME", "orders-0"))).isEqualTo("orders-0");
        assertThat(InstanceNames.findHostName(Map.of("COMPUTERNAME", "DESK"))).isEqualTo("DESK");
        assertThat(InstanceNames.findHostName(Map.of("HOSTNAME", " "))).isNotBlank();
    }
}
