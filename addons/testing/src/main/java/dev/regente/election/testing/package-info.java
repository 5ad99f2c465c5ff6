/** Provides a fake election, with which you can unit-test code that depends on whether its node is the leader. */
@NullMarked
package dev.regente.election.testing;

import org.jspecify.annotations.NullMarked;
