package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The name of a node in its certificate: a subject alternative name of the type URI, {@code regente://CLUSTER/NUMBER}.
 * The name of the cluster is percent-encoded in UTF-8, except for letters, digits and {@code . _ ~ -}.
 */
final class CertificateNodeName {
    private static final String SCHEME = "regente://";
    private static final Integer TYPE_URI = 6;

    private CertificateNodeName() {}

    /** Returns the URI that names the node in its certificate, such as {@code regente://sales/1}. */
    static String formatUri(String cluster, NodeId node) {
        return formatPrefix(cluster) + node.number();
    }

    /** Returns the nodes of this cluster that the certificate names; usually one. */
    static Set<NodeId> findNodesIn(X509Certificate certificate, String cluster) {
        Set<NodeId> nodes = new TreeSet<>();
        String prefix = formatPrefix(cluster);
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names != null) {
                for (List<?> name : names) {
                    if (TYPE_URI.equals(name.get(0)) && name.get(1) instanceof String uri && uri.startsWith(prefix)) {
                        String number = uri.substring(prefix.length());
                        if (number.matches("[1-9][0-9]{0,8}")) {
                            nodes.add(NodeId.of(Integer.parseInt(number)));
                        }
                    }
                }
            }
        } catch (CertificateParsingException e) {
            // A certificate with unreadable names names no node.
            return Set.of();
        }
        return nodes;
    }

    private static String formatPrefix(String cluster) {
        String name = URLEncoder.encode(cluster, StandardCharsets.UTF_8);
        return SCHEME + name.replace("+", "%20").replace("*", "%2A").replace("%7E", "~") + "/";
    }
}
