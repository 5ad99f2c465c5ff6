/**
 * The business routes below {@code /api}: accounts, sales, batches, imports, lists and reports. Each route parses its
 * request, and then uses {@code SalesGateway} to authenticate the caller and to read the database or submit a command
 * to the log.
 */
package dev.regente.sales.http.api;
