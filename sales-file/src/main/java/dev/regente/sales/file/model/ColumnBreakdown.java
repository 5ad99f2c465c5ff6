package dev.regente.sales.file.model;

import dev.regente.sales.table.ImportQuestion;
import java.util.List;

/**
 * The totals of a file's sales, grouped by the values of one column. The import shows such a breakdown for each
 * unrecognized column with few distinct values, so that the user can spot lines that are not sales.
 *
 * @param column the label of the column
 * @param values each distinct value, with the number and the sum of its lines
 */
public record ColumnBreakdown(String column, List<ImportQuestion.Choice> values) {}
