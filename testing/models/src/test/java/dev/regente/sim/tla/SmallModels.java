package dev.regente.sim.tla;

import java.io.IOException;
import java.nio.file.Path;

/** Runs TLC without the optimising compiler, which doubles the processor time of a search that takes seconds. */
public final class SmallModels {
    private SmallModels() {}

    /** Does what {@link Tlc#checkAllStates} does. */
    public static String checkAllStates(Tlc tlc, Path directory, String module) throws IOException {
        return tlc.run(directory, module, progress -> {});
    }
}
