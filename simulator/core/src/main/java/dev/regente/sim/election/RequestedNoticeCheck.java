package dev.regente.sim.election;

import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.Subject;
import java.util.Optional;
import java.util.Set;

/** One check of {@link ElectionChecks#OF_NOTICES} that the algorithm does not guarantee, but the scenario names. */
final class RequestedNoticeCheck implements Checker {
    private final String property;
    private final Checker check;
    private int electionsWithoutTerm;

    private RequestedNoticeCheck(String property) {
        this.property = property;
        this.check = new ElectionChecks(false, Set.of(property));
    }

    /** Creates the check, unless it needs more than notices, or needs terms that the algorithm does not have. */
    static Optional<Checker> create(String property, boolean mayHaveTerms) {
        return ElectionChecks.OF_NOTICES.contains(property) && (mayHaveTerms || !needsTerms(property))
                ? Optional.of(new RequestedNoticeCheck(property))
                : Optional.empty();
    }

    private static boolean needsTerms(String property) {
        return Proposition.parse(property).subjects().contains(Subject.TERM);
    }

    @Override
    public Set<String> checkedProperties() {
        return check.checkedProperties();
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        check.after(occurrence, world);
        for (Notice notice : occurrence.notices()) {
            if (notice instanceof ElectionNotice.Elected elected && elected.token() == 0) {
                electionsWithoutTerm++;
            }
        }
    }

    /** Only a run shows whether a user's kernel has terms. A single leader is right with any term. */
    @Override
    public void atEnd(World world) {
        if (needsTerms(property) && electionsWithoutTerm > 1) {
            throw new ScenarioException(property + " cannot be checked: " + electionsWithoutTerm
                    + " leaders were elected without a term; let the kernel lead with a term from 1, as in lead(term),"
                    + " or remove the check from the scenario");
        }
    }
}
