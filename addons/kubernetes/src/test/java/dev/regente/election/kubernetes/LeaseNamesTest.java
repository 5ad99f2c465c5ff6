package dev.regente.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseNamesTest {
    /** The names are stored: two releases that differ here would elect two leaders. */
    @Test
    void namesAreFixed() {
        LeaseNames names = new LeaseNames("orders");
        assertThat(List.of(
                        names.electionLeaseName("election"),
                        names.electionLeaseName("mail"),
                        names.electionLeaseName("A"),
                        names.stateLeaseName(),
                        names.slotsLeaseName("report", 2)))
                .containsExactly(
                        "orders",
                        "orders.mail",
                        "orders.a--559aead08264d579",
                        "orders.regente.state",
                        "orders.slots2.report");
    }

    @Test
    void anyNamesGiveValidAndDifferentOnes() {
        List<String> texts = List.of(
                "a",
                "A",
                "a.b",
                "a-b",
                "a--b",
                "-a",
                "a ",
                "ç",
                "_",
                "regente",
                "state",
                "slots1",
                "a--559aead08264d579",
                "a".repeat(63),
                "a".repeat(64),
                "a".repeat(44) + "_b".repeat(20));
        List<String> all = new ArrayList<>();
        for (String cluster : texts) {
            LeaseNames names = new LeaseNames(cluster);
            all.addAll(List.of(names.stateLeaseName(), names.electionLeaseName("election")));
            texts.forEach(text -> all.addAll(List.of(
                    names.electionLeaseName(text), names.slotsLeaseName(text, 1), names.slotsLeaseName(text, 2))));
        }
        String label = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
        assertThat(all).doesNotHaveDuplicates().allMatch(name -> name.matches(label + "(\\." + label + "){0,2}"));
    }
}
