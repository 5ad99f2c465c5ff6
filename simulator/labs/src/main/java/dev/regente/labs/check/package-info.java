/**
 * The checks that labs run in addition to the simulator's own checks. They verify that a node follows the right leader,
 * that a ring node sends only to its successor, and that a replicated log keeps its entries, which are called sales.
 * The checks observe only what a student's algorithm sends, publishes and stores; they never read its fields.
 */
package dev.regente.labs.check;
