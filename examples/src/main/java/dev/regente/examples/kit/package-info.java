/**
 * The code that the three example servers and their clients share: the line-based JSON protocol, its errors, and
 * localized messages.
 */
package dev.regente.examples.kit;
