/**
 * The checks that labs add to those of the simulator: which leader a node follows, whether a ring node sends only to
 * its successor, and whether a replicated log keeps its entries (sales). They observe what students' algorithms send,
 * publish and store, never their fields.
 */
package dev.regente.labs.check;
