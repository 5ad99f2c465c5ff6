package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.view.ReportView;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands that void sales or whole imports of files, list the imports, and restore voided imports. Each change is
 * recorded in the audit trail.
 */
public final class VoidCommands {
    private VoidCommands() {}

    /** Voids a sale, or all sales of an import. */
    @Command(
            name = "void",
            header = "Void a sale or a whole import (managers only).",
            description =
                    "Void a sale, or a whole import (managers only). In a terminal, shows the sale and asks for confirmation.")
    public static final class VoidSales extends SalesAction.WriteAction {
        @ArgGroup(multiplicity = "1")
        private Target target;

        /** The arguments that say what to void: either one sale or one import. */
        static final class Target {
            @Parameters(paramLabel = "ID", description = "The id of the sale.")
            private String id;

            @Option(
                    names = "--import",
                    paramLabel = "ID",
                    description = "Void all sales of the import with this id, as listed by 'imports'.")
            private String importId;
        }

        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "The reason for voiding, which is stored with the sale.")
        private String reason;

        @Option(names = "--yes", description = "Do not ask for confirmation.")
        private boolean confirmed;

        @Override
        protected void run() throws SalesException {
            SalesClient client = options().createLoggedInClient();
            if (target.importId != null) {
                int changed = client.voidOrRestoreImport(target.importId, reason, false, false);
                print(
                        newJsonObject().put("import", target.importId).put("voided", changed),
                        texts().formatMessage("void.import", changed, target.importId)
                                + System.lineSeparator()
                                + texts().formatMessage("void.import.again"));
            } else if (confirmed || askConfirmation(client)) {
                print(client.voidSale(target.id, reason), texts().formatMessage("void.done", target.id));
            }
        }

        private boolean askConfirmation(SalesClient client) throws SalesException {
            if (!options().isInteractive()) {
                return true;
            }
            terminal().show(new ReportView(texts()).formatSale(client.fetchSale(target.id)));
            return askYesOrNo("prompt.confirm").orElse(false);
        }
    }

    /** Lists the imports that {@code void --import} can void. */
    @Command(
            name = "imports",
            header = "List the latest imports (managers only).",
            description = "List the latest imports (managers only); 'void --import' voids one.")
    public static final class ListImports extends SalesAction {
        @Override
        protected void run() throws SalesException {
            JsonNode answer = options().createLoggedInClient().fetchImports();
            print(answer, new ReportView(texts()).formatImports(answer));
        }
    }

    /** Restores a voided import. */
    @Command(name = "restore", description = "Restore a voided import (managers only).")
    public static final class Restore extends SalesAction.WriteAction {
        @Option(
                names = "--import",
                required = true,
                paramLabel = "ID",
                description = "The id of the import, as listed by 'imports'.")
        private String importId;

        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "The reason for restoring, which is stored in the audit trail.")
        private String reason;

        @Option(
                names = "--all",
                description = "Restore the sales even if they were imported again after they were voided.")
        private boolean all;

        @Override
        protected void run() throws SalesException {
            int changed = options().createLoggedInClient().voidOrRestoreImport(importId, reason, true, all);
            print(
                    newJsonObject().put("import", importId).put("restored", changed),
                    texts().formatMessage("restore.done", changed, importId));
        }
    }
}
