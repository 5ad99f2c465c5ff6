package dev.regente.sales.file.model;

import dev.regente.sales.table.ImportQuestion;
import java.util.List;

/**
 * The sales totals grouped by the values of one column. Shown for unrecognized columns with few distinct values, so
 * that the user can spot lines that are not sales.
 */
public record ColumnBreakdown(String column, List<ImportQuestion.Choice> values) {}
