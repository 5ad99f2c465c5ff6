package dev.regente.cli;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionStartException;
import dev.regente.sales.server.NodeSettings;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code regente server replace}: a {@link DiskReplacement} with the options of a sales server. */
@Command(
        name = "replace",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Lets a stopped server go on with an empty data directory, after its disk was lost.",
        footer = {
            "",
            "Give the server's usual options; --id, --peers and --data are required. All other voters must be running.",
            "The command exits when the replacement is done. Then start the server, which copies the sales.",
            "Example: regente server replace @/etc/regente/server.options",
            "Exit codes: 0 done, 1 not done for now, 2 wrong command line or nothing to replace."
        })
final class ServerReplaceCommand implements Callable<Integer> {
    @Option(names = "--force", description = DiskReplacement.FORCE_HELP)
    private boolean force;

    @Mixin
    private NodeSettings settings;

    @Override
    public Integer call() {
        ElectionBuilder builder = settings.createBuilderForReplacement();
        DiskReplacement replacement = new DiskReplacement("server", settings.data(), force);
        Election election = replacement.configure(builder).build();
        try {
            election.start();
        } catch (ElectionStartException e) {
            return replacement.reportFailedStart(election.config().cluster(), e);
        }
        return replacement.complete(election);
    }
}
