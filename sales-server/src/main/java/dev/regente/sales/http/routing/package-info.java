/**
 * Routes each request to the node that may answer it. {@code CoordinatorRouter} answers on the coordinator (the
 * leader), and otherwise redirects or forwards the request. During a failover it holds requests briefly until a new
 * coordinator is known.
 */
package dev.regente.sales.http.routing;
