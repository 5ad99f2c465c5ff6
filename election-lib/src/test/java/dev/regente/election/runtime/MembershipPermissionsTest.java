package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.AdminRequest;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembershipPermissionsTest {
    private static Set<NodeId> nodes(String digits) {
        return digits.chars().mapToObj(digit -> NodeId.of(digit - '0')).collect(Collectors.toSet());
    }

    /** Node 2 was removed. */
    @ParameterizedTest(name = "certificate of {0}, limited to {1}, removes {2}")
    @CsvSource({
        "1, '', 3, allowed",
        "9, '', 3, allowed",
        "'', '', 3, allowed",
        "2, '', 3, was removed",
        "2, '', 2, allowed",
        "12, '', 3, allowed",
        "9, 9, 3, allowed",
        "1, 9, 3, only the certificates of [n9]",
        "1, 9, 1, only the certificates of [n9]",
        "2, 2, 3, was removed",
        "12, 2, 3, only the certificates of [n2]"
    })
    void whoMayChangeTheMembers(String certified, String named, int leaving, String expected) {
        assertThat(new MembershipPermissions(nodes(named))
                        .findRefusalReason(
                                new AdminRequest.AdminClientIdentity(nodes(certified), "10.0.0.1"),
                                new MemberRequest.Remove(NodeId.of(leaving), false),
                                nodes("2"))
                        .orElse("allowed"))
                .contains(expected);
    }
}
