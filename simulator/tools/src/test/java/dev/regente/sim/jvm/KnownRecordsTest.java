package dev.regente.sim.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.MemberList;
import dev.regente.sim.algorithm.paper.CountedMessage;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.election.KnownRecords;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A browser hashes every message as a JVM does: {@link KnownRecords} reads the same values as {@link ReflectionReader}. */
class KnownRecordsTest {
    private final KnownRecords known = new KnownRecords();
    private final ReflectionReader reflection = new ReflectionReader();
    private int numbers;

    @Test
    void everyMessageIsReadAsByReflection() throws Exception {
        List<Class<?>> records = new ArrayList<>(publishedMessages());
        for (Class<?> outer :
                List.of(Explanation.class, ElectionMessage.class, ElectionAsk.class, ElectionNotice.class)) {
            records.add(outer);
            records.addAll(List.of(outer.getDeclaredClasses()));
        }
        records.removeIf(type -> !type.isRecord());
        assertThat(records).hasSizeGreaterThan(55);
        for (Class<?> type : records) {
            Object record = create(type);
            assertThat(known.findComponentReader(type))
                    .as("%s is missing", type)
                    .isNotNull();
            assertThat(known.findComponentReader(type).apply(record))
                    .as("%s", type)
                    .isEqualTo(reflection.findComponentReader(type).apply(record));
        }
    }

    /** Messages and notices of the published algorithms, found in a directory of classes or in a jar. */
    private static List<Class<?>> publishedMessages() throws Exception {
        Path place = Path.of(Setting.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        if (Files.isDirectory(place)) {
            return publishedMessages(place);
        }
        try (FileSystem jar = FileSystems.newFileSystem(place)) {
            return publishedMessages(jar.getPath("/"));
        }
    }

    private static List<Class<?>> publishedMessages(Path classes) throws IOException, ClassNotFoundException {
        String folder = Setting.class.getPackageName().replace('.', '/');
        List<Class<?>> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(classes.resolve(folder))) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString().replace(".class", "");
                Class<?> type = Class.forName(Setting.class.getPackageName() + "." + name);
                if (CountedMessage.class.isAssignableFrom(type) || Notice.class.isAssignableFrom(type)) {
                    found.add(type);
                }
            }
        }
        return found;
    }

    /** Creates a record whose components differ from each other. */
    private Object create(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] values = new Object[types.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = nextValue(types[i]);
        }
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor.newInstance(values);
    }

    private Object nextValue(Class<?> type) throws ReflectiveOperationException {
        numbers++;
        if (type == int.class) {
            return numbers;
        } else if (type == long.class) {
            return (long) numbers;
        } else if (type == double.class) {
            return numbers + 0.5;
        } else if (type == boolean.class) {
            return numbers % 2 == 0;
        } else if (type == String.class) {
            return "text" + numbers;
        } else if (type == NodeId.class) {
            return NodeId.of(numbers);
        } else if (type == List.class) {
            return List.of();
        } else if (type == Map.class) {
            return Map.of();
        } else if (type.isEnum()) {
            return type.getEnumConstants()[0];
        } else if (type == MemberList.class) {
            return new MemberList(1, 2, List.of(new MemberList.Member(NodeId.of(3), Roster.Role.VOTER, 4, "", 5)));
        } else if (type == ElectionMessage.Body.class) {
            return new ElectionMessage.Election(numbers);
        }
        return create(type);
    }
}
