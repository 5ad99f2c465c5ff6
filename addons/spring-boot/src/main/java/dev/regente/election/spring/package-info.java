/**
 * An election as a bean of a Spring Boot application. Set {@code regente.node} and {@code regente.peers}; then inject a
 * {@link dev.regente.election.LeaderElection}, annotate methods with {@link dev.regente.election.spring.LeaderOnly},
 * and listen to {@link dev.regente.election.spring.LeadershipEvent}s.
 */
@NullMarked
package dev.regente.election.spring;

import org.jspecify.annotations.NullMarked;
