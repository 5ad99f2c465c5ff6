package dev.regente.sim.algorithm;

import dev.regente.sim.property.Evidence;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.Subject;

/**
 * The message types (in capitals) and the explanations of the built-in algorithms. They tell an event that an algorithm
 * has rightly avoided from a misspelt one.
 */
final class Vocabulary {
    private static final String CLASSIC_BULLY = "ELECTION OK COORDINATOR";
    private static final String CLASSIC_RING =
            "ELECTION HOP-ACK skips ring-broken not-in-the-ring dropped-copy dropped-after-many-hops";
    private static final String BULLY = "ELECTION OK CANNOT passed-over";
    private static final String RING =
            "NOMINATE NOMINATED HOP-ACK CANNOT passed-over skips dropped-lap lap-stuck lap-lost ignored-lap";
    private static final String CONFIRMED = " GREETING HEARTBEAT ACK RELEASE HANDOFF-REQUEST HANDOFF-DECLINED"
            + " backs-off cannot-stand ignored-older-leader keeps-the-lead asks-for-the-lead does-not-ask-for-the-lead";
    private static final String MAJORITY = CONFIRMED
            + " COORDINATOR NACK PRECHECK PRECHECK-ANSWER VOTE GRANTED REFUSED HANDOFF REPLACE REPLACED REPLACE-REFUSED"
            + " MEMBERS members mute no-member-any-more pre-check-no waits-for-barrier gives-way campaigns-above"
            + " campaign-failed renews renewal-failed refused-vote refused-heartbeat refused-replace replace-refused"
            + " replaced returned-disk lead-not-given ignored-hand-off ignored-heartbeat ignored-earlier-life"
            + " ignored-stranger ignored-unknown-node ignored-while-starting ignored-superseded-process"
            + " answer-too-slow";

    private Vocabulary() {}

    /** @param isLibrary whether the library's kernels run with heartbeats */
    static void addTo(Evidence evidence, Scenario.Cluster cluster, boolean isLibrary) {
        boolean isConfirmed = isLibrary && !cluster.safety().equals("classic");
        String words = isConfirmed ? listConfirmed(cluster.algorithm()) : listClassic(cluster.algorithm());
        evidence.add(Subject.ELECTION, Subject.ANNOUNCEMENT);
        if (isLibrary || words.startsWith(CLASSIC_RING)) {
            evidence.add(Subject.SUSPICION);
            words += cluster.heartbeatNanos() > 0 ? " HEARTBEAT" : "";
        }
        if (isConfirmed) {
            evidence.add(Subject.TRUST);
        }
        for (String word : (words + " ignored-message ignored-timer ignored-request ignored-write").split(" ", -1)) {
            if (Character.isUpperCase(word.charAt(0))) {
                evidence.addMessageType(word);
            } else {
                evidence.addExplanation(word);
            }
        }
    }

    private static String listConfirmed(String algorithm) {
        return switch (algorithm) {
            case "database" -> BULLY + CONFIRMED + " CHANGE-ROW ROW register-failed register-silent";
            case "bully" -> BULLY + MAJORITY;
            case "ring" -> RING + MAJORITY;
            default -> MAJORITY.strip();
        };
    }

    private static String listClassic(String algorithm) {
        return switch (algorithm) {
            case "ring", "list-ring" -> CLASSIC_RING + " COORDINATOR";
            case "chang-roberts", "chang-roberts-starters" -> CLASSIC_RING + " ELECTED";
            case "bully-grant" -> CLASSIC_BULLY + " GRANT";
            case "bully-1982" ->
                "AREYOUTHERE HALT NEWCOORDINATOR READY AREYOUNORMAL PROBE".replaceAll("[A-Z]+", "$0 $0-REPLY");
            case "invitation" ->
                "AREYOUCOORDINATOR COORDINATOR-YES AREYOUTHERE THERE-YES THERE-NO INVITATION ACCEPT READY READY-OK";
            case "raft-like" -> "REQUESTVOTE VOTE APPENDENTRIES HEARTBEAT REJECTED";
            case "view-change" -> "STARTVIEWCHANGE DOVIEWCHANGE STARTVIEW HEARTBEAT";
            case "echo-extinction" -> "EXPLORER ECHO ELECTED";
            case "hirschberg-sinclair" -> "PROBE REPLY ELECTED";
            case "dkr" -> "ONE TWO ELECTED";
            case "peterson" -> "FIRST SECOND ELECTED";
            case "peterson-alternating", "franklin" -> "CANDIDATE ELECTED";
            case "le-lann", "itai-rodeh", "itai-rodeh-synchronous", "volunteers" -> "TOKEN ELECTED";
            default -> CLASSIC_BULLY;
        };
    }
}
