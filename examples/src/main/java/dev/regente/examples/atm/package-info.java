/**
 * A cash machine whose accounts are in a database that several nodes share. It demonstrates <em>fencing</em>: every
 * write carries the leader's token, and the database rejects the token of a leader that has been replaced.
 */
package dev.regente.examples.atm;
