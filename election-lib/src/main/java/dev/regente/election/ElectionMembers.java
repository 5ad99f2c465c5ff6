package dev.regente.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.loop.Log;
import dev.regente.election.members.MemberService;
import dev.regente.election.members.StoredMembers;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.protocol.Configuration.Member;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.tcp.Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Connects the members of an election with its network and attached kernels. On the loop, except for {@link #members}. */
final class ElectionMembers implements MemberService.Host {
    private static final Log LOG = Log.of(Election.class);

    private final ElectionDriver election;
    private final List<Attachment<?>> attachments;
    /** The members since the last change; null if there was none. */
    private volatile @Nullable Configuration changed;

    private List<String> warnings = List.of();

    ElectionMembers(ElectionDriver election, List<Attachment<?>> attachments) {
        this.election = election;
        this.attachments = attachments;
    }

    /** Passes the members that the kernel has from now on to the network and the attached kernels. */
    void changed(ElectionNotice.MembersChanged change) {
        NodeId self = election.config.self();
        Configuration configuration = change.configuration();
        Map<NodeId, Address> peers = new TreeMap<>();
        configuration.members().forEach(each -> peers.put(each.id(), Address.parse(each.address())));
        boolean isMember = peers.remove(self) != null;
        Roster roster = configuration.roster(self);
        List<String> overrides = StoredMembers.overrides(
                configured(election.config, election.config.roster().member(self)), configuration.members());
        if (!overrides.equals(warnings)) {
            warnings = overrides;
            overrides.forEach(line -> LOG.warn("{}: {}", self, line));
        }
        election.loop().changeMembers(roster, peers, isMember);
        changed = configuration;
        attachments.forEach(attachment -> attachment.passMembers(roster, change.isFirstDisk()));
    }

    /** Whether the members are stored ones. */
    boolean haveChanged() {
        return changed != null;
    }

    /** The members that this node knows, without their addresses. */
    Roster roster() {
        Configuration known = changed;
        return known == null ? election.config.roster() : known.roster(election.config.self());
    }

    @Override
    public List<Member> members() {
        Configuration known = changed;
        return known != null ? known.members() : configured(election.config);
    }

    /** Returns the members that the settings name. */
    static List<Member> configured(ElectionConfig config) {
        return config.roster().members().stream()
                .map(member -> configured(config, member))
                .toList();
    }

    private static Member configured(ElectionConfig config, Roster.Member member) {
        return new Member(
                member.id(),
                member.role(),
                member.priority(),
                config.addresses().get(member.id()),
                0);
    }

    @Override
    public Optional<String> whyFixed() {
        for (Attachment<?> each : attachments) {
            if (!each.followsMembers()) {
                return Optional.of(each.name() + ", which runs beside the election, cannot follow a change: stop all"
                        + " nodes, and start them with other peers");
            }
        }
        return election.config.data().isEmpty()
                ? Optional.of("nodes without a data directory forget their members: restart them with other peers")
                : Optional.empty();
    }

    @Override
    public Optional<String> whyNotYet(Roster next) {
        return attachments.stream()
                .map(each -> each.whyNotYet(next))
                .filter(reason -> !reason.isEmpty())
                .findFirst();
    }

    @Override
    public void ask(ElectionAsk ask) {
        election.ask(ask);
    }
}
