import java.util.Collection;
import java.util.SplittableRandom;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.mutationtest.build.InterceptorParameters;
import org.pitest.mutationtest.build.InterceptorType;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.MutationInterceptorFactory;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.plugin.Feature;

/**
 * A plug-in for PIT that divides the mutants at random into parts, and keeps one. A mutant's place in the code decides
 * its part, so a run can be repeated. PIT's own limit would give a small class the weight of a large one.
 */
public final class RandomPart implements MutationInterceptorFactory, MutationInterceptor {
    private static final int PARTS = Integer.getInteger("parts");
    private static final int PART = Integer.getInteger("part");

    @Override
    public Collection<MutationDetails> intercept(Collection<MutationDetails> mutants, Mutater mutater) {
        return mutants.stream()
                .filter(each -> new SplittableRandom(each.getId().toString().hashCode()).nextInt(PARTS) == PART - 1)
                .toList();
    }

    @Override
    public MutationInterceptor createInterceptor(InterceptorParameters parameters) {
        return this;
    }

    @Override
    public Feature provides() {
        return Feature.named("RANDOM_PART").withOnByDefault(true).withDescription(description());
    }

    @Override
    public String description() {
        return "Keeps a random part of the mutants";
    }

    @Override
    public InterceptorType type() {
        return InterceptorType.FILTER;
    }

    @Override
    public void begin(ClassTree type) {}

    @Override
    public void end() {}
}
