package dev.regente.election.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExplanationSentencesTest {
    private static final String NEW_DISK = "a new disk: waits to hear whether [n2, n3] knew another one";

    private static String sentence(String key, Object... details) {
        return Explanation.of(key, details).toSentence();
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
    void plainWordsReplaceTheKernelsReasonForNotVoting() {
        assertThat(sentence("mute", "reason", NEW_DISK, "inWords", "its data directory is new"))
                .isEqualTo("This node cannot vote yet: its data directory is new.");
        assertThat(sentence("follows", "mute", "another disk", "leader", "n3", "term", 4, "inWords", "it was wiped"))
                .isEqualTo("This node follows node 3 (term 4). This node cannot vote: it was wiped.");
        assertThat(sentence("cannot-stand", "reason", "another disk", "inWords", "it was wiped"))
                .isEqualTo("This node is not a candidate: it was wiped.");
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
