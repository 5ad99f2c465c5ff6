/**
 * Reads tables as users save them: CSV and other delimited text, and Excel workbooks. It finds the headings, assigns a
 * role to each column, and parses dates and amounts in their common formats. {@link dev.regente.sales.table.TableFile}
 * is the entry point; turning its lines into sales is left to {@code dev.regente.sales.file}.
 */
package dev.regente.sales.table;
