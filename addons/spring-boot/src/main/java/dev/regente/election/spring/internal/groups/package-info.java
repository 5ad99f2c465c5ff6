/**
 * Groups leader-only work by election. The main group follows the application's election, and each named job group has
 * its own, spread over the instances. A group knows its running work, and waits for it before leadership is given up.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package dev.regente.election.spring.internal.groups;

import org.jspecify.annotations.NullMarked;
