/**
 * Protects the server from abusive clients. This package identifies clients by address, applies rate limits, refuses
 * requests from pages of other sites, and hashes passwords. Sessions and roles are checked in the package {@code api}.
 */
package dev.regente.sales.http.access;
