package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sales.database.SalesView;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three servers do all the work, though their log is new and they have not met the third since their start. */
class AbsentServerIT {
    /** Who asks, the method, the route, its parameter or query, the body, and a part of the answer. */
    private static final String REQUESTS = """
            manager | POST   | /api/users/{cpf}/close    | 12345678901 | | 'closed':true
            seller  | POST   | /api/sales                | | {'id':'a','store':'martins-1','amount':'9.00','payment':'pix','customer':'Bia'} | Bia
            seller  | POST   | /api/sales                | | {'id':'r','store':'martins-1','amount':'1.00','returned':true,'original':'a'} | -1.00
            seller  | POST   | /api/import-preview       | ?store=martins-1 | amount,payment\\n7.00,card | card
            seller  | POST   | /api/batches              | | {'id':'b','import':'i','file':'till.csv','sales':[{'id':'s','store':'martins-1','amount':'7.00','payment':'card','customer':'Rui'}]} | 'recorded':1
            manager | GET    | /api/batches/{id}         | b | | 'b'
            manager | GET    | /api/sales/{id}           | s | | Rui
            manager | GET    | /api/imports              | | | till.csv
            manager | POST   | /api/imports/{id}/void    | i | {'reason':'x'} | 'changed':1
            manager | POST   | /api/imports/{id}/restore | i | {'reason':'x'} | 'changed':1
            manager | GET    | /api/imports/{id}         | i | | till.csv
            manager | GET    | /api/sales                | | | Rui
            manager | GET    | /api/sales.csv            | | | card,Rui
            manager | GET    | /api/reports/payments     | | | card
            manager | GET    | /api/reports/customers    | | | Bia
            manager | GET    | /api/reports/seller       | ?cpf=45678901234 | | total
            manager | GET    | /api/reports/store        | ?store=martins-1 | | total
            manager | GET    | /api/reports/chain        | ?chain=atakadao | | total
            manager | GET    | /api/reports/network      | | | 1685.00
            manager | GET    | /api/reports/by-day       | | | 1685.00
            manager | GET    | /api/reports/by-month     | | | 1685.00
            manager | GET    | /api/reports/best-seller  | | | total
            manager | GET    | /api/reports/best-store   | | | total
            manager | GET    | /api/reports/best-chain   | | | total
            manager | POST   | /api/sales/{id}/void      | r | {'reason':'x'} | 'voided':true
            manager | POST   | /api/chains               | | {'id':'c','name':'Rede'} | Rede
            manager | GET    | /api/chains               | | | Rede
            manager | POST   | /api/stores               | | {'id':'l','name':'Loja Nova','cnpj':'11111111000101','chain':'c'} | Loja Nova
            manager | GET    | /api/stores               | | | Loja Nova
            manager | POST   | /api/users                | | {'cpf':'11122233344','name':'Rosa','birthYear':1980,'password':'rosa-secret','role':'seller'} | Rosa
            manager | POST   | /api/users/{cpf}/password | 11122233344 | {'password':'rosa-other'} | {
            manager | GET    | /api/users                | | | Rosa
            manager | GET    | /api/audit                | | | 11122233344
            seller  | POST   | /api/session              | | {'cpf':'11122233344','password':'rosa-other'} | token
            seller  | POST   | /api/session/password     | | {'current':'demo','password':'ana-secret'} | {
            seller  | GET    | /api/session              | | | Ana
            seller  | DELETE | /api/session              | | | {
            seller  | GET    | /api/cluster              | | | 'serving':true
            """;

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyKindOfRequestSucceeds(boolean isRestarted) throws Exception {
        try (TestCluster cluster = new TestCluster(dir, 3)) {
            cluster.startAll();
            cluster.transferTo(3);
            cluster.stop(3);
            if (isRestarted) {
                cluster.stopAll();
                cluster.start(1);
                cluster.start(2);
            }
            cluster.transferTo(2);
            Map<String, String> tokens =
                    Map.of("seller", logIn(cluster, TestCluster.ANA), "manager", logIn(cluster, TestCluster.LUCAS));

            Set<String> asked = new TreeSet<>();
            for (String row : REQUESTS.lines().toList()) {
                String[] cells = row.replace('\'', '"').replace("\\n", "\n").split(" *\\| *", -1);
                String path = cells[2].contains("{") ? cells[2].replaceFirst("\\{.*}", cells[3]) : cells[2] + cells[3];
                HttpResponse<String> answer = send(cluster, cells[1], path, tokens.get(cells[0]), cells[4]);
                assertThat(answer.statusCode()).as("%s: %s", row, answer.body()).isBetween(200, 201);
                assertThat(answer.body()).as(row).contains(cells[5]);
                asked.add(cells[2]);
            }

            JsonNode api = new ObjectMapper()
                    .readTree(send(cluster, "GET", "/api/openapi.json", "", "").body());
            assertThat(api.path("paths").fieldNames())
                    .toIterable()
                    .filteredOn(route -> route.matches("/api/(?!demo|events|openapi).*"))
                    .containsExactlyInAnyOrderElementsOf(asked);
        }
    }

    private static String logIn(TestCluster cluster, String cpf) throws Exception {
        String login = TestCluster.login(cpf, "demo");
        await("the sample data", () -> cluster.node(2).database().read(SalesView::queryLastSequenceNumber) > 0);
        return TestCluster.ask(cluster.uri(2, "/api/session"), "POST", null, login)
                .body()
                .path("token")
                .asText();
    }

    private static HttpResponse<String> send(TestCluster cluster, String method, String path, String token, String body)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(cluster.uri(2, path))
                .header("Authorization", "Bearer " + token)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return TestCluster.CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
