package dev.regente.sim.explore;

import dev.regente.sim.explore.search.Model;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * A system that the model checker ({@code sim explore}) can explore by name, as an alternative to a scenario.
 * Implementations are loaded by {@link ServiceLoader}: list the class in {@code
 * META-INF/services/dev.regente.sim.explore.Explorable}, either in main or in test resources.
 */
public interface Explorable {

    /** Returns the name of the system, in lower case with hyphens. */
    String name();

    /** Returns a one-line description, which {@code sim list} shows. */
    String description();

    /** Returns the default bounds, which apply where the user sets none. */
    default Bounds standard() {
        return Bounds.NONE;
    }

    /**
     * Creates the model of the system's state space within the given bounds.
     *
     * @throws IllegalArgumentException if the system does not support these bounds; the message says what to change
     */
    Model<?> open(Bounds bounds);

    /** Returns all explorable systems on the class path, sorted by name. */
    static List<Explorable> all() {
        List<Explorable> found = new ArrayList<>();
        ServiceLoader.load(Explorable.class).forEach(found::add);
        found.sort(Comparator.comparing(Explorable::name));
        return List.copyOf(found);
    }

    /** Returns the system with the given name, or empty if there is no such system. */
    static Optional<Explorable> named(String name) {
        return all().stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
