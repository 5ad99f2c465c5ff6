package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.AdminRequest.AdminClientIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TransferServiceTest {
    private static final String FIRST = "transfer 0000000000000001 3 election";
    private static final String SECOND = "transfer fffffffffffffffe 0 election";

    private final List<CompletableFuture<MemberAnswer>> begun = new ArrayList<>();
    private final TransferService service = new TransferService(
            NodeId.of(1),
            "election",
            new MembershipPermissions(Set.of(NodeId.of(2), NodeId.of(9))),
            new TransferService.Host() {
                @Override
                public CompletableFuture<MemberAnswer> transfer(NodeId target) {
                    begun.add(new CompletableFuture<>());
                    return begun.get(begun.size() - 1);
                }

                @Override
                public Set<NodeId> listRemovedMembers() {
                    return Set.of(NodeId.of(2));
                }
            });

    private String ask(String question, int certificate) {
        return service.answer(question, new AdminClientIdentity(Set.of(NodeId.of(certificate)), "127.0.0.1"));
    }

    @Test
    void repeatedRequestBeginsOneTransferAndGetsItsResult() {
        assertThat(ask(FIRST, 9)).startsWith("wait ");
        assertThat(ask(FIRST, 9)).startsWith("wait ");
        assertThat(ask(SECOND, 9)).isEqualTo("refused another transfer is in progress");
        assertThat(begun).hasSize(1);

        MemberAnswer done = new MemberAnswer.Transferred(NodeId.of(3), "", NodeId.of(4));
        begun.get(0).complete(done);
        assertThat(ask(SECOND, 9)).startsWith("wait ");
        assertThat(MemberCodec.decodeAnswer(ask(FIRST, 9))).isEqualTo(done);
        assertThat(begun).hasSize(2);
    }

    @Test
    void transferNeedsTheRightToChangeTheMembers() {
        assertThat(ask(FIRST, 1)).startsWith("refused only the certificates of");
        assertThat(ask(FIRST, 2)).startsWith("refused [n2] was removed");
        assertThat(begun).isEmpty();
    }

    @Test
    void otherQuestionsAreLeftToOthers() {
        assertThat(List.of("members", "transfer 1", "transfer 0000000000000001 3 another"))
                .allMatch(question -> ask(question, 9).isEmpty());
    }
}
