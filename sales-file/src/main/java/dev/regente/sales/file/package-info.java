/**
 * Imports files of sales as tills, web shops and spreadsheets save them, and compares them with the recorded sales.
 * {@link dev.regente.sales.file.SalesFile} is the entry point. The sales client and the sales server both use it, so a
 * file that is imported through both is recorded once.
 *
 * <p>Each package depends only on those after it in this list: this package, {@code question}, {@code parse},
 * {@code id}, {@code model}, {@code dev.regente.sales.table} and {@code text}.
 */
package dev.regente.sales.file;
