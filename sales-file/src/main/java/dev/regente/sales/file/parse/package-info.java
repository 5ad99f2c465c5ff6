/**
 * Turns the lines of a table into sales. These classes detect the formats of dates and amounts, tell sales from
 * returns and totals, and merge the lines of an order. {@code SaleParser} is the place to start reading.
 */
package dev.regente.sales.file.parse;
