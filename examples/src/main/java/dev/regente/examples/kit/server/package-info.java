/**
 * The building blocks of a server cluster in which only the elected node writes. Start with
 * {@link dev.regente.examples.kit.server.ClusterNode}.
 */
package dev.regente.examples.kit.server;
