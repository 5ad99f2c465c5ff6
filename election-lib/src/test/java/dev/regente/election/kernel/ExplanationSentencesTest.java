package dev.regente.election.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.loop.ReplacementAdvice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplanationSentencesTest {
    private static final String NEW_DISK = "a new disk: waits to hear whether [n2, n3] knew another one";

    private static String sentence(String key, Object... details) {
        return Explanation.of(key, details).toSentence();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            another disk was node 1 before (known to [n2]): run node replace | 'regente node replace' on this | replacesLostDisk(false) on this
            replaces a lost disk: waits for the records of [n2]; [n2] has a new disk too: run node replace there as well | 'regente node replace' also on node 2 | replacesLostDisk(false) also on node 2
            replaces a lost disk: waits for the records of [n2], which are lost too, and the rest may not know every term: run node replace --force on one of them | 'regente node replace --force' on one | replacesLostDisk(true) on one
            """)
    void remedyForALostDiskFitsTheKindOfNode(String reason, String single, String named) {
        assertThat(sentence("mute", "reason", reason)).contains(single);
        assertThat(sentence("mute", "reason", ReplacementAdvice.forNamedElections(reason)))
                .contains(named)
                .doesNotContain("node replace")
                .isEqualTo(ReplacementAdvice.forNamedElections(sentence("mute", "reason", reason)));
    }

    @Test
    void leaderAndFollowerNameTokenAndMissingPeers() {
        assertThat(sentence("leads", "token", 4, "remainingMillis", 380, "n2", "connected", "n3", "connection refused"))
                .isEqualTo("This node is the leader (token 4). Unavailable: node 3 (connection refused).");
        assertThat(sentence("follows", "leader", "n3", "term", 4, "mayNotLead", "witness"))
                .isEqualTo(
                        "This node follows node 3 (term 4). It is not a candidate: it is a witness, which only votes.");
    }

    @Test
    void newNodeWithoutMajorityOnlyCountsTheVoters() {
        assertThat(sentence("no-leader", "mute", NEW_DISK, "voters", 3, "needed", 2, "reachable", 1))
                .isEqualTo("No leader: 1 of 3 voters is reachable, and 2 are needed.");
    }

    @Test
    void newDiskIsNormalAndWipedDiskHasRemedy() {
        assertThat(sentence("mute", "reason", NEW_DISK))
                .isEqualTo(
                        "This node cannot vote yet: its data directory is new, and it is waiting to hear from nodes 2"
                                + " and 3. This is normal on a first start.");
        assertThat(sentence("mute", "reason", "another disk was node 1 before (known to [n2]): run node replace"))
                .isEqualTo("This node cannot vote: its data directory was wiped or replaced (the old one is known to"
                        + " node 2). Restore the old directory, or run 'regente node replace' on this node.");
    }

    @Test
    void errorOfLeaseStoreIsTheReason() {
        assertThat(sentence("no-leader", "database", "has not answered yet"))
                .isEqualTo("No leader: the database has not answered yet.");
        assertThat(sentence("no-leader", "lastTerm", 3, "database", "the database has not answered for 3 s"))
                .isEqualTo("No leader: the database has not answered for 3 s.");
    }

    @Test
    void reasonOfApplicationIsKeptLiterally() {
        assertThat(sentence("cannot-stand", "reason", "not-eligible: cache $1 is cold"))
                .isEqualTo("This node is not a candidate: its application reports: cache $1 is cold.");
    }

    @Test
    void reasonsAgainstATransferAreSpelledOut() {
        assertThat(sentence("keeps-the-lead", "reason", "held-down for 800 ms more"))
                .isEqualTo(
                        "Leadership was not transferred: the preferred leader must stay a follower for another 800 ms.");
        assertThat(sentence("does-not-ask-for-the-lead", "reason", "two-way links to 1 of 2 needed"))
                .endsWith("it must reach the leader and 2 voters, and reaches 1.");
    }

    @Test
    void unknownKeyIsShownWithItsDetails() {
        assertThat(sentence("lap-stuck", "of", "n2", "seq", 7)).isEqualTo("Lap stuck (of: node 2, seq: 7).");
    }
}
