package dev.regente.sales.domain;

/**
 * A store of a chain.
 *
 * @param cnpj the Brazilian company number, 14 characters
 * @param chain the id of its chain
 */
public record Store(String id, String name, String cnpj, String chain) {}
