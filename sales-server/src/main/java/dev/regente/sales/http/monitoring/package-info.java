/**
 * The routes that every node answers itself, even without a {@linkplain dev.regente.sales.log.SalesLog coordinator}:
 * cluster status, health checks, metrics, the OpenAPI document, and the stream of server-sent events that keeps the
 * pages up to date.
 */
package dev.regente.sales.http.monitoring;
