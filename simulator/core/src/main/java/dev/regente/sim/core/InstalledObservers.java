package dev.regente.sim.core;

import dev.regente.sim.core.HandlerObserver.Source;
import java.util.ServiceLoader;

/** Finds the {@link Source} once, because searching the class path is a noticeable part of a short run. */
final class InstalledObservers {
    static final Source SOURCE = find();

    private InstalledObservers() {}

    private static Source find() {
        for (Source source : ServiceLoader.load(Source.class, Source.class.getClassLoader())) {
            return source;
        }
        return run -> HandlerObserver.NONE;
    }
}
