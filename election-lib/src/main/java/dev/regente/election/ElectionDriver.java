package dev.regente.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.eligibility.Objections;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.lease.kernel.LeaseKernel;
import dev.regente.election.loop.Durations;
import dev.regente.election.loop.Log;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.loop.Waits;
import dev.regente.election.members.MemberService;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.recording.RecordingKernel;
import dev.regente.election.runtime.CallbackThread;
import dev.regente.election.runtime.ElectionMeter;
import dev.regente.election.runtime.KernelHost;
import dev.regente.election.runtime.KernelSetup;
import dev.regente.election.runtime.NamedElectionHost;
import dev.regente.election.runtime.NodeLoop;
import dev.regente.election.storage.Store;
import dev.regente.election.tcp.AdminRequest;
import dev.regente.election.wire.ElectionCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** One election in one {@link Generation}: passes requests to its kernel, and the kernel's notices to the application. */
final class ElectionDriver implements KernelSetup.Listener {
    private static final Log LOG = Log.of(Election.class);
    /** How long the result of a leadership transfer waits for {@code onRevoked}. */
    private static final long REVOKED_MILLIS = 3_000;

    final ElectionConfig config;
    final ElectionState state;
    final KernelSetup<ElectionMessage> setup;
    final ElectionMembers members;
    /** The service of each peer, as of its last connection. */
    final Map<NodeId, Service> services = new ConcurrentHashMap<>();

    private final Generation generation;
    private final LocalElection participant;
    private final Callbacks callbacks;
    private final Kernel<ElectionMessage> kernel;
    /** The kernel, if a majority confirms leaders. */
    private final @Nullable ElectionKernel voter;

    // set once, before other threads see this object
    private KernelHost<ElectionMessage> host;
    private Objections objections;
    /** Answers operators; null if the members cannot change. */
    private @Nullable MemberService memberService;

    ElectionDriver(Generation generation, LocalElection participant, Store term) {
        this.generation = generation;
        this.participant = participant;
        this.callbacks = participant.callbacks;
        this.state = participant.state;
        ElectionConfig before = participant.config();
        this.config = before.leaseStore() != null ? before.numbered(generation.config.self()) : before;
        this.kernel = config.kernel();
        this.voter = kernel instanceof ElectionKernel confirmed ? confirmed : null;
        this.members = new ElectionMembers(this, participant.attachments);
        String name = participant.name.isEmpty() ? LocalElection.SINGLE : participant.name;
        ElectionMeter meter = callbacks.metrics == Callbacks.AllMetrics.NONE
                ? null
                : new ElectionMeter(callbacks.metrics, config.heartbeat().toNanos());
        this.setup = new KernelSetup<>(
                name, traced(name), new ElectionCodec(), Map.of(TermRecord.STORE, term), this, meter, voter);
    }

    private Kernel<ElectionMessage> traced(String name) {
        if (callbacks.trace == null) {
            return kernel;
        }
        RecordingKernel.Subject subject = new RecordingKernel.Subject(
                config.cluster(),
                config.self().number(),
                config.roster().ids().stream().map(NodeId::number).toList(),
                name,
                ElectionEvent.word(config.algorithm()),
                ElectionEvent.word(config.safety()));
        return new RecordingKernel<>(kernel, subject, message -> message.body().type(), callbacks.trace);
    }

    NodeLoop loop() {
        return generation.loop;
    }

    // --- start and end

    /** Connects this run with the host of its kernel, and makes it the one that the application sees. */
    void bind(KernelHost<ElectionMessage> kernelHost) {
        host = kernelHost;
        boolean isSingle = participant.name.isEmpty();
        // an observer needs its checks, because it may get a vote later
        boolean isWitness = config.roster().member(config.self()).role() == Roster.Role.WITNESS;
        String logName = config.self() + (isSingle ? "" : " in '" + participant.name + "'");
        objections = new Objections(
                isWitness ? List.of() : generation.checks(logName, callbacks.check), state::leads, this::ask);
        if (participant.last != null) {
            objections.continueAfter(participant.last.objections);
        }
        if (voter != null && isSingle) {
            memberService = new MemberService(config.self(), voter, loop(), callbacks.memberRights, members);
            config.data().ifPresent(any -> loop().callAllPeers());
        }
        participant.attachments.forEach(attachment -> attachment.runOn(loop()));
        participant.last = this;
        state.join(config.self(), generation.node.callbacks);
    }

    /** Begins a single election. On the loop, before its kernel starts. */
    void started() {
        state.started(NanoClock.nanos());
        // after the kernel's start, and before its record is written, so before any candidacy
        loop().run(objections::start);
        callbacks.firstRequests.forEach(first -> host.request(() -> first));
    }

    void openNamed() {
        NamedElectionHost named = loop().createElection(setup, config.profile(callbacks.service));
        bind(named);
        loop().open(named, objections::start);
    }

    /** Releases the leadership, and ends the kernel and the checks. On the loop. */
    void end() {
        ask(new ElectionAsk.Close());
        objections.stop();
    }

    /** Ends a named election, while its node goes on. May be called again. */
    Future<?> close() {
        return loop().submit(() -> {
            end();
            loop().close((NamedElectionHost) host);
            return generation.runs.remove(this);
        });
    }

    // --- requests

    /** Passes a request to the kernel. On the loop. */
    void ask(Ask ask) {
        host.requestNow(ask);
    }

    /** Queues a request. Returns false if the node has ended. */
    boolean request(ElectionRequest request) {
        return host.request(() -> translate(request));
    }

    /** On the loop. */
    Ask translate(ElectionRequest request) {
        Ask ask = request.toAsk();
        return ask instanceof ElectionAsk.Eligible eligible ? objections.requested(eligible) : ask;
    }

    /** Gives up a leadership whose {@code onElected} has failed. */
    void giveUp(Lead lead, Duration pause) {
        loop().run(() -> {
            // a later lead has its own onElected call, and must not end here
            if (state.leads(lead)) {
                LOG.warn(
                        "{}: gives up the {} because onElected failed, and is no candidate for {}",
                        config.self(),
                        lead,
                        Durations.text(pause));
                ask(new ElectionAsk.StepDown(Durations.nanos(pause), "onElected failed"));
            }
        });
    }

    /** See {@link Election#handOff}. */
    CompletableFuture<HandOffResult> handOff(@Nullable NodeId target) {
        CallbackThread thread = generation.node.callbacks;
        // a callback that waits for the result keeps onRevoked from running
        boolean followsRevoked = !thread.isCurrent();
        CompletableFuture<HandOffResult> answer = new CompletableFuture<>();
        CompletableFuture<Optional<HandOffResult>> decision = loop().submit(() -> {
            HandOffResult result = state.handOff(target, () -> ask(new ElectionAsk.HandOff(target)));
            if (result.done() && followsRevoked) {
                thread.add("the result of a leadership transfer", () -> answer.complete(result));
            }
            return result;
        });
        // a thread of its own: the application can block every pool, and what it chains to the future may block too
        Waits.inBackground("regente-" + config.self() + "-transfer", () -> {
            String why = Waits.await(decision, Waits.LIMIT_MILLIS) ? "stopped" : "does-not-answer";
            decision.complete(Optional.empty());
            HandOffResult result = decision.join().orElse(new HandOffResult(false, target, why));
            if (result.done() && followsRevoked) {
                Waits.await(answer, REVOKED_MILLIS);
            }
            answer.complete(result);
        });
        return answer;
    }

    // --- calls of the kernel's host, on the loop

    @Override
    public void published(Notice notice, long nanos) {
        if (notice instanceof ElectionNotice.LeadUntil it) {
            if (!state.extend(it.token(), it.untilNanos()) && it.untilNanos() - nanos > 0) {
                ask(new ElectionAsk.Expired(it.token()));
            }
            return;
        }
        ElectionEvent event = state.published(notice, nanos);
        if (notice instanceof ElectionNotice.Elected) {
            objections.elected();
        } else if (notice instanceof ElectionNotice.ChangeEnded it && memberService != null) {
            memberService.changeEnded(it.refused());
        } else if (notice instanceof ElectionNotice.MembersChanged it) {
            members.changed(it);
        } else if (notice instanceof ElectionNotice.LeaderChanged && generation.node.warmsUp) {
            WarmUp.beginOnce(config, generation.node);
        }
        if (event != null) {
            participant.attachments.forEach(attachment -> attachment.pass(event));
        }
    }

    @Override
    public void explained(Explanation explanation, long nanos) {
        if (explanation.key().equals("stale-disk") && voter != null) {
            LOG.error("{} neither leads nor votes any more: {}", config.self(), voter.whyMute());
        } else if (explanation.key().equals("other-history")) {
            List<Explanation.Detail> details = explanation.details();
            LOG.warn(
                    "{} ignores {}: {}",
                    config.self(),
                    details.get(0).value(),
                    details.get(1).value());
        }
        state.explained(explanation, nanos);
    }

    @Override
    public void connected(NodeId peer, String profile) {
        if (memberService != null && members.haveChanged() && loop().comparesHistory(peer)) {
            ask(new ElectionAsk.TellMembers(peer));
        }
        try {
            services.remove(peer);
            Service.parse(profile).ifPresent(service -> services.put(peer, service));
            ask(new ElectionAsk.Learn(ElectionConfig.member(peer, profile)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            LOG.warn("{}: {} says of itself what this version does not understand", config.self(), peer);
        }
    }

    @Override
    public String describe() {
        return explainKernel().toString();
    }

    @Override
    public Optional<String> slowness() {
        boolean votes = voter != null && members.roster().votes(config.self());
        return votes ? loop().slowness(config.settings(), members.roster()) : Optional.empty();
    }

    @Override
    public String asked(String question, AdminRequest.Asker asker) {
        return memberService == null ? "" : memberService.answer(question, asker);
    }

    @Override
    public void clockStopped(long nanos) {
        ask(new ElectionAsk.ClockGap(nanos));
    }

    // --- queries, on the loop

    Optional<String> whyMute() {
        return Optional.ofNullable(voter == null ? null : voter.whyMute());
    }

    /** Whether this node has left the election because its record cannot be written. */
    boolean isHalted() {
        return voter != null && voter.hasStorageFailed();
    }

    Explanation explain() {
        Explanation answer = explainKernel();
        Map<NodeId, String> links = host.links();
        if (config.leaseStore() != null) {
            answer = loop().explainRegister(answer, setup.name(), links);
        } else if (answer.key().equals("no-leader")) {
            Roster roster = members.roster();
            long reachable = roster.voters().stream()
                    .filter(id -> id.equals(config.self()) || "connected".equals(links.get(id)))
                    .count();
            answer = state.withLastExplanation(answer, NanoClock.nanos())
                    .with("voters", roster.voters().size())
                    .with("needed", roster.quorum())
                    .with("reachable", reachable);
        }
        answer = with(
                answer, "clocks", loop().compareClocks(config.clockTolerance()).problem());
        answer = with(answer, "tooSlow", slowness());
        answer = with(answer, "onElectedFailed", Optional.ofNullable(callbacks.electedFailure()));
        for (Map.Entry<NodeId, String> link : links.entrySet()) {
            answer = answer.with(link.getKey().toString(), link.getValue());
        }
        return answer;
    }

    private static Explanation with(Explanation explanation, String name, Optional<String> value) {
        return value.map(text -> explanation.with(name, text)).orElse(explanation);
    }

    private Explanation explainKernel() {
        if (voter != null) {
            return voter.explainState(NanoClock.nanos());
        } else if (kernel instanceof LeaseKernel candidate) {
            return candidate.explainState(NanoClock.nanos());
        }
        return Explanation.of("classic")
                .with(
                        "leader",
                        state.leadership().leader().map(NodeId::toString).orElse("none"))
                .with("promise", "none");
    }
}
