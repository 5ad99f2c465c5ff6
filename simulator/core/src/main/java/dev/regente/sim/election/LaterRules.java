package dev.regente.sim.election;

import dev.regente.election.protocol.Rule;
import dev.regente.sim.internal.EarlierRelease;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.EnumSet;
import java.util.Set;

/** The rules of the election that an earlier release lacked. A recording of that release replays without them. */
public final class LaterRules {
    private LaterRules() {}

    /** Returns the rules that came after the release whose behaviour the settings ask for; none by default. */
    public static Set<Rule> of(Scenario.Cluster cluster) {
        Set<Rule> rules = EnumSet.noneOf(Rule.class);
        if (LibrarySettings.isOn(cluster, LibrarySettings.LEGACY_0_8)) {
            rules.add(Rule.PRE_VOTE_ONLY_IF_VOTING);
        }
        if (LibrarySettings.predatesRelease010(cluster)) {
            rules.addAll(EnumSet.of(
                    Rule.ABOVE_TERMS_OF_OTHER_LISTS,
                    Rule.ASK_AGAIN_AFTER_CHANGE,
                    Rule.NOTICE_ONLY_FOR_KNOWN_DISK,
                    Rule.NO_GREETING_AFTER_REFUSAL,
                    Rule.LEASE_GRANTED_BEFORE_CHANGE));
        }
        if (EarlierRelease.V0_12.covers(cluster.settings())) {
            rules.addAll(EnumSet.of(
                    Rule.NO_FOUNDING_AFTER_PROMISE,
                    Rule.ONLY_VOTER_BY_OWN_LIST,
                    Rule.MEMBERS_STORED_BEFORE_COMMIT,
                    Rule.VOTE_WITH_SAME_MEMBERS));
        }
        return rules;
    }
}
