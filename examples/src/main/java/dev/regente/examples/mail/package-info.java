/**
 * A mail server with one active node at a time. It demonstrates <em>a single active worker with redelivery</em>: a mail
 * is delivered again until the client confirms it, so no mail is lost when a node fails.
 */
package dev.regente.examples.mail;
