import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Violation;
import dev.regente.sim.core.World;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs drawn scenarios on the build in the class path, and prints a line for each. Arguments: first seed, count. */
final class RunResults {
    /** Adds up the time in which no running node holds the leadership. It schedules nothing, so it does not alter the run. */
    private static final class LeaderlessTime implements Checker {
        private final Set<NodeId> leaders = new HashSet<>();
        private boolean hasLeader;
        private long lastNanos;
        private long sumNanos;

        @Override
        public void after(Occurrence occurrence, World world) {
            sumNanos = nanosUntil(world.now());
            lastNanos = world.now();
            for (Notice notice : occurrence.notices()) {
                if (notice instanceof ElectionNotice.Elected) {
                    leaders.add(occurrence.node());
                } else if (notice instanceof ElectionNotice.Revoked) {
                    leaders.remove(occurrence.node());
                }
            }
            leaders.removeIf(node -> !world.isUp(node));
            hasLeader = !leaders.stream().allMatch(world::isPaused);
        }

        long nanosUntil(long now) {
            return sumNanos + (hasLeader ? 0 : now - lastNanos);
        }
    }

    public static void main(String[] args) {
        long first = Long.parseLong(args[0]);
        for (long seed = first; seed < first + Integer.parseInt(args[1]); seed++) {
            System.out.println(run(seed).toLine());
        }
    }

    private static Differences.Result run(long seed) {
        LeaderlessTime time = new LeaderlessTime();
        try {
            ScenarioRun.Outcome outcome = new ScenarioRun(
                            ScenarioYaml.read("drawn", new DrawnScenario(seed).toYaml()))
                    .run(Choices.seeded(seed), List.of(time));
            String verdict = "violations " + list(outcome.violations()) + ", findings " + list(outcome.findings())
                    + ", met "
                    + outcome.expectations().stream().map(each -> each.held()).toList()
                    + ", judged " + outcome.judgedGuarantees() + ", idle lines "
                    + outcome.idleLines().size();
            long millis = time.nanosUntil(outcome.virtualNanos()) / 1_000_000;
            return new Differences.Result(seed, outcome.fingerprint().toString(), outcome.held(), millis, verdict);
        } catch (RuntimeException e) {
            return new Differences.Result(seed, "", false, 0, e.toString().replaceAll("\\s+", " "));
        }
    }

    private static List<String> list(List<Violation> violations) {
        return violations.stream()
                .map(each -> each.property() + "@" + each.atNanos())
                .toList();
    }
}
