/**
 * Makes untrusted text safe to print. Depends only on those parts of the JDK that also run in the simulator's browser
 * build.
 */
package dev.regente.election.text;
