/**
 * Turns the lines of a table into sales. These classes detect the formats of dates and amounts, distinguish sales from
 * returns and from lines with totals, and merge the lines of an order. {@code SaleParser} is the place to start
 * reading.
 */
package dev.regente.sales.file.parse;
