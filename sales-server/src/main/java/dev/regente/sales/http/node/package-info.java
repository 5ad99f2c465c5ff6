/**
 * What the HTTP server knows about its own node: the database, log and settings that routes use ({@code RouteContext}),
 * health, metrics, the HTTPS certificate, recent election events and the demo controls. The server creates most of
 * these at startup. This package contains no routes.
 */
package dev.regente.sales.http.node;
