package dev.regente.election.spring;

import dev.regente.election.ElectionBuilder;

/**
 * Customizes the election with settings that have no {@code regente.*} property, such as roles, certificates and
 * application protocols that share the election's connections. Declare it as a bean.
 */
@FunctionalInterface
public interface ElectionCustomizer {
    /** Adjusts the builder. The starter calls this method once, before it builds the election. */
    void customize(ElectionBuilder builder);
}
