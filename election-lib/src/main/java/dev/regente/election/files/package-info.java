/**
 * Helpers for files that only one process may use at a time: locks against other threads, class loaders and processes,
 * and atomic replacement. Depends only on the JDK and slf4j-api.
 */
package dev.regente.election.files;
