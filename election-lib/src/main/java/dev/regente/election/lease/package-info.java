/** The interface of a {@linkplain LeaseStore lease store}, with the records and candidates that it keeps. */
@org.jspecify.annotations.NullMarked
package dev.regente.election.lease;
