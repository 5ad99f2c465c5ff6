package dev.regente.kit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** A feature of the election that must work together with each of the others. */
enum Feature {
    LEASE_CHANGE(),
    MEMBER_CHANGE(FaultKind.MEMBER_CHANGE),
    LOST_DISK(FaultKind.LOST_DISK),
    RESTORED_DISK(FaultKind.RESTORED_DISK),
    TRANSFER(FaultKind.LEADERSHIP_TRANSFER),
    SESSIONS(),
    ROLES();

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<FaultKind> faults;

    Feature(FaultKind... faults) {
        this.faults = List.of(faults);
    }

    /** Draws a scenario with these features, crashes and partitions, and no other fault, so that the features meet often. */
    static FaultScenario draw(Set<Feature> features, long seed, String... settings) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        int nodes = random.nextInt(4) == 0 ? 5 : 3;
        FaultScenarios scenarios = FaultScenarios.ofNodes(nodes)
                .algorithm("bully", "ring")
                .safety("leased", "tokens")
                .set(settings)
                .faults(Stream.concat(
                                Stream.of(FaultKind.CRASH, FaultKind.PARTITION),
                                features.stream().flatMap(each -> each.faults.stream()))
                        .toArray(FaultKind[]::new));
        if (features.contains(SESSIONS)) {
            scenarios = scenarios.sessions();
        }
        if (features.contains(LEASE_CHANGE)) {
            String longer = (2 + random.nextInt(7)) + "s";
            boolean grows = random.nextInt(3) > 0;
            scenarios = scenarios
                    .safety("leased")
                    .set(
                            "cluster.lease=" + (grows ? "500ms" : longer),
                            "cluster.settings.restart-lease=" + (grows ? longer : "500ms"));
        }
        int witness = features.contains(ROLES) ? 2 + random.nextInt(nodes - 1) : 0;
        if (witness > 0) {
            List<String> roles = new ArrayList<>(Collections.nCopies(nodes, "voter"));
            roles.set(witness - 1, "witness");
            scenarios = scenarios.set(
                    "cluster.settings.roles=" + roles,
                    "cluster.settings.priorities="
                            + random.ints(nodes, -1, 3).boxed().toList());
        }
        boolean losesVotes = features.contains(LOST_DISK) || features.contains(RESTORED_DISK);
        if (features.contains(MEMBER_CHANGE) && losesVotes && random.nextInt(3) == 0) {
            scenarios = scenarios
                    .faults(FaultKind.CRASH, FaultKind.PARTITION)
                    .set("faults=" + drawDiskFaultAfterRemoval(features, nodes, random));
        } else if (features.contains(MEMBER_CHANGE)) {
            scenarios = scenarios.set("faults=" + drawMembers(nodes, witness, random));
        }
        return scenarios.draw(seed);
    }

    /** One link is cut for long, so that a voter can miss a whole term. Meanwhile a voter is removed, and a disk is restored or lost. */
    private static String drawDiskFaultAfterRemoval(Set<Feature> features, int nodes, Random random) {
        List<Integer> ids = new ArrayList<>(List.of(1, 2, 3));
        Collections.shuffle(ids, random);
        int removal = 500 + random.nextInt(3_000);
        int at = removal + 100 + random.nextInt(1_500);
        int node = 1 + random.nextInt(3);
        List<String> faults = new ArrayList<>(nodes == 3 ? List.of() : List.of("{ at: 0s, members: [1, 2, 3] }"));
        faults.add("{ at: 0s, cut: %d--%d, for: %dms }".formatted(ids.get(0), ids.get(1), at + random.nextInt(500)));
        faults.add("{ at: %dms, members: %s }".formatted(removal, ids.subList(0, 2)));
        if (features.contains(RESTORED_DISK)) {
            int age = at - random.nextInt(at) / (1 + random.nextInt(20));
            faults.add("{ at: %dms, restore: %d, to: %dms ago }".formatted(at, node, age));
        } else {
            faults.add("{ at: %1$dms, crash: %2$d, for: 10ms }, { at: %1$dms, wipe: %2$d }".formatted(at, node));
        }
        return faults.toString();
    }

    /** The cluster begins with any number of voters, and changes to one, two or all of the nodes, but not to the witness alone. */
    private static String drawMembers(int nodes, int witness, Random random) {
        List<String> ids = Stream.of("1", "2", "3", "4", "5").limit(nodes).toList();
        int[] sizes = {1, 2, 2, nodes, nodes};
        int size = sizes[random.nextInt(sizes.length)];
        int from = random.nextInt(nodes - size + 1);
        if (size == 1 && from + 1 == witness) {
            from--;
        }
        return "[{ at: 0s, members: %s }, { at: %dms, members: %s }]"
                .formatted(
                        ids.subList(0, 1 + random.nextInt(nodes)),
                        1_000 + random.nextInt(7_000),
                        ids.subList(from, from + size));
    }
}
