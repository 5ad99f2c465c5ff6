/**
 * A mail server of which one node at a time is active. It demonstrates <em>a single active worker with redelivery</em>: a mail is
 * delivered again until the client confirms it, so no mail is lost, whenever a node fails.
 */
package dev.regente.examples.mail;
