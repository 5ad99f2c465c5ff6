/**
 * Utilities for the text in sales files: escaping for CSV and for terminals, and collections that store only hashes so
 * that large files fit in memory. This package depends on no other package of the module.
 */
package dev.regente.sales.file.text;
