/**
 * The building blocks of every HTTP route: a request with its response ({@code ClientExchange}), the parsing of bodies and
 * query parameters, JSON and error responses, and the routing table. This package depends on no other HTTP package.
 */
package dev.regente.sales.http.exchange;
