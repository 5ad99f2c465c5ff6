package dev.regente.kit.manual;

import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.kit.FaultScenario;
import dev.regente.kit.FaultScenarios;
import dev.regente.kit.Observation;
import dev.regente.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class InvoiceTest {

    @Provide
    Arbitrary<FaultScenario> scenarios() {
        return FaultScenarios.ofNodes(3, 5).operations(Arbitraries.just(new Issue()), Duration.ofMillis(200));
    }

    @Property(tries = 30)
    void noInvoiceIsIssuedTwice(@ForAll("scenarios") FaultScenario scenario) {
        SimulatedCluster.of(scenario)
                .serverWithPeers((self, peers) -> new Invoices(peers))
                .fromElection(Invoices::fromElection)
                .invariant(
                        "unique-invoices", Issued.class, all -> Set.copyOf(all).size() == all.size())
                .run()
                .cover(Observation.RESULT_AFTER_FAILOVER, 40);
    }

    record Issue() implements Ask {} // from a client

    record Token(long value) implements Ask {} // from the election; 0 when the leadership ends

    record Last(long number) {} // from the leader to its followers

    record Issued(long series, long number) implements Notice {} // to the client

    /** The leader numbers the invoices, and tells its followers how far it has come. */
    static final class Invoices implements Kernel<Last> {
        private final List<NodeId> peers;
        private long token;
        private long last;

        Invoices(List<NodeId> peers) {
            this.peers = peers;
        }

        static List<Ask> fromElection(ElectionEvent event) {
            return switch (event.kind()) {
                case ELECTED -> List.of(new Token(event.term()));
                case REVOKED -> List.of(new Token(0));
                default -> List.of();
            };
        }

        @Override
        public void on(Event<Last> event, Host<Last> host) {
            if (event instanceof Event.Received<Last> received) {
                last = Math.max(last, received.message().number());
            } else if (event instanceof Event.Asked<Last> asked) {
                if (asked.ask() instanceof Token next) {
                    token = next.value();
                } else if (token > 0) {
                    host.publish(new Issued(token, ++last));
                    peers.forEach(peer -> host.send(peer, new Last(last)));
                }
            }
        }

        @Override
        public Value save() {
            return Value.rec("invoices").with("token", token).with("last", last);
        }

        @Override
        public void restore(Value saved) {
            token = ((Value.Rec) saved).num("token");
            last = ((Value.Rec) saved).num("last");
        }
    }
}
