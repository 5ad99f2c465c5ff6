/**
 * Finds a student's code among the submitted files. {@link dev.regente.labs.source.SubmissionSources} collects Java and Python
 * files from folders and archives, and {@link dev.regente.labs.source.SourceFileSelector} chooses those that make up the
 * solution. Nothing here compiles or runs them.
 */
package dev.regente.labs.source;
