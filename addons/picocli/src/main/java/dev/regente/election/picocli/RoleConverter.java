package dev.regente.election.picocli;

import dev.regente.election.kernel.Roster;
import picocli.CommandLine.ITypeConverter;

/**
 * Converts the command-line value {@code voter}, {@code witness} or {@code observer} to the internal type {@link
 * Roster.Role}.
 *
 * @deprecated use {@link NodeRoleConverter}
 */
@Deprecated
public final class RoleConverter implements ITypeConverter<Roster.Role> {
    @Override
    public Roster.Role convert(String text) {
        return Roster.Role.valueOf(new NodeRoleConverter().convert(text).name());
    }
}
