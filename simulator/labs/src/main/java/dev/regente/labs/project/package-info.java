/**
 * Creates and opens the project in which a student solves a lab. {@link dev.regente.labs.project.StudentProject} opens
 * a project so that it can be tested. The other classes generate the files of a new project for the command {@code
 * regente lab new}.
 */
package dev.regente.labs.project;
