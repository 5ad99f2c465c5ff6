package dev.regente.election;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.founding.Decision;
import dev.regente.election.founding.FoundingAsk;
import dev.regente.election.founding.FoundingKernel;
import dev.regente.election.founding.FoundingSettings;
import dev.regente.election.founding.NodeReport;
import dev.regente.election.founding.Plan;
import dev.regente.election.founding.Voters;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.loop.Log;
import dev.regente.election.loop.LoopTimer;
import dev.regente.election.members.AutomaticMemberChanges;
import dev.regente.election.members.EarlierReports;
import dev.regente.election.members.MemberRequest;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.protocol.Configuration.Member;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.runtime.FoundingHost;
import dev.regente.election.runtime.KernelSetup;
import dev.regente.election.runtime.NodeLoop;
import dev.regente.election.storage.NodeStorage;
import dev.regente.election.storage.StorageException;
import dev.regente.election.storage.Store;
import dev.regente.election.tcp.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects a node's {@link FoundingKernel} to its elections, its connections and its log. Used on the event loop only,
 * except for {@link #listForeignNodes}.
 */
final class FoundingDriver implements KernelSetup.Listener, FoundingHost.Owner, MajorityDriver.Founding {
    private static final Log LOG = ElectionDriver.LOG;
    /** A decision must last this long before it is worth a warning, because nodes that start together pass through several. */
    private static final long ADVICE_DELAY_NANOS = Duration.ofMillis(1500).toNanos();

    private static final long MIN_LOOK_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long MAX_LOOK_NANOS = Duration.ofSeconds(5).toNanos();

    private final ElectionConfig config;
    private final FoundingSettings settings;
    private final FoundingMessages messages;
    private final AutomaticMemberChanges changes;
    private final Set<MajorityDriver> elections = new LinkedHashSet<>();
    private final NodeLoop loop;
    private final FoundingHost host;
    private final LoopTimer adviceTimer;
    /** Whether the node has named elections that have voted, or that a release without stored voters has opened. */
    private final boolean hasEarlierRows;

    private final boolean isCopy;
    /** See {@link FoundingAsk.Progress#term}. */
    private long highestTerm;

    private volatile @Nullable Decision decision;
    /** The members with which the elections run, until a leader changes them. */
    private List<Member> members;

    private final Map<String, String> lastLogged = new TreeMap<>();

    /** Creates the driver, and adds its kernel to a node that has not started. Blocks. */
    FoundingDriver(ElectionConfig config, FoundingSettings settings, NodeStorage storage, NodeLoop loop)
            throws StorageException {
        this.config = config;
        this.settings = settings;
        this.messages = new FoundingMessages(config, settings);
        this.changes = new AutomaticMemberChanges(
                config.self(), new NetworkSettings(config).createAdminTransport(config.self()));
        List<Store> rows = storage.listRows();
        rows.forEach(row -> row.takeRestored()
                .forEach(votes -> onTerm(TermRecord.fromValue(votes).promisedTerm())));
        this.hasEarlierRows = highestTerm > 0 || (!rows.isEmpty() && !storage.hasStore(FoundingKernel.STORE));
        Store store = storage.openJournal(FoundingKernel.STORE, record -> false);
        this.isCopy = store.copyId() != 0;
        this.loop = loop;
        this.adviceTimer = loop.timers().createTimer(this::logAdvice);
        this.members = config.members();
        Map<String, Store> stores = Map.of(FoundingKernel.STORE, store);
        this.host = loop.enableFounding(
                new KernelSetup<>("founding", new FoundingKernel(settings), null, stores, this, null, null), this);
    }

    /** Returns the settings for a node with these attached kernels and these settings of its builder. */
    static FoundingSettings createSettings(
            ElectionConfig config, boolean hasNamedElections, List<Attachment<?>> attachments, Callbacks builder) {
        FoundingSettings.Changes changes = FoundingSettings.Changes.BY_LEADER;
        if (!attachments.stream().allMatch(Attachment::followsMembers)) {
            changes = FoundingSettings.Changes.SETTINGS_ONLY;
        } else if (hasNamedElections || config.data().isEmpty()) {
            changes = FoundingSettings.Changes.AT_FULL_STOP;
        }
        FoundingSettings.Disk disk =
                config.data().isEmpty() ? FoundingSettings.Disk.NONE : FoundingSettings.Disk.ORDINARY;
        if (builder.firstRequests.contains(new ElectionAsk.NewCluster())) {
            disk = FoundingSettings.Disk.RESTORED;
        } else if (builder.firstRequests.stream().anyMatch(ElectionAsk.Replace.class::isInstance)) {
            disk = FoundingSettings.Disk.REPLACEMENT;
        }
        long lookNanos = Math.max(MIN_LOOK_NANOS, 2 * config.timeout().toNanos());
        return new FoundingSettings(
                config.self(),
                config.members(),
                config.algorithm() == Algorithm.RING,
                changes,
                !attachments.isEmpty(),
                disk,
                builder.joins,
                builder.foundsOnlyWithAll,
                Math.min(lookNanos, MAX_LOOK_NANOS),
                config.createSettings().barrierNanos());
    }

    @Override
    public Set<NodeId> listForeignNodes() {
        Decision last = decision;
        return last == null ? Set.of() : Set.copyOf(last.foreign().keySet());
    }

    /** Ends a change of members that this node has begun by itself. */
    void stop() {
        changes.pursue(null, Map.of());
    }

    // --- from the elections to the kernel

    @Override
    public void add(MajorityDriver election) {
        elections.add(election);
        applyTo(election);
    }

    @Override
    public void remove(MajorityDriver election) {
        elections.remove(election);
    }

    @Override
    public void onElectionProgress() {
        // Later, so that the messages of a failover are sent first.
        loop.runOnLoop(host::refreshProgress);
    }

    @Override
    public void onTerm(long term) {
        highestTerm = Math.max(highestTerm, term);
    }

    @Override
    public void beforeStart() {
        Optional<FoundingAsk.VotedBefore> earlier = hasEarlierRows
                ? Optional.of(new FoundingAsk.VotedBefore(Set.of()))
                : elections.stream().findFirst().flatMap(MajorityDriver::findEarlierVotes);
        earlier.ifPresent(host::requestNow);
    }

    @Override
    public FoundingAsk.Progress readProgress() {
        boolean hasVoted = false;
        for (MajorityDriver each : elections) {
            FoundingAsk.Progress progress = each.readProgress(highestTerm);
            // Only a node's single election can have changed members.
            if (progress.leader() != null || !progress.changed().isUnknown()) {
                return progress;
            }
            hasVoted |= progress.hasVoted();
        }
        return new FoundingAsk.Progress(null, hasVoted, Voters.UNKNOWN, highestTerm);
    }

    @Override
    public Optional<NodeReport> readEarlierAnswer(NodeId peer, String answer) {
        return EarlierReports.read(peer, answer);
    }

    // --- from the kernel to the node

    @Override
    public void onExplanation(Explanation explanation, long nanos) {
        // The kernel explains itself by its decisions.
    }

    @Override
    public void onNotice(Notice notice, long nanos) {
        Decision next = (Decision) notice;
        decision = next;
        Plan plan = next.plan();
        host.setLineage(
                next.greetedLineage(),
                plan.hold() != Plan.Hold.NONE
                        || plan.basis() != Plan.Basis.OWN
                        || next.edit().awaitsVote());
        List<Member> planned = listMembers(plan.voters());
        if (!next.hasChangedMembers() && !planned.equals(members)) {
            members = planned;
            host.changeVoters(
                    new Configuration(0, 0, planned).toRoster(config.self()),
                    ElectionConfig.formatNodeNumbers(plan.voters().order()),
                    settings.mayConnectWith(plan.voters()) ? collectPeers(planned, next.isMovedCopy()) : Map.of());
        }
        if (plan.isStoppedForGood()) {
            // Otherwise a new node could adopt this node's outdated members.
            host.leaveCluster();
        }
        List.copyOf(elections).forEach(this::applyTo);
        Map<NodeId, String> voters = new TreeMap<>();
        next.edit().voters().members().forEach(each -> voters.put(each.id(), each.address()));
        changes.pursue(chooseChange(next), next.isMovedCopy() ? settings.listAddresses() : voters);
        logAtOnce(next);
        adviceTimer.start(ADVICE_DELAY_NANOS);
    }

    private void applyTo(MajorityDriver election) {
        Decision last = decision;
        if (last != null) {
            boolean mayFound =
                    last.plan().hold() == Plan.Hold.NONE && last.plan().basis() != Plan.Basis.SEEN;
            election.raiseTermFloor(last.termFloor());
            election.participate(members, messages.describeHold(last, wasRemoved()), mayFound);
        }
    }

    /** Returns these voters, followed by this node and the settings' observers as far as they are not among them. */
    private List<Member> listMembers(Voters voters) {
        if (settings.hasVoters(voters)) {
            return config.members();
        }
        List<Member> all = new ArrayList<>(voters.members());
        for (Member each : config.members()) {
            if (!voters.contains(each.id()) && (!each.votes() || each.id().equals(config.self()))) {
                all.add(new Member(each.id(), Roster.Role.OBSERVER, each.priority(), each.address(), 0));
            }
        }
        return all;
    }

    @Override
    public Map<NodeId, Address> selectPeers(List<Member> changed) {
        return collectPeers(changed, isCopy && settings.isMovedFrom(changed));
    }

    private Map<NodeId, Address> collectPeers(List<Member> all, boolean isMovedCopy) {
        Map<NodeId, Address> peers = new TreeMap<>();
        for (Member each : all) {
            String address = isMovedCopy ? settings.listAddresses().get(each.id()) : each.address();
            if (address != null) {
                peers.put(each.id(), Address.parse(address));
            }
        }
        peers.remove(config.self());
        return peers;
    }

    private MemberRequest.@Nullable Change chooseChange(Decision next) {
        if (!next.edit().toRemove().isEmpty()) {
            return new MemberRequest.Remove(next.edit().toRemove().iterator().next(), false);
        }
        boolean unlessRemoved = next.edit().join() == Decision.Join.UNLESS_REMOVED;
        // The leader checks this too, unless it runs release 0.6.
        if (next.edit().join() == Decision.Join.NO || (unlessRemoved && wasRemoved())) {
            return null;
        }
        Member self = config.toMemberWithAddress(config.roster().member(config.self()));
        return new MemberRequest.Add(self.id(), self.address(), self.role(), false, unlessRemoved);
    }

    private boolean wasRemoved() {
        return settings.changes() == FoundingSettings.Changes.BY_LEADER
                && elections.stream().anyMatch(MajorityDriver::wasRemoved);
    }

    private void logAdvice() {
        Decision next = decision;
        int self = config.self().number();
        Plan.Hold hold = next.plan().hold();
        String held = hold == Plan.Hold.LOOKING ? "" : messages.describeHold(next, wasRemoved());
        logIfNew("hold", held, line -> {
            if (next.plan().isStoppedForGood() || hold == Plan.Hold.LEFT_BEHIND || hold == Plan.Hold.OTHER_CLUSTER) {
                LOG.error("Node {} neither leads nor votes: {}.", self, line);
            } else if (chooseChange(next) != null || hold == Plan.Hold.AWAITS_FOUNDERS) {
                LOG.info("Node {} does not vote yet: {}.", self, line);
            } else {
                LOG.warn("Node {} does not vote: {}.", self, line);
            }
        });
        logIfNew("settings", messages.describeUnusedSettings(next), line -> LOG.warn("Node {}: {}.", self, line));
        logIfNew("unfinished", messages.describeUnfinishedEdit(next), line -> LOG.warn("Node {}: {}.", self, line));
    }

    private void logAtOnce(Decision next) {
        int self = config.self().number();
        logIfNew("founded", messages.describeFounding(next), line -> LOG.info("Node {} {}.", self, line));
        logIfNew("foreign", messages.describeForeignCluster(next), line -> LOG.error("Node {}: {}.", self, line));
        if (!next.edit().agreed().isEmpty()) {
            logIfNew(
                    "changes",
                    "the peers of a majority agree on other voters, so the leader changes them, one at a time",
                    line -> LOG.info("Node {}: {}.", self, line));
        }
    }

    private void logIfNew(String topic, String line, Consumer<String> log) {
        if (!line.equals(lastLogged.put(topic, line)) && !line.isEmpty()) {
            log.accept(line);
        }
    }
}
