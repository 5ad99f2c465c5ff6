/**
 * Serves the web pages for managers, sellers and the cluster, and the demo routes with which the cluster page pauses,
 * kills and restarts nodes. The HTML, CSS and JavaScript files are resources in {@code dev/regente/sales/web}.
 */
package dev.regente.sales.http.pages;
