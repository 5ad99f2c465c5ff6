package dev.regente.sales.client;

import dev.regente.sales.client.controller.AccountCommands;
import dev.regente.sales.client.controller.CatalogCommands;
import dev.regente.sales.client.controller.ExportCommand;
import dev.regente.sales.client.controller.ImportCommand;
import dev.regente.sales.client.controller.InteractiveMenu;
import dev.regente.sales.client.controller.QueryCommands;
import dev.regente.sales.client.controller.SalesAction;
import dev.regente.sales.client.controller.SalesOptions;
import dev.regente.sales.client.controller.SellCommand;
import dev.regente.sales.client.controller.VoidCommands;
import dev.regente.sales.client.controller.WatchCommand;
import dev.regente.sales.client.view.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code regente sales} command. Its subcommands are meant for scripts; without a subcommand it opens an
 * interactive menu.
 */
@Command(
        name = "sales",
        description = "The sales client. Without a command: a menu.",
        subcommands = {
            AccountCommands.Login.class,
            AccountCommands.Logout.class,
            SellCommand.class,
            ImportCommand.class,
            VoidCommands.VoidSales.class,
            VoidCommands.ListImports.class,
            VoidCommands.Restore.class,
            QueryCommands.Report.class,
            QueryCommands.ListSales.class,
            ExportCommand.class,
            QueryCommands.Status.class,
            WatchCommand.class,
            CatalogCommands.ListStores.class,
            CatalogCommands.ListChains.class,
            CatalogCommands.ListSellers.class,
            AccountCommands.AddUser.class,
            AccountCommands.CloseUser.class,
            AccountCommands.ResetPassword.class,
            AccountCommands.SignUp.class,
            AccountCommands.Password.class,
            CatalogCommands.AddChain.class,
            CatalogCommands.AddStore.class,
            QueryCommands.Audit.class
        })
public final class SalesCommand extends SalesAction {
    @Mixin(name = OPTIONS)
    private final SalesOptions options;

    /** Creates the command for the system terminal. */
    public SalesCommand() {
        this(null);
    }

    /**
     * Creates the command for the given terminal.
     *
     * @param terminal the terminal for the menu and the password prompt, or null to use the system terminal
     */
    public SalesCommand(Terminal terminal) {
        options = new SalesOptions(terminal);
    }

    /** Shows the interactive menu. This method is called only if no subcommand was given. */
    @Override
    protected void run() {
        new InteractiveMenu(options.newClient(), terminal(), texts()).run();
    }
}
