package dev.regente.sales.file.model;

/**
 * The id and display name of a store, chain or seller. The interactive menus of the client also use this record for
 * their entries.
 */
public record CatalogEntry(String id, String name) {}
