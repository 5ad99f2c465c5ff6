package dev.regente.sales.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.regente.sales.client.model.FailureOutcome;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.NodeStatus;
import dev.regente.sales.client.model.Receipt;
import dev.regente.sales.client.model.ReportQuery;
import dev.regente.sales.client.model.RetryPolicy;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.SalesException.Kind;
import dev.regente.sales.client.model.Session;
import dev.regente.sales.client.model.TrustedNodes;
import dev.regente.sales.client.view.LocalizedMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The client against scripted nodes over real sockets. */
class SalesClientIT {
    private static final String NOT_DONE = "{'title':'no coordinator','outcome':'not-done'}";
    private static final String UNKNOWN = "{'title':'lost the lead','outcome':'unknown'}";
    private static final String TOO_MANY =
            "{'detail':'too many requests','reason':'too-many-requests','outcome':'not-done'}";
    private static final Sale SALE =
            new Sale(UUID.fromString("11111111-2222-3333-4444-555555555555"), "store-1", "199,90", null);
    private static final String RECORDED = "{'id':'" + SALE.id() + "','amount':'199.90'}";

    /** For tests that wait for the deadline. The last attempt has a quarter of it, which a busy machine needs. */
    private static final Duration DEADLINE = Duration.ofSeconds(4);

    private final List<FakeNode> nodes = new ArrayList<>();

    @AfterEach
    void closeNodes() {
        nodes.forEach(FakeNode::close);
    }

    private FakeNode node() {
        FakeNode node = new FakeNode();
        nodes.add(node);
        return node;
    }

    private static SalesClient client(Duration deadline, NodeAddress... known) {
        // every node here answers in the end, so a busy machine must not cause a time-out
        RetryPolicy retryPolicy =
                new RetryPolicy(deadline, Duration.ofMinutes(5), Duration.ofMillis(2), Duration.ofMillis(20));
        SalesClient client = new SalesClient(new TrustedNodes(List.of(known)), retryPolicy, Locale.ENGLISH, false);
        client.resumeSession(new Session("secret", "Ana", "seller"));
        return client;
    }

    private static SalesClient client(NodeAddress... known) {
        return client(Duration.ofMinutes(5), known);
    }

    private static void assertFailed(SalesException e, Kind kind, FailureOutcome outcome) {
        assertThat(e.kind()).isEqualTo(kind);
        assertThat(e.outcome()).isEqualTo(outcome);
    }

    private static SalesException failure(SalesClient client, Sale sale) {
        return catchThrowableOfType(SalesException.class, () -> client.recordSale(sale));
    }

    @Test
    void redirectIsFollowedWithSessionAndRemembered() throws Exception {
        FakeNode coordinator = node().on("POST", "/api/sales", 201, RECORDED);
        FakeNode follower = node();
        follower.redirect("POST", "/api/sales", coordinator.address() + "/api/sales");
        SalesClient client = client(follower.address(), coordinator.address());

        Receipt first = client.recordSale(SALE);
        client.recordSale(SALE);

        assertThat(first.repeated()).isFalse();
        assertThat(follower.asked("/api/sales")).hasSize(1);
        assertThat(coordinator.asked("/api/sales")).hasSize(2);
        assertThat(coordinator.asked().get(0).authorization()).isEqualTo("Bearer secret");
        assertThat(coordinator.asked().get(0).body())
                .contains("199,90")
                .contains(SALE.id().toString());
    }

    @Test
    void redirectToReportedMemberIsFollowed() throws Exception {
        FakeNode coordinator = node().on("POST", "/api/sales", 201, RECORDED);
        FakeNode follower = node();
        follower.redirect("POST", "/api/sales", coordinator.address() + "/api/sales");
        follower.cluster(follower.address(), coordinator.address());

        SalesClient client = client(follower.address());
        client.recordSale(SALE);

        assertThat(coordinator.asked("/api/sales")).hasSize(1);
        assertThat(follower.asked("/api/cluster").get(0).authorization()).isNull();
        assertThat(client.nodes()).contains(coordinator.address());
    }

    @Test
    void newCoordinatorIsKnownAlthoughARemovedNodeIsAskedFirst() throws Exception {
        FakeNode coordinator = node().on("POST", "/api/sales", 201, RECORDED);
        FakeNode removed = node().on("GET", "/api/cluster", 200, "{'self':9,'leader':null,'nodes':[]}");
        FakeNode follower = node();
        removed.redirect("POST", "/api/sales", coordinator.address() + "/api/sales");
        follower.cluster(follower.address(), coordinator.address());

        client(removed.address(), follower.address()).recordSale(SALE);

        assertThat(coordinator.asked("/api/sales")).hasSize(1);
    }

    @Test
    void redirectOutsideClusterIsNotFollowed() {
        FakeNode foreign = node().on("POST", "/api/sales", 201, RECORDED);
        FakeNode follower = node();
        follower.redirect("POST", "/api/sales", foreign.address() + "/api/sales");
        follower.cluster(follower.address());

        SalesException e = failure(client(follower.address()), SALE);

        assertFailed(e, Kind.FOREIGN_REDIRECT, FailureOutcome.NOT_DONE);
        assertThat(foreign.asked()).isEmpty();
    }

    @Test
    void sameSaleIsRetriedAfterLostConnectionAndElection() throws Exception {
        FakeNode dying = node().closeConnection("POST", "/api/sales");
        FakeNode electing = node();
        electing.on("POST", "/api/sales", 503, NOT_DONE)
                .on("POST", "/api/sales", 503, UNKNOWN)
                .on("POST", "/api/sales", 200, RECORDED);

        Receipt receipt = client(dying.address(), electing.address()).recordSale(SALE);

        assertThat(receipt.repeated()).isTrue();
        List<FakeNode.Asked> all = new ArrayList<>(dying.asked());
        all.addAll(electing.asked());
        assertThat(all).hasSizeGreaterThanOrEqualTo(4);
        assertThat(all).extracting(FakeNode.Asked::body).containsOnly(all.get(0).body());
        assertThat(all).extracting(FakeNode.Asked::path).containsOnly("/api/sales");
    }

    @Test
    void sameSaleIsRetriedAfterTimeThatServerAsksFor() throws Exception {
        FakeNode busy = node().busy("POST", "/api/sales", "1", TOO_MANY).on("POST", "/api/sales", 201, RECORDED);
        FakeNode other = node();
        long began = System.nanoTime();

        Receipt receipt = client(busy.address(), other.address()).recordSale(SALE);

        assertThat(receipt.repeated()).isFalse();
        assertThat(System.nanoTime() - began).isGreaterThanOrEqualTo(1_000_000_000L);
        assertThat(busy.asked()).hasSize(2);
        assertThat(busy.asked().get(1).body()).isEqualTo(busy.asked().get(0).body());
        assertThat(other.asked()).isEmpty();
    }

    @Test
    void waitBeyondDeadlineIsReportedAtOnceAsNotDone() {
        FakeNode busy = node().busy("POST", "/api/sales", "60", TOO_MANY);

        SalesException refused = failure(client(Duration.ofSeconds(20), busy.address()), SALE);

        assertFailed(refused, Kind.REFUSED, FailureOutcome.NOT_DONE);
        assertThat(refused.status()).isEqualTo(429);
        assertThat(busy.asked()).hasSize(1);
    }

    @Test
    void outcomeAtDeadlineIsUnknownAfterLostReplyAndNotDoneAfterElection() {
        FakeNode lost = node().closeConnection("POST", "/api/sales");
        FakeNode electing = node().on("POST", "/api/sales", 503, NOT_DONE);

        SalesException afterLoss = failure(client(DEADLINE, lost.address()), SALE);
        SalesException afterElection = failure(client(DEADLINE, electing.address()), SALE);

        assertFailed(afterLoss, Kind.DEADLINE, FailureOutcome.UNKNOWN);
        assertFailed(afterElection, Kind.DEADLINE, FailureOutcome.NOT_DONE);
        assertThat(electing.asked().size()).isGreaterThan(3);
    }

    @Test
    void unreachableServerMeansNotDone() {
        FakeNode gone = node();
        gone.close();

        SalesException e = failure(client(DEADLINE, gone.address()), SALE);

        assertFailed(e, Kind.NO_NODE, FailureOutcome.NOT_DONE);
    }

    @Test
    void refusedSaleIsNotRetriedAndKeepsMessageOfServer() {
        FakeNode server = node().on(
                        "POST",
                        "/api/sales",
                        400,
                        "{'title':'bad','detail':'the amount\\nis \\u001b[31mnegative','outcome':'not-done'}");

        SalesException e = failure(client(server.address()), SALE);

        assertFailed(e, Kind.REFUSED, FailureOutcome.NOT_DONE);
        assertThat(e.status()).isEqualTo(400);
        assertThat(e.arguments()).containsExactly("the amount is  [31mnegative");
        assertThat(server.asked()).hasSize(1);
    }

    @Test
    void refusalAfterLostReplyIsUnknownUnlessIdIsTaken() {
        FakeNode lost = node().closeConnection("POST", "/api/sales").on("POST", "/api/sales", 401, NOT_DONE);
        FakeNode taken = node().closeConnection("POST", "/api/sales").on("POST", "/api/sales", 409, NOT_DONE);

        SalesException ended = failure(client(lost.address()), SALE);
        SalesException conflict = failure(client(taken.address()), SALE);

        assertFailed(ended, Kind.SESSION_ENDED, FailureOutcome.UNKNOWN);
        assertThat(conflict.outcome()).isEqualTo(FailureOutcome.NOT_DONE);
    }

    @Test
    void redirectLoopIsRetriedUntilDeadline() {
        FakeNode one = node();
        FakeNode two = node();
        one.redirect("POST", "/api/sales", two.address() + "/api/sales");
        two.redirect("POST", "/api/sales", one.address() + "/api/sales");

        SalesException e = failure(client(DEADLINE, one.address(), two.address()), SALE);

        assertFailed(e, Kind.DEADLINE, FailureOutcome.NOT_DONE);
        assertThat(one.asked().size() + two.asked().size()).isGreaterThan(3);
    }

    @Test
    void loginLearnsOtherNodesAndSurvivesFailureOfFirst() throws Exception {
        FakeNode second = node().on("GET", "/api/reports/network", 200, "{'count':9,'total':'1670.00'}");
        FakeNode first = node().on("POST", "/api/session", 200, "{'token':'t2','name':'Ana','role':'manager'}");
        first.cluster(first.address(), second.address());
        SalesClient client = client(first.address());

        client.login("12345678901", "a password");
        first.close();
        String total = client.fetchReport(ReportQuery.of(ReportQuery.Kind.NETWORK))
                .path("total")
                .asText();

        assertThat(total).isEqualTo("1670.00");
        assertThat(second.asked("/api/reports/network").get(0).authorization()).isEqualTo("Bearer t2");
        assertThat(second.asked("/api/session")).isEmpty();
        assertThat(client.session().toString()).doesNotContain("t2");
    }

    @Test
    void secretsAreNotSentUnencryptedToOtherMachine() {
        SalesClient client = client(NodeAddress.parse("http://192.0.2.1:8101"));

        SalesException e = failure(client, SALE);

        assertThat(e.kind()).isEqualTo(Kind.READABLE);
        assertThatThrownBy(() -> client.login("12345678901", "a password"))
                .isInstanceOfSatisfying(
                        SalesException.class, x -> assertThat(x.kind()).isEqualTo(Kind.READABLE));
    }

    @Test
    void replyThatIsNotJsonMeansUnknownOutcome() {
        FakeNode web = node().on("POST", "/api/sales", 200, "<html>");

        SalesException e = failure(client(web.address()), SALE);

        assertFailed(e, Kind.BAD_REPLY, FailureOutcome.UNKNOWN);
    }

    @Test
    void statusShowsWhichNodesAnswer() throws Exception {
        FakeNode gone = node();
        FakeNode alive = node();
        alive.cluster(alive.address(), gone.address());
        gone.close();

        List<NodeStatus> views = client(alive.address()).fetchStatus();

        assertThat(views).extracting(NodeStatus::hasResponded).containsExactly(true, false);
        assertThat(views.get(0).cluster().path("term").asInt()).isEqualTo(7);
    }

    @Test
    void statusAsksAllNodesAtOnce() throws Exception {
        FakeNode first = node();
        FakeNode second = node().cluster();
        // the first request discovers the nodes
        first.cluster(first.address(), second.address())
                .replyWhen(() -> first.asked().size() == 1 || !second.asked().isEmpty());
        second.replyWhen(() -> first.asked().size() > 1);

        assertThat(client(first.address(), second.address()).fetchStatus())
                .extracting(NodeStatus::hasResponded)
                .containsExactly(true, true);
    }

    @Test
    void statusAsksAgainAfterATimeout() throws Exception {
        FakeNode late = node();
        // the first request discovers the nodes, and the second one is the first attempt
        late.neverReply("GET", "/api/cluster").neverReply("GET", "/api/cluster");
        late.cluster(late.address());

        List<NodeStatus> views = client(late.address()).fetchStatus();

        assertThat(views).extracting(NodeStatus::hasResponded).containsExactly(true);
        assertThat(late.asked("/api/cluster")).hasSize(3);
    }

    @Test
    void statusShowsAllMembersAlthoughTheDiscoveryTimedOut() throws Exception {
        FakeNode given = node();
        FakeNode other = node().cluster();
        given.neverReply("GET", "/api/cluster").cluster(given.address(), other.address());

        assertThat(client(given.address()).fetchStatus())
                .extracting(NodeStatus::address)
                .containsExactlyInAnyOrder(given.address(), other.address());
    }

    @Test
    void statusIgnoresTheListOfARemovedNode() throws Exception {
        FakeNode member = node();
        member.cluster(member.address());
        String outdated = "{\"leader\":null,\"nodes\":[{\"http\":\"" + node().address() + "\"}]}";
        FakeNode removed = node().on("GET", "/api/cluster", 200, outdated);

        assertThat(client(member.address(), removed.address()).fetchStatus())
                .extracting(NodeStatus::address)
                .containsExactlyInAnyOrder(member.address(), removed.address());
    }

    private static SalesClient impatientClient(NodeAddress... known) {
        RetryPolicy policy = new RetryPolicy(
                Duration.ofMinutes(5), Duration.ofMillis(200), Duration.ofMillis(2), Duration.ofMillis(20));
        SalesClient client = new SalesClient(new TrustedNodes(List.of(known)), policy, Locale.ENGLISH, false);
        client.resumeSession(new Session("secret", "Ana", "seller"));
        return client;
    }

    @Test
    void slowCoordinatorIsAskedTwiceAndItsAnswerIsUsed() throws Exception {
        FakeNode slow = node().on("POST", "/api/sales", 201, RECORDED);
        FakeNode follower = node().redirect("POST", "/api/sales", slow.address() + "/api/sales");
        slow.replyWhen(() -> follower.asked().size() >= 3 && slow.asked().size() >= 2);

        assertThat(impatientClient(slow.address(), follower.address())
                        .recordSale(SALE)
                        .repeated())
                .isFalse();
        assertThat(slow.asked()).hasSize(2);
    }

    @Test
    void saleIsRecordedAlthoughOneConnectionIsDead() throws Exception {
        FakeNode only = node().neverReply("POST", "/api/sales").on("POST", "/api/sales", 201, RECORDED);

        impatientClient(only.address()).recordSale(SALE);

        assertThat(only.asked("/api/sales"))
                .hasSize(2)
                .containsOnly(only.asked("/api/sales").get(0));
    }

    @Test
    void successorOfPausedCoordinatorIsFoundAlsoBehindAProxy() throws Exception {
        FakeNode paused = node().neverReply("POST", "/api/sales");
        FakeNode successor = node().on("POST", "/api/sales", 201, RECORDED);
        FakeNode proxy = node().neverReply("POST", "/api/sales").on("POST", "/api/sales", 201, RECORDED);
        proxy.cluster(proxy.address(), proxy.address(), proxy.address());

        impatientClient(paused.address(), successor.address()).recordSale(SALE);
        impatientClient(proxy.address()).recordSale(SALE);

        assertThat(successor.asked("/api/sales")).hasSizeBetween(1, 2);
        assertThat(proxy.asked("/api/sales")).hasSizeBetween(2, 3);
    }

    @Test
    void timeoutIsNotBlamedOnAMissingMajority() {
        FakeNode slow = node().neverReply("POST", "/api/sales");

        SalesException e = failure(client(Duration.ofMillis(300), slow.address()), SALE);

        assertFailed(e, Kind.DEADLINE, FailureOutcome.UNKNOWN);
        assertThat(new LocalizedMessages(Locale.ENGLISH).formatReason(e))
                .contains("timed out", "--deadline")
                .doesNotContain("majority");
    }

    @Test
    void attemptsOfALoginOrOfOneStepOfAnImportShareAKey() throws Exception {
        FakeNode only = node().closeConnection("POST", "/api/session")
                .on("POST", "/api/session", 200, "{'token':'t','name':'Ana','role':'manager'}")
                .closeConnection("POST", "/api/imports/i/void")
                .on("POST", "/api/imports/i/void", 200, "{'changed':2000,'more':true}")
                .on("POST", "/api/imports/i/void", 200, "{'changed':1,'more':false}");
        SalesClient client = client(only.address());

        client.login("12345678901", "demo");
        client.voidOrRestoreImport("i", "wrong", false, false);

        List<String> keys = only.asked().stream()
                .filter(asked -> asked.method().equals("POST"))
                .map(FakeNode.Asked::key)
                .toList();
        assertThat(keys).doesNotContainNull().map(keys::indexOf).containsExactly(0, 0, 2, 2, 4);
    }
}
