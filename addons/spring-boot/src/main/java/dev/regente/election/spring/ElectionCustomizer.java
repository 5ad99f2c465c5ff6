package dev.regente.election.spring;

import dev.regente.election.ElectionBuilder;

/**
 * Customizes the election with settings that have no {@code regente.*} property, such as roles, certificates and
 * application protocols that share the election's connections. Declare it as a bean.
 *
 * <p>Do not call {@code onElected}, {@code onRevoked}, {@code onLeaderChanged} or {@code eligibleWhen}. Each replaces
 * the starter's own callback, on which its events, its warnings and its care of components depend. Use {@link
 * ElectionBuilder#listener} or a listener of {@link LeadershipEvent} instead, and a bean of the type {@link
 * dev.regente.election.EligibilityCheck}.
 */
@FunctionalInterface
public interface ElectionCustomizer {
    /** Adjusts the builder. The starter calls this method once, before it builds the election. */
    void customize(ElectionBuilder builder);
}
