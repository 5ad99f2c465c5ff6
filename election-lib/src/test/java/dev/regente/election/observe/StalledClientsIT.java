package dev.regente.election.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stalled clients stay connected and the JDK sets no time limit here, so an endpoint that waited for them would hang. */
class StalledClientsIT {
    private static Socket send(ElectionHttp http, String text) throws IOException {
        Socket socket = new Socket(http.address().getAddress(), http.address().getPort());
        socket.setSoTimeout(300_000);
        socket.getOutputStream().write(text.replace("|", "\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @ParameterizedTest
    @CsvSource({"2, GET /li", "50, GET /live HTTP/1.1|Host: x|", "50, POST /live HTTP/1.1|Content-Length: 100||half"})
    void liveIsAnsweredBesideUnfinishedRequests(int clients, String unfinished, @TempDir Path dir) throws Exception {
        List<Socket> stalled = new ArrayList<>();
        try (Election election = Election.builder("probe")
                        .node(1)
                        .peers("1=127.0.0.1:0")
                        .data(dir)
                        .build()
                        .start();
                ElectionHttp http = ElectionHttp.start(election, new Counters(), 0)) {
            while (stalled.size() < clients) {
                stalled.add(send(http, unfinished));
            }
            // a later probe is surely behind the stalled requests
            for (int i = 0; i < 3; i++) {
                try (Socket probe = send(http, "GET /live HTTP/1.1|Connection: close||")) {
                    assertThat(probe.getInputStream())
                            .asString(StandardCharsets.US_ASCII)
                            .startsWith("HTTP/1.1 200");
                }
            }
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }
}
