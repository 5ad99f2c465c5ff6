package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.MeshException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only node 1 is given. Node 2 does not answer, and node 3 leads. */
class MemberClientTest {
    private static final String OF_LEADER = "members\n2 voter b:2 connection refused\n3 voter c:3 leads, answers";
    private static final MemberRequest.Remove REMOVE = new MemberRequest.Remove(NodeId.of(2), false);

    private final Map<String, String> answers = new TreeMap<>(Map.of("c:3 members", OF_LEADER, "c:3 remove 2", "done"));
    private final MemberClient client = new MemberClient(Map.of(NodeId.of(1), "a:1"), (node, address, question) -> {
        String answer = answers.get(address + " " + question);
        if (answer == null) {
            throw new MeshException("connection refused");
        }
        return answer;
    });

    @ParameterizedTest
    @ValueSource(
            strings = {
                "members\n1 voter a:1 answers\n2 voter b:2 unknown here\n3 voter c:3 unknown here",
                "members\n1 voter a:1 answers\n2 voter b:2 leads, connected\n3 voter c:3 connected",
                "members\n1 voter a:1 answers\n3 voter c:3 leads, connected",
                "outside 2=b:2,3=c:3"
            })
    void leaderIsFoundWhateverTheFirstNodeBelieves(String ofFirstNode) throws Exception {
        answers.put("a:1 members", ofFirstNode);
        assertThat(client.change(REMOVE, step -> {})).isEqualTo(new MemberAnswer.Done());
        assertThat(MemberCodec.encode(client.listMembers())).isEqualTo(OF_LEADER);
    }

    @Test
    void withoutLeaderTheListIsThatOfTheFirstMemberAndAChangeWaits() throws Exception {
        String ofFirstNode = "members\n1 voter a:1 answers\n3 voter c:3 connected";
        answers.put("a:1 members", ofFirstNode);
        answers.remove("c:3 members");
        assertThat(MemberCodec.encode(client.listMembers())).isEqualTo(ofFirstNode);
        List<String> steps = new ArrayList<>();
        MemberAnswer answer = client.change(REMOVE, step -> {
            steps.add(step);
            answers.put("c:3 members", OF_LEADER);
        });
        assertThat(answer).isEqualTo(new MemberAnswer.Done());
        assertThat(steps).containsExactly(MemberAnswer.Wait.NO_LEADER.reason());
    }

    /** The lines of the new node's answer are separated by semicolons; without any it does not answer. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "4 voter d:4 leads, answers | false | false",
                "4 voter d:4 answers;5 observer e:5 connected | false | false",
                "4 voter d:4 answers, but its disk is stale;5 voter e:5 connected | false | false",
                "4 voter d:4 leads, answers | true | true",
                "3 voter c:3 connected;4 observer d:4 answers | false | true",
                "3 voter c:3 connected;4 voter d:4 answers | false | true",
                " | false | true"
            })
    void nodeThatWouldNeverVoteIsAddedOnlyByForce(String ofNewNode, boolean force, boolean isAdded) throws Exception {
        MemberRequest.Add add = new MemberRequest.Add(NodeId.of(4), "d:4", Roster.Role.VOTER, force);
        answers.put("a:1 members", OF_LEADER);
        answers.put("c:3 " + MemberCodec.encode(add), "done");
        if (ofNewNode != null) {
            answers.put("d:4 members", "members\n" + ofNewNode.replace(';', '\n'));
        }
        assertThat(MemberCodec.encode(client.change(add, step -> {}))).contains(isAdded ? "done" : "would never vote");
    }

    @Test
    void leaderIsAskedAtItsGivenAddressIfTheStoredOneIsOld() throws Exception {
        Map<String, String> moved = Map.of(
                "a:1 members", "members\n1 voter a:1 answers\n3 voter c:3 leads, connected",
                "new:3 members", OF_LEADER,
                "new:3 remove 2", "done");
        MemberClient.Transport transport = (node, address, question) -> {
            if (address.equals("c:3")) {
                throw new MeshException("connection refused");
            }
            return moved.get(address + " " + question);
        };
        MemberClient withNewAddresses =
                new MemberClient(new TreeMap<>(Map.of(NodeId.of(1), "a:1", NodeId.of(3), "new:3")), transport);
        assertThat(MemberCodec.encode(withNewAddresses.listMembers())).isEqualTo(OF_LEADER);
        assertThat(withNewAddresses.change(REMOVE, step -> {})).isEqualTo(new MemberAnswer.Done());
    }

    @Test
    void refusalForLackOfASuccessorNamesTheLinksThatTheVotersMiss() throws Exception {
        String reason = MemberAnswer.Refused.NO_SUCCESSOR + "[n1] failed";
        answers.put(
                "a:1 members",
                "members\n1 voter a:1 answers\n2 voter b:2 connection refused\n3 voter c:3 leads, connected"
                        + "\n4 observer d:4 connection refused");
        answers.put(
                "c:3 members",
                "members\n1 voter a:1 connected\n2 voter b:2 connected, but does not vote\n3 voter c:3 leads, answers");
        answers.put("c:3 remove 3", "refused " + reason);
        assertThat(client.change(new MemberRequest.Remove(NodeId.of(3), false), step -> {}))
                .isEqualTo(new MemberAnswer.Refused(reason + ". n1 reports no link to [n2]"));
    }

    /** Each listing names a further member, and some requests get no answer, so each call changes what the client knows. */
    @Test
    void threadsShareOneClient() throws Exception {
        AtomicInteger requests = new AtomicInteger(10);
        MemberClient shared = new MemberClient(Map.of(NodeId.of(3), "c:3"), (node, address, question) -> {
            int number = requests.incrementAndGet();
            if (question.equals("members")) {
                return OF_LEADER + "\n" + number + " observer d:" + number + " connected";
            } else if (number % 500 == 0) {
                throw new MeshException("connection reset");
            }
            return "done";
        });
        Callable<MemberAnswer> change = () -> shared.change(REMOVE, step -> {});
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (Future<MemberAnswer> answer :
                    threads.invokeAll(Collections.nCopies(2_000, change), 5, TimeUnit.MINUTES)) {
                assertThat(answer.get()).isEqualTo(new MemberAnswer.Done());
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void silenceOfAllIsNamed() throws Exception {
        assertThat(client.change(REMOVE, step -> {}))
                .isEqualTo(new MemberAnswer.Refused("no node answers; n1 at a:1: connection refused"));
    }
}
