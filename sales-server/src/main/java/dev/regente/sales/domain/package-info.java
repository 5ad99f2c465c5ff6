/**
 * The business rules of the sales system: the commands, who may issue them, and their results. The package uses no
 * clock, randomness, thread, I/O or logging. A result depends only on the command and on the state left by earlier
 * commands, so all nodes reach the same result.
 */
package dev.regente.sales.domain;
