/**
 * Stores the sales data that results from applying the log's commands. {@link dev.regente.sales.database.SalesDatabase}
 * is one node's SQLite file, and {@link dev.regente.sales.database.SharedDatabase} is a PostgreSQL database that all
 * nodes share. Both are queried through a {@link dev.regente.sales.database.SalesView}.
 */
package dev.regente.sales.database;
