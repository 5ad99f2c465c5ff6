package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.platform.InstanceNames;
import dev.regente.election.runtime.MemberAnswer.Done;
import dev.regente.election.runtime.MemberAnswer.ListedMember;
import dev.regente.election.runtime.MemberAnswer.Listing;
import dev.regente.election.runtime.MemberAnswer.Outside;
import dev.regente.election.runtime.MemberAnswer.Redirect;
import dev.regente.election.runtime.MemberAnswer.Refused;
import dev.regente.election.runtime.MemberAnswer.Transferred;
import dev.regente.election.runtime.MemberAnswer.Wait;
import dev.regente.election.runtime.MemberRequest.Add;
import dev.regente.election.runtime.MemberRequest.Move;
import dev.regente.election.runtime.MemberRequest.Remove;
import dev.regente.election.runtime.MemberRequest.Show;
import dev.regente.election.runtime.MemberRequest.Transfer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Encodes and decodes membership requests and answers as the texts that {@code election-lib/wire-format.md}
 * lists. Decoding throws {@link IllegalArgumentException} with a message for the operator.
 */
final class MemberCodec {
    /** The flag for a forced change. It is the last word of a request. */
    private static final String FORCE = "force";

    /** The flag of a node that asks to be added by itself. */
    private static final String JOIN = "join";

    /** Asks a node for its number, to see that it is alive. */
    static final String WHO = "who";

    private static final Pattern TRANSFER = Pattern.compile("transfer ([0-9a-f]{16}) ([0-9]{1,9}) (.+)");

    private MemberCodec() {}

    /** Returns the answer to {@link #WHO}. */
    static String encodeOwnNumber(NodeId self) {
        return "node " + self.number();
    }

    /** Returns empty if the text is not a request for a transfer. */
    static Optional<Transfer> decodeTransfer(String text) {
        Matcher words = TRANSFER.matcher(text);
        if (!words.matches()) {
            return Optional.empty();
        }
        int target = Integer.parseInt(words.group(2));
        return Optional.of(new Transfer(
                HexFormat.fromHexDigitsToLong(words.group(1)), target == 0 ? null : NodeId.of(target), words.group(3)));
    }

    static String encode(MemberRequest request) {
        if (request instanceof Add add) {
            String flags = (add.unlessRemoved() ? " " + JOIN : "") + (add.force() ? " " + FORCE : "");
            String role = add.role() == Roster.Role.VOTER && flags.isEmpty() ? "" : " " + formatRole(add.role());
            return "add " + formatNodeAddress(add.id(), add.address()) + role + flags;
        } else if (request instanceof Remove remove) {
            return "remove " + remove.id().number() + (remove.force() ? " " + FORCE : "");
        } else if (request instanceof Move move) {
            return "move " + formatNodeAddress(move.id(), move.address());
        } else if (request instanceof Transfer it) {
            return "transfer " + HexFormat.of().toHexDigits(it.command()) + " "
                    + (it.target() == null ? 0 : it.target().number()) + " " + it.election();
        }
        return "members";
    }

    static MemberRequest decodeRequest(String text) {
        String[] words = text.strip().split("\\s+", -1);
        String target = words.length > 1 ? words[1] : "";
        boolean force = words[words.length - 1].equals(FORCE);
        return switch (words[0]) {
            case "members" -> new Show();
            case "add" ->
                new Add(
                        parseNode(target),
                        parseAddress(target),
                        words.length > 2 ? parseRole(words[2]) : Roster.Role.VOTER,
                        force,
                        words.length > 3 && words[3].equals(JOIN));
            case "remove" -> new Remove(parseNode(target), force);
            case "move" -> new Move(parseNode(target), parseAddress(target));
            default ->
                throw new IllegalArgumentException(
                        "this node's version of Regente does not support the membership request " + words[0]);
        };
    }

    static String encode(MemberAnswer answer) {
        if (answer instanceof Wait wait) {
            return "wait " + wait.reason();
        } else if (answer instanceof Refused refused) {
            return "refused " + refused.reason();
        } else if (answer instanceof Redirect redirect) {
            return "ask " + redirect.leader().number() + " " + redirect.address();
        } else if (answer instanceof Transferred it) {
            return "transferred " + it.leader().number() + " " + InstanceNames.encode(it.name())
                    + (it.preferred() == null ? "" : " " + it.preferred().number());
        } else if (answer instanceof Outside outside) {
            return outside.addresses().entrySet().stream()
                    .map(each -> formatNodeAddress(each.getKey(), each.getValue()))
                    .collect(Collectors.joining(",", "outside ", ""));
        } else if (answer instanceof Listing listing) {
            List<String> lines = new ArrayList<>(List.of("members"));
            for (ListedMember each : listing.members()) {
                lines.add(
                        each.id().number() + " " + formatRole(each.role()) + " " + each.address() + " " + each.state());
                if (!each.name().isEmpty()) {
                    lines.add("name " + each.id().number() + " " + InstanceNames.encode(each.name()));
                }
            }
            listing.behind().forEach(each -> lines.add("behind " + each.number()));
            return String.join("\n", lines);
        }
        return "done";
    }

    static MemberAnswer decodeAnswer(String text) {
        String[] kindAndRest = text.split("[ \n]", 2);
        String rest = kindAndRest.length > 1 ? kindAndRest[1] : "";
        return switch (kindAndRest[0]) {
            case "done" -> new Done();
            case "wait" -> new Wait(rest);
            case "refused" -> new Refused(rest);
            case "ask" -> new Redirect(parseNode(rest.split(" ", 2)[0]), rest.substring(rest.indexOf(' ') + 1));
            case "transferred" -> parseTransferred(rest.split(" ", -1));
            case "outside" -> parseOutside(rest);
            case "members" -> parseListing(rest);
            default ->
                throw new IllegalArgumentException(
                        "a node sent an answer that this version of Regente does not understand: " + kindAndRest[0]);
        };
    }

    private static Transferred parseTransferred(String[] words) {
        return new Transferred(
                parseNode(words[0]),
                words.length > 1 ? InstanceNames.decode(words[1]) : "",
                words.length > 2 ? parseNode(words[2]) : null);
    }

    private static Outside parseOutside(String list) {
        Map<NodeId, String> addresses = new LinkedHashMap<>();
        for (String each : list.split(",", -1)) {
            addresses.put(parseNode(each), parseAddress(each));
        }
        return new Outside(addresses);
    }

    private static Listing parseListing(String lines) {
        List<ListedMember> members = new ArrayList<>();
        List<NodeId> behind = new ArrayList<>();
        for (String line : lines.split("\n", -1)) {
            String[] words = line.split(" ", 4);
            if (words.length == 2 && words[0].equals("behind")) {
                behind.add(parseNode(words[1]));
            } else if (words.length == 4) {
                members.add(new ListedMember(parseNode(words[0]), parseRole(words[1]), words[2], words[3], ""));
            } else if (words.length == 3 && words[0].equals("name")) {
                members.replaceAll(each -> each.id().equals(parseNode(words[1]))
                        ? new ListedMember(
                                each.id(), each.role(), each.address(), each.state(), InstanceNames.decode(words[2]))
                        : each);
            }
        }
        return new Listing(members, behind);
    }

    private static String formatNodeAddress(NodeId id, String address) {
        return id.number() + "=" + address;
    }

    /** Parses the node number from a word such as {@code 4} or {@code 4=HOST:PORT}. */
    private static NodeId parseNode(String word) {
        String number = word.split("=", 2)[0];
        if (!number.matches("[1-9][0-9]{0,8}")) {
            throw new IllegalArgumentException("'" + word + "' is not a node number");
        }
        return NodeId.of(Integer.parseInt(number));
    }

    private static String parseAddress(String word) {
        int equals = word.indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("'" + word + "' has no address: use the form NUMBER=HOST:PORT");
        }
        return word.substring(equals + 1);
    }

    static String formatRole(Roster.Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    private static Roster.Role parseRole(String word) {
        for (Roster.Role role : Roster.Role.values()) {
            if (role.name().equalsIgnoreCase(word)) {
                return role;
            }
        }
        throw new IllegalArgumentException("'" + word + "' is not a role: voter, witness or observer");
    }
}
