package dev.regente.sales.file.model;

/** The id and display name of a store, chain or seller. Menus also use it for their entries. */
public record Place(String id, String name) {}
