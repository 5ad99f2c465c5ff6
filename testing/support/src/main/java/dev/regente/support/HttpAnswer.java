package dev.regente.support;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** The answer to an HTTP request. An IDE compiles the library's tests inside its module, which does not read {@code java.net.http}. */
public record HttpAnswer(int statusCode, String contentType, String body) {
    public static HttpAnswer get(URI uri) throws IOException, InterruptedException {
        return send("GET", uri, Map.of(), "");
    }

    public static HttpAnswer send(String method, URI uri, Map<String, String> headers, String body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        HttpResponse<String> response =
                HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new HttpAnswer(
                response.statusCode(),
                response.headers().firstValue("Content-Type").orElse(""),
                response.body());
    }
}
