/**
 * Routes each HTTP request to the node that may answer it. {@code CoordinatorRouter} answers a request locally if this
 * node is the {@linkplain dev.regente.sales.log.SalesLog coordinator}. Otherwise it redirects or forwards the request
 * to the coordinator. During a failover, it lets requests wait briefly until a new coordinator is known.
 */
package dev.regente.sales.http.routing;
