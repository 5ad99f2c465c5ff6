package dev.regente.election.runtime;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.protocol.ElectionAsk;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Combines all reasons why this node should not be the leader of an election, from the application's requests and from
 * its eligibility checks. A single objection makes the node ineligible. Used on the event loop only.
 */
public final class EligibilityCombiner {
    private final List<EligibilityWatch> checks;
    private final BooleanSupplier leads;
    private final Consumer<ElectionAsk> election;
    private final Runnable listener = this::onCheckResultChanged;
    private ElectionAsk.Eligible requested = new ElectionAsk.Eligible(true, "");
    private boolean hasLeftOverTask;
    private boolean isLeaving;
    private @Nullable String failure;
    private boolean hasStoreOutage;

    /**
     * Creates an instance that has no objections yet.
     *
     * @param leads tells whether this node leads at the moment
     * @param election receives the resulting requests for the election: to change this node's eligibility, or to step
     *     down
     */
    public EligibilityCombiner(List<EligibilityWatch> checks, BooleanSupplier leads, Consumer<ElectionAsk> election) {
        this.checks = List.copyOf(checks);
        this.leads = leads;
        this.election = election;
    }

    /**
     * Takes over the application's last eligibility request from {@code failed}, the combiner that the node used before
     * it restarted after a failure.
     */
    public void inheritRequestFrom(EligibilityCombiner failed) {
        requested = failed.requested;
    }

    /** Starts the checks. The node is not a candidate until they have all answered. */
    public void start() {
        checks.forEach(check -> check.addListener(listener));
        if (!checks.isEmpty() || !requested.eligible()) {
            onCheckResultChanged();
        }
    }

    /** Stops the checks. */
    public void stop() {
        checks.forEach(check -> check.removeListener(listener));
    }

    /**
     * Stores the application's request to be eligible or not, and returns the request to pass to the election, which
     * also includes the objections of the checks.
     */
    public ElectionAsk applyRequest(ElectionAsk.Eligible request) {
        requested = request;
        return combineObjections();
    }

    /** Sets whether the task of an earlier leadership still runs, so that this node could not work as the leader. */
    public void setLeftOverTask(boolean runs) {
        if (runs != hasLeftOverTask) {
            hasLeftOverTask = runs;
            election.accept(combineObjections());
        }
    }

    /** Sets whether this node cannot use its lease store, and so could not take the lease. */
    public void setStoreOutage(boolean isOut) {
        if (isOut != hasStoreOutage) {
            hasStoreOutage = isOut;
            election.accept(combineObjections());
        }
    }

    /** Sets the failure of the application after which this node lets others lead; null if that wait is over. */
    public void setFailure(@Nullable String reason) {
        failure = reason;
        election.accept(combineObjections());
    }

    public boolean hasStoreOutage() {
        return hasStoreOutage;
    }

    /** Records that this node is about to leave the election. The combiner of a later start does not inherit this. */
    public void setLeaving() {
        isLeaving = true;
        election.accept(combineObjections());
    }

    private void onCheckResultChanged() {
        election.accept(combineObjections());
        stepDownIfObjected();
    }

    /**
     * Called when this node has become the leader. Steps down if a check has meanwhile reported that it must not lead.
     */
    public void onElected() {
        stepDownIfObjected();
    }

    private void stepDownIfObjected() {
        // Send StepDown only if this node leads. On a follower, a StepDown with a pause of 0 would cut short a pause
        // that the application has asked for with stepDown().
        if (leads.getAsBoolean()) {
            for (EligibilityWatch check : checks) {
                if (check.lastResult().endsLead()) {
                    election.accept(
                            new ElectionAsk.StepDown(0, check.lastResult().reason()));
                    return;
                }
            }
        }
    }

    private ElectionAsk.Eligible combineObjections() {
        if (hasStoreOutage) {
            return new ElectionAsk.Eligible(false, Explanation.STORE_OUTAGE);
        }
        List<String> reasons = new ArrayList<>();
        if (isLeaving) {
            reasons.add("it is shutting down, and waits for a running job");
        }
        if (hasLeftOverTask) {
            reasons.add("the whileLeader task of an earlier leadership has not returned");
        }
        if (failure != null) {
            reasons.add(failure);
        }
        if (!requested.eligible()) {
            reasons.add(requested.reason());
        }
        for (EligibilityWatch check : checks) {
            if (!check.lastResult().equals(LeadershipObjection.NONE)) {
                reasons.add(check.lastResult().reason());
            }
        }
        return reasons.isEmpty() ? requested : new ElectionAsk.Eligible(false, String.join("; ", reasons));
    }
}
