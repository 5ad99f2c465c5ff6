/**
 * Leader election for Spring Boot applications. Set {@code regente.database=true}, {@code regente.kubernetes=true} or
 * {@code regente.peers}. Then inject a {@link dev.regente.election.LeaderElection}, annotate methods with
 * {@link dev.regente.election.spring.LeaderOnly}, or listen to {@link dev.regente.election.spring.LeadershipEvent}s.
 *
 * <p>This package has the API and the auto-configuration. The packages below {@code internal} are not API.
 */
@NullMarked
package dev.regente.election.spring;

import org.jspecify.annotations.NullMarked;
