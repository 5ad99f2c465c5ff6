package dev.regente.sales.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.Role;
import dev.regente.sales.http.access.RequestLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class NodeSettingsTest {
    @Test
    void defaultLimitsAllowBenchmarkAndImport() {
        RequestLimits defaults = NodeSettings.parse("--id=1", "--peers=1=127.0.0.1:1", "--http=127.0.0.1:0", "--data=d")
                .createHttpSettings()
                .limits();
        // 64 clients with one session, and five times what was ever measured here
        assertThat(defaults.session().orElseThrow().perSecond()).isGreaterThanOrEqualTo(20_000);
        // all employees of a shift who log in at once behind one address
        assertThat(defaults.login().orElseThrow().burst()).isGreaterThanOrEqualTo(200);
        assertThat(defaults.address().orElseThrow().burst()).isGreaterThanOrEqualTo(2_000);
    }

    /** The page on the API promises this time. */
    @Test
    void requestsAreHeldForOneSecond() {
        assertThat(settings(LOCAL.strip()).createHttpSettings().maxHold()).hasSeconds(1);
    }

    private static final String LOCAL = "--id 1 --peers 1=127.0.0.1:7101 --data d --http 127.0.0.1:8101 ";

    /** Everybody knows the sample manager's password, and nobody needs one to stop nodes. */
    @ParameterizedTest
    @ValueSource(strings = {"--demo-data", "--demo-controls"})
    void demonstrationIsForThisMachineOnly(String option) {
        for (String reachable : new String[] {
            "--insecure --http 0.0.0.0:8101 --advertise http://127.0.0.1:8101",
            "--advertise https://sales.example.org",
            "--proxies 127.0.0.1",
            "--insecure --advertise http://10.0.0.1:8101"
        }) {
            String options = (reachable.contains("--http ") ? LOCAL.replaceAll("--http .*", "") : LOCAL) + reachable;
            assertThat(settings(options).createAccountRules().sampleLogins()).isFalse();
            assertThat(settings(options).createAccountRules().openRegistration())
                    .isFalse();
            assertThat(settings(options + " --registration OPEN")
                            .createAccountRules()
                            .openRegistration())
                    .isTrue();
            assertThatThrownBy(() -> settings(options + " " + option))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith(option + " ")
                    .hasMessageContaining("must be loopback addresses");
        }
        assertThat(settings(LOCAL + option).createAccountRules().sampleLogins()).isTrue();
        assertThat(settings(LOCAL + "--advertise http://localhost:8101 " + option)
                        .createAccountRules()
                        .sampleLogins())
                .isTrue();
    }

    /** A password alone lets nobody in: the help names a seller and a manager with it. */
    @Test
    void helpSaysHowToLogInToSampleData() {
        String help = new CommandLine(new ServerCommand()).getUsageMessage();
        for (Role role : Role.values()) {
            assertThat(DemoData.createLoadCommandWithFixedDates("").users())
                    .filteredOn(user -> user.role() == role)
                    .extracting(user -> user.cpf().digits())
                    .anyMatch(cpf -> help.contains(cpf) && DemoData.LOGINS.contains(cpf));
        }
        assertThat(help).contains("password " + DemoData.PASSWORD);
    }

    /** Docker gives containers names with underscores. They resolve, but no URL can contain them. */
    @ParameterizedTest
    @CsvSource({
        "--http sales_1:8101, --http sales_1 contains characters",
        "--http sales-1_a.example:8101, --http sales-1_a.example contains characters",
        "--http 127.0.0.1:8101 --advertise http://sales_1:8101, --advertise http://sales_1:8101 is not a URL like",
        "--http 127.0.0.1:8101 --advertise https://sales_1:8101, only letters"
    })
    void hostThatNoUrlCanNameIsRejected(String address, String reason) {
        assertThatThrownBy(() -> settings("--id 1 --peers 1=127.0.0.1:7101 --data d --insecure " + address))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void anyNameIsFineBehindAnotherAddress() {
        String options =
                "--id 1 --peers 1=db_1:7101 --data d --insecure --http sales_1:8101 --advertise http://sales-1:8101";
        assertThatCode(() -> settings(options)).doesNotThrowAnyException();
    }

    @Test
    void sampleDataIsNotServedThroughProxies() {
        assertThatThrownBy(() -> settings(LOCAL + "--demo-data --proxies 127.0.0.1"))
                .hasMessageContaining("--proxies is not allowed");
    }

    @Test
    void sellersRegisterThemselvesUnlessManagersDo() {
        assertThat(settings(LOCAL).createAccountRules().openRegistration()).isTrue();
        assertThat(settings(LOCAL + "--registration MANAGERS")
                        .createAccountRules()
                        .openRegistration())
                .isFalse();
    }

    private static NodeSettings settings(String options) {
        return NodeSettings.parse(options.strip().split(" +"));
    }
}
