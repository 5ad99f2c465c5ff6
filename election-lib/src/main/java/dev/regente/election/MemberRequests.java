package dev.regente.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.protocol.Configuration.Member;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.runtime.NodeLoop;
import dev.regente.election.tcp.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Answers what operators ask about the members of the cluster. A change is asked for again and again: each time the leader takes the next
 * step if it can, and says what it waits for. So it can be interrupted, repeated, and continued by the next leader. On the loop.
 *
 * <p>The first word of an answer is {@code done}, {@code wait}, {@code refused}, {@code ask} (another node, with its address), {@code
 * members}, or {@code outside} (this node is no member; the members follow).
 */
final class MemberRequests {
    private static final String CONNECTED = "connected";

    private final ElectionConfig config;
    private final ElectionKernel kernel;
    private final NodeLoop loop;
    private final Consumer<ElectionAsk> ask;
    private final List<Attachment<?>> attachments;
    /** Why the last change was refused; empty if it was begun. */
    private String refused = "";

    /**
     * Creates the answers of one election.
     *
     * @param ask hands a request to the kernel, which handles it at once
     * @param attachments the kernels beside the election, which may ask to wait
     */
    MemberRequests(
            ElectionConfig config,
            ElectionKernel kernel,
            NodeLoop loop,
            Consumer<ElectionAsk> ask,
            List<Attachment<?>> attachments) {
        this.config = config;
        this.kernel = kernel;
        this.loop = loop;
        this.ask = ask;
        this.attachments = attachments;
    }

    /** The kernel has begun or refused a change. */
    void changeEnded(String reason) {
        refused = reason;
    }

    String answer(String question) {
        Configuration changed = kernel.configuration();
        if (changed != null
                && changed.members().stream().noneMatch(each -> each.id().equals(config.self()))) {
            return "outside "
                    + changed.members().stream()
                            .map(each -> each.id().number() + "=" + each.address())
                            .collect(Collectors.joining(","));
        }
        String[] words = question.strip().split("\\s+", -1);
        try {
            return switch (words[0]) {
                case "members" -> list();
                case "add", "remove", "move" -> change(words);
                default -> "refused this version of " + config.self() + " does not know the request " + words[0];
            };
        } catch (IllegalArgumentException e) {
            return "refused " + e.getMessage();
        }
    }

    /** Returns the members with their addresses: those of the last change, or of the settings. */
    private List<Member> members() {
        Configuration changed = kernel.configuration();
        if (changed != null) {
            return new ArrayList<>(changed.members());
        }
        List<Member> members = new ArrayList<>();
        for (Roster.Member each : config.roster().members()) {
            members.add(new Member(
                    each.id(), each.role(), each.priority(), config.addresses().get(each.id()), 0));
        }
        return members;
    }

    private String list() {
        Map<NodeId, String> links = loop.links();
        StringBuilder text = new StringBuilder("members");
        NodeId leader = kernel.leader();
        for (Member each : members()) {
            String state = each.id().equals(config.self()) ? "answers" : links.getOrDefault(each.id(), "unknown here");
            text.append('\n')
                    .append(each.id().number())
                    .append(' ')
                    .append(each.role().name().toLowerCase(Locale.ROOT))
                    .append(' ')
                    .append(each.address())
                    .append(' ')
                    .append(each.id().equals(leader) ? "leads, " : "")
                    .append(state);
        }
        if (kernel.token() > 0 && kernel.configuration() != null) {
            for (NodeId behind : kernel.awaitedForChange()) {
                text.append("\nbehind ").append(behind.number());
            }
        }
        return text.toString();
    }

    private String change(String[] words) {
        NodeId leader = kernel.leader();
        if (kernel.token() == 0) {
            return leader == null || leader.equals(config.self())
                    ? "wait there is no leader; a majority of the voters must run"
                    : redirect(leader);
        }
        for (Attachment<?> each : attachments) {
            if (!each.followsMembers()) {
                return "refused " + each.name()
                        + ", which runs beside the election, cannot follow a change: stop all nodes,"
                        + " and start them with other peers";
            }
        }
        if (config.data().isEmpty()) {
            return "refused nodes without a data directory forget their members: restart them with other peers";
        }
        List<NodeId> old = loop.cannotFollow();
        if (!old.isEmpty()) {
            return "refused " + old + " run a version that cannot follow a change: upgrade them first";
        }
        List<Member> members = members();
        if (kernel.configuration() == null) {
            return request(members, "all nodes write the present members");
        }
        Set<NodeId> behind = kernel.awaitedForChange();
        if (!behind.isEmpty()) {
            return "wait a majority must store the present members; missing are " + behind;
        }
        return switch (words[0]) {
            case "add" -> add(members, words);
            case "move" -> move(members, node(words), address(words));
            default -> remove(members, node(words));
        };
    }

    private String redirect(NodeId leader) {
        return members().stream()
                .filter(each -> each.id().equals(leader))
                .findFirst()
                .map(each -> "ask " + leader.number() + " " + each.address())
                .orElse("wait " + config.self() + " does not know the leader's address");
    }

    private static NodeId node(String[] words) {
        String number = words.length < 2 ? "" : words[1].replaceFirst("=.*", "");
        if (!number.matches("[1-9][0-9]{0,8}")) {
            throw new IllegalArgumentException("'" + String.join(" ", words) + "' names no node");
        }
        return NodeId.of(Integer.parseInt(number));
    }

    private static String address(String[] words) {
        int equals = words[1].indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("'" + words[1] + "' has no address: give 4=HOST:PORT");
        }
        String address = words[1].substring(equals + 1);
        checkAddress(address);
        return address;
    }

    /** Rejects what others cannot connect to. */
    static void checkAddress(String address) {
        if (Address.parse(address).port() == 0) {
            throw new IllegalArgumentException("the port of " + address + " is 0: give the port on which it listens");
        }
    }

    /** A new node first observes. It gets its vote once it is connected, so that it never makes the cluster weaker for long. */
    private String add(List<Member> members, String[] words) {
        NodeId id = node(words);
        String address = address(words);
        Roster.Role role = words.length > 2 ? Role.parse(words[2]).toRosterRole() : Roster.Role.VOTER;
        for (int i = 0; i < members.size(); i++) {
            Member present = members.get(i);
            if (present.id().equals(id)) {
                if (!present.address().equals(address)) {
                    return "refused " + id + " is a member at " + present.address()
                            + ": a new machine gets a new number; for the same disk at another address there is move";
                }
                if (present.role() == role) {
                    return "done";
                }
                if (present.votes()) {
                    return "refused " + id + " is a " + present.role().name().toLowerCase(Locale.ROOT) + " already";
                }
                String link = loop.links().getOrDefault(id, "not connected");
                if (!link.equals(CONNECTED)) {
                    return "wait " + id
                            + " must connect before it gets a vote: start it, with itself as /observer in its peers ("
                            + link + ")";
                }
                members.set(i, new Member(id, role, present.priority(), address, 0));
                return request(members, id + " gets its vote");
            }
            if (present.address().equals(address)) {
                return "refused " + present.id() + " is at " + address;
            }
        }
        members.add(new Member(id, Roster.Role.OBSERVER, 0, address, 0));
        return request(members, id + " joins as an observer first");
    }

    private String remove(List<Member> members, NodeId id) {
        if (members.stream().noneMatch(each -> each.id().equals(id))) {
            return "done";
        }
        if (id.equals(config.self())) {
            if (members.stream()
                    .noneMatch(each ->
                            each.role() == Roster.Role.VOTER && !each.id().equals(id))) {
                return "refused " + id + " is the only node that may lead";
            }
            ask.accept(new ElectionAsk.OfferHandOff());
            return "wait " + id + " leads, and hands the lead over first";
        }
        members.removeIf(each -> each.id().equals(id));
        return request(members, id + " leaves");
    }

    private String move(List<Member> members, NodeId id, String address) {
        for (Member each : members) {
            if (each.address().equals(address)) {
                return each.id().equals(id) ? "done" : "refused " + each.id() + " is at " + address;
            }
        }
        for (int i = 0; i < members.size(); i++) {
            Member present = members.get(i);
            if (present.id().equals(id)) {
                members.set(i, new Member(id, present.role(), present.priority(), address, present.identity()));
                return request(members, "the others learn the address of " + id);
            }
        }
        return "refused " + id + " is no member: add it";
    }

    private static String inWords(String reason) {
        if (reason.startsWith("not-heard ")) {
            return reason.substring("not-heard ".length()) + " must connect first";
        } else if (reason.startsWith("not-stored-by ")) {
            return "a majority must store the present members";
        } else {
            return reason.equals("does-not-lead") ? "the leader has just changed" : reason.replace('-', ' ');
        }
    }

    /** Asks the kernel for a change. Returns what it waits for now. */
    private String request(List<Member> members, String step) {
        Roster next = new Configuration(0, 0, members).roster(config.self());
        for (Attachment<?> each : attachments) {
            String reason = each.whyNotYet(next);
            if (!reason.isEmpty()) {
                return "wait " + reason;
            }
        }
        ask.accept(new ElectionAsk.ChangeMembers(members));
        return "wait " + (refused.isEmpty() ? step : inWords(refused));
    }
}
