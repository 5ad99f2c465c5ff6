package dev.regente.sales.file.id;

import dev.regente.sales.file.text.HashedTextList;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id under which a line is recorded again after its sale was voided, because the servers never record an id twice.
 * It is derived from the line's id, so a repeated import finds the new sale. The servers store these ids, so their form
 * must never change.
 *
 * @param generation how often the line was recorded before
 * @param lineHash the {@linkplain HashedTextList#hash hash} of the line's id, which itself may be too long to include
 */
public record SuccessorId(int generation, long lineHash) {
    private static final String PREFIX = "again-";
    private static final Pattern FORM = Pattern.compile(PREFIX + "([1-9]\\d{0,3})-([0-9a-f]{16})");

    /** Returns the id of a line in the given generation, which for 0 is its own id. */
    public static String ofLine(String id, int generation) {
        return generation == 0 ? id : PREFIX + generation + "-" + HexFormat.of().toHexDigits(HashedTextList.hash(id));
    }

    /** Returns the id of the import that records a file again after the given import of it was voided. */
    public static UUID ofImport(String id) {
        return UUID.nameUUIDFromBytes((PREFIX + id).getBytes(StandardCharsets.UTF_8));
    }

    /** Parses the id of a sale. Returns empty if it is no successor. */
    public static Optional<SuccessorId> parse(String id) {
        Matcher parts = id.startsWith(PREFIX) ? FORM.matcher(id) : null;
        return parts == null || !parts.matches()
                ? Optional.empty()
                : Optional.of(new SuccessorId(
                        Integer.parseInt(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2))));
    }
}
