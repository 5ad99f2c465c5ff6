/** Finds the active node (the elected leader) of a cluster, and repeats a request until it has a reply. */
package dev.regente.examples.kit.client;
