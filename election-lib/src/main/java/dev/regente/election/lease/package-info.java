/** The interface of a lease store, which confirms leaders in the place of a majority. */
@org.jspecify.annotations.NullMarked
package dev.regente.election.lease;
