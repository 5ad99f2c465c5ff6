package dev.regente.election;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.Durations;
import dev.regente.election.protocol.ElectionAsk;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request to the election on this node, such as to step down. The application sends it with {@link
 * ElectionControl#request(ElectionRequest)}. A protocol that runs beside the election ({@link Attachment}) can send one
 * too.
 */
public sealed interface ElectionRequest {

    /**
     * Converts this request to the form that the election's {@linkplain Kernel kernel} accepts. This is meant for
     * simulations, which run that kernel themselves.
     */
    default Ask toAsk() {
        if (this instanceof HandOff it) {
            return new ElectionAsk.HandOff(it.target());
        } else if (this instanceof DeclineHandOff it) {
            return new ElectionAsk.DeclineHandOff(it.target(), it.reason());
        } else if (this instanceof Replace it) {
            return new ElectionAsk.Replace(it.force());
        } else if (this instanceof StepDown it) {
            return new ElectionAsk.StepDown(Durations.toClampedNanos(it.duration()), it.reason());
        } else if (this instanceof Eligible it) {
            return new ElectionAsk.Eligible(it.eligible(), it.reason());
        } else {
            return new ElectionAsk.TermFloor(((TermFloor) this).term());
        }
    }

    /**
     * Transfers the leadership, without waiting for the successor as {@link Election#handOff(int)} does. This request also approves a {@link ElectionEvent.Kind#HAND_OFF_WANTED} event.
     *
     * @param target the node that is to take over, or null to choose the best follower
     */
    record HandOff(@Nullable NodeId target) implements ElectionRequest {}

    /**
     * Declines the leadership transfer that {@link ElectionEvent.Kind#HAND_OFF_WANTED} has asked for.
     *
     * @param target the node whose request is declined; if null, the request has no effect
     */
    record DeclineHandOff(@Nullable NodeId target, @Nullable String reason) implements ElectionRequest {
        /** Replaces a missing reason by an empty one. */
        public DeclineHandOff {
            reason = Objects.requireNonNullElse(reason, "");
        }

        /** Returns the reason; empty if none was given. */
        @Override
        public String reason() {
            return reason;
        }
    }

    /** Gives up the leadership, if this node has it. The node is then not a candidate for {@code duration}. */
    record StepDown(Duration duration, @Nullable String reason) implements ElectionRequest {
        /** Refuses a negative duration. */
        public StepDown {
            if (duration.isNegative()) {
                throw new IllegalArgumentException("a duration of " + Durations.format(duration) + " is negative");
            }
            reason = Objects.requireNonNullElse(reason, "");
        }

        /** Returns the reason; empty if none was given. */
        @Override
        public String reason() {
            return reason;
        }
    }

    /**
     * Sets whether this node may be a candidate; every node is eligible at the start. A leader that becomes ineligible
     * goes on leading until it steps down.
     *
     * @param reason a short reason, which {@link Election#explain} shows
     */
    record Eligible(boolean eligible, @Nullable String reason) implements ElectionRequest {
        /**
         * Shortens the reason to its first line if the node is not eligible, and replaces a missing reason by a
         * default.
         */
        public Eligible {
            reason = eligible
                    ? Objects.requireNonNullElse(reason, "")
                    : Eligibility.notEligible(reason).reason();
        }

        /** Returns the reason; empty if none was given. */
        @Override
        public String reason() {
            return reason;
        }
    }

    /**
     * Makes the election skip terms, so that the next term, and with it the next fencing token, is greater than {@code
     * term}.
     */
    record TermFloor(long term) implements ElectionRequest {
        /** Rejects a number outside the valid range of terms. */
        public TermFloor {
            dev.regente.election.protocol.ElectionMessage.checkTerm(term);
        }
    }

    /**
     * Declares that the old data directory of this node is lost for good, and that its new one replaces it. Without
     * this request, a known node with a new data directory does not vote. A node that can vote ignores the request, unless
     * a minority of the voters has {@linkplain VotingState.Kind#IGNORED_DISK missed its replacement}; it then asks all again.
     *
     * @param force whether to vote again after hearing from only a majority of the voters. The node may then contradict
     *     an earlier vote that only the missing voters know of
     */
    record Replace(boolean force) implements ElectionRequest {}
}
