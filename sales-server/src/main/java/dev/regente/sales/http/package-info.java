/**
 * The HTTP server of a sales node. {@link dev.regente.sales.http.SalesHttp} starts Jetty and registers all routes, and
 * {@code RequestHandler} runs each request.
 *
 * <p>The subpackages form layers, and each uses only those before it: {@code exchange}, {@code node}, {@code routing},
 * {@code access}, {@code api}, {@code pages} and {@code monitoring}. None of them uses this package.
 */
package dev.regente.sales.http;
