package dev.regente.election.runtime;

import static dev.regente.support.Await.await;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.net.AdminRequest;
import dev.regente.election.net.ElectionCodec;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A test kernel with the messages of an election, which records its events and the calls of its listener. */
class ToyElection implements Kernel<ElectionMessage>, KernelSetup.Listener {
    /** A request to run this action. */
    record Do(Consumer<Host<ElectionMessage>> what) implements Ask {}

    final List<Object> seen = new CopyOnWriteArrayList<>();
    final KernelSetup<ElectionMessage> setup;

    ToyElection(String name) {
        setup = new KernelSetup<>(name, this, new ElectionCodec(), Map.of(), this, null, null);
    }

    static Ask send(int to, Body body) {
        return new Do(host -> host.send(NodeId.of(to), new ElectionMessage(1, 1, body)));
    }

    static Event<ElectionMessage> received(int from, Body body) {
        return new Event.Received<>(NodeId.of(from), new ElectionMessage(1, 1, body));
    }

    void awaitSeen(Object what) {
        await(() -> seen.contains(what), () -> setup.name() + " did not see " + what + " but " + seen);
    }

    @Override
    public void on(Event<ElectionMessage> event, Host<ElectionMessage> host) {
        if (event instanceof Event.Asked<ElectionMessage> it) {
            ((Do) it.ask()).what().accept(host);
        } else {
            seen.add(event instanceof Event.Started ? "started" : event);
        }
    }

    @Override
    public Value save() {
        return Value.of("toy");
    }

    @Override
    public void restore(Value state) {}

    @Override
    public void onNotice(Notice notice, long nanos) {
        seen.add(notice);
    }

    @Override
    public void onExplanation(Explanation explanation, long nanos) {
        seen.add(explanation);
    }

    @Override
    public void onPeerConnected(NodeId peer, String profile) {
        seen.add(peer + " is " + profile);
    }

    @Override
    public void onCloneDetected(NodeId toldBy) {
        seen.add("clone, says " + toldBy);
    }

    @Override
    public void onDiskProblem(String reason) {
        seen.add(reason.contains("is gone") ? "directory gone" : reason);
    }

    @Override
    public String answerAdminRequest(String question, AdminRequest.AdminClientIdentity asker) {
        return question.equals(setup.name()) ? "here" : "";
    }
}
