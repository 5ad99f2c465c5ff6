package dev.regente.sales.http;

import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.ResponseJson;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/**
 * Sends an error response in the API's JSON format ({@link Problem}) if Jetty cannot parse a request, for example
 * because the request line is malformed or the headers are too long.
 */
final class MalformedRequestHandler extends ErrorHandler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        int status = response.getStatus() >= 400 ? response.getStatus() : 500;
        Problem problem = status < 500
                ? Problem.of(status, "bad-http", "the request is malformed, or its headers are too large")
                : Problem.unknownOutcome(status, "internal", "internal server error");
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, Problem.TYPE);
        response.write(true, ByteBuffer.wrap(ResponseJson.toBytes(problem.toJson())), callback);
        return true;
    }
}
