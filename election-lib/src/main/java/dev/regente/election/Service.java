package dev.regente.election;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The address of a node's application, as that node advertises it: see {@link ElectionBuilder#advertise}.
 *
 * @param address the URL of the application, such as {@code https://orders-2.example.org:8443}
 * @param labels further properties of the application, by name
 */
public record Service(String address, Map<String, String> labels) {
    private static final int MAX_CHARACTERS = 900;
    private static final String ADDRESS = "address";

    /** Copies and sorts the labels; throws if the address and labels are too long for the handshake between nodes. */
    public Service {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        if (address.isBlank() || labels.containsKey(ADDRESS) || labels.containsKey("")) {
            throw new IllegalArgumentException(
                    "the advertised address must not be blank, and no label may have an empty name or the name 'address'");
        }
        int length = encodeForPeers(address, labels).length();
        if (length > MAX_CHARACTERS) {
            throw new IllegalArgumentException("the advertised address and its labels may have at most "
                    + MAX_CHARACTERS + " characters when URL-encoded, not " + length);
        }
    }

    /**
     * Returns the address and labels as the text that is sent to other nodes.
     */
    String encodeForPeers() {
        return encodeForPeers(address, labels);
    }

    private static String encodeForPeers(String address, Map<String, String> labels) {
        StringBuilder text = new StringBuilder(ADDRESS + "=" + encode(address));
        labels.forEach((name, value) ->
                text.append(' ').append(encode(name)).append('=').append(encode(value)));
        return text.toString();
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Parses the service from a node's profile. Returns empty if the node advertises none. */
    static Optional<Service> parse(String profile) {
        Map<String, String> words = new TreeMap<>();
        for (String word : profile.split(" ", -1)) {
            int equals = word.indexOf('=');
            if (equals > 0) {
                words.put(decode(word.substring(0, equals)), decode(word.substring(equals + 1)));
            }
        }
        String address = words.remove(ADDRESS);
        return address == null ? Optional.empty() : Optional.of(new Service(address, words));
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
