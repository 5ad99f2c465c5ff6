package dev.regente.election.picocli;

import dev.regente.election.Role;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the command-line value {@code voter}, {@code witness} or {@code observer} to a {@link Role}. */
public final class NodeRoleConverter implements ITypeConverter<Role> {
    @Override
    public Role convert(String text) {
        try {
            return Role.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
