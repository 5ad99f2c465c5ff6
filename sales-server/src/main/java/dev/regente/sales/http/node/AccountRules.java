package dev.regente.sales.http.node;

/**
 * The rules for creating accounts and logging in.
 *
 * @param checkDigits whether the {@linkplain dev.regente.sales.domain.Cpf CPF} of a new account must have valid check
 *     digits
 * @param openRegistration whether sellers may create their own accounts; otherwise only managers create them
 * @param sampleLogins whether the users of the demo data may log in with their published password
 */
public record AccountRules(boolean checkDigits, boolean openRegistration, boolean sampleLogins) {}
