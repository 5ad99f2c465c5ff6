/**
 * The routes that every node answers itself, even without a coordinator (the leader): cluster status, health checks,
 * metrics, the OpenAPI document, and the stream of server-sent events that keeps the pages up to date.
 */
package dev.regente.sales.http.monitoring;
