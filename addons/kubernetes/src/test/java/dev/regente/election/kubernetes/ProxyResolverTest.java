package dev.regente.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice of a proxy; no connection is made. */
class ProxyResolverTest {
    private static String proxy(String server, Map<String, String> environment) {
        return ProxyResolver.selectProxy(URI.create(server), environment).address() instanceof InetSocketAddress address
                ? address.getHostString() + ":" + address.getPort()
                : "direct";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://api.test | HTTPS_PROXY | http://proxy.test:3128      | proxy.test:3128
            https://api.test | https_proxy | proxy.test:3128             | proxy.test:3128
            https://api.test | HTTPS_PROXY | http://proxy.test/          | proxy.test:80
            https://api.test | HTTP_PROXY  | http://proxy.test           | direct
            http://api.test  | HTTP_PROXY  | http://proxy.test           | proxy.test:80
            https://api.test | HTTPS_PROXY | socks5://proxy.test:1080    | direct
            https://api.test | HTTPS_PROXY | http://u:s3cret@proxy.test  | direct
            https://api.test | HTTPS_PROXY | http://proxy.test:99999     | direct
            https://api.test | HTTPS_PROXY | no url                      | direct
            """)
    void variableOfTheSchemeNamesTheProxy(String server, String variable, String value, String expected) {
        assertThat(proxy(server, Map.of(variable, value))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            localhost:6443     | ''                     | true
            127.0.0.2          | ''                     | true
            [::1]:6443         | ''                     | true
            api.shop.test      | ''                     | false
            api.shop.test      | *                      | true
            api.shop.test      | 'other.test, SHOP.test'| true
            shop.test          | shop.test              | true
            workshop.test      | shop.test              | false
            shop.test          | .shop.test             | false
            api.shop.test      | .shop.test             | true
            api.shop.test      | *.shop.test            | true
            api.shop.test      | shop.test:443          | true
            api.shop.test:6443 | shop.test:443          | false
            192.0.2.7          | 192.0.2.7              | true
            192.0.2.7          | 192.0.2.8              | false
            192.0.2.7:6443     | 192.0.2.7:6443         | true
            192.0.2.127        | 192.0.2.0/25           | true
            192.0.2.128        | 192.0.2.0/25           | false
            api.shop.test      | 192.0.2.0/25           | false
            [2001:db8::1]      | 2001:db8::1            | true
            [2001:db8::1]      | [2001:db8::1]:443      | true
            [2001:db8::1]      | 2001:db8::/32          | true
            [2001:db8::1]      | 192.0.2.0/0            | false
            """)
    void loopbackAndNoProxyAreReachedDirectly(String server, String noProxy, boolean isDirect) {
        assertThat(proxy("https://" + server, Map.of("HTTPS_PROXY", "proxy.test", "no_proxy", noProxy)))
                .isEqualTo(isDirect ? "direct" : "proxy.test:80");
    }
}
