/**
 * Imports files of sales that were saved by tills (cash registers), web shops and spreadsheets, and compares them with
 * the sales that are already recorded. {@link dev.regente.sales.file.SalesFile} is the entry point. The sales client
 * and the sales server both use that class, so a file's sales are recorded only once even if the file is imported
 * through both.
 *
 * <p>Each package depends only on those after it in this list: this package, {@code question}, {@code parse}, {@code
 * id}, {@code model}, {@code dev.regente.sales.table} and {@code text}.
 */
package dev.regente.sales.file;
