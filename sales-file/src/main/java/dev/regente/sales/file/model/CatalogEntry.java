package dev.regente.sales.file.model;

/**
 * The id and display name of a store, a retail chain or a seller. The sales client also uses this record for the items
 * of its interactive menus.
 */
public record CatalogEntry(String id, String name) {}
