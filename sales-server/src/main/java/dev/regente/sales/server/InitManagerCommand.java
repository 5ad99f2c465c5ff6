package dev.regente.sales.server;

import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.domain.Command.FirstManager;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.InputValidation;
import dev.regente.sales.domain.InvalidInput;
import dev.regente.sales.domain.Role;
import dev.regente.sales.domain.User;
import dev.regente.sales.http.access.PasswordHasher;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code regente server init-manager}: writes a request for the first manager into a node's data directory. */
@Command(
        name = "init-manager",
        header = "Creates the first manager.",
        description = {
            "Creates the first manager. The password is the first line of standard input.",
            "Run it on the machine of any one node, before the node starts or while it runs."
        })
final class InitManagerCommand extends DataFileCommand {
    @Option(names = "--data", paramLabel = "DIR", required = true, description = "The node's data directory.")
    private Path data;

    @Option(names = "--cpf", paramLabel = "DIGITS", required = true, description = "The manager's CPF, 11 digits.")
    private String cpf;

    @Option(names = "--name", paramLabel = "NAME", required = true, description = "The manager's name.")
    private String name;

    @Option(names = "--birth-year", paramLabel = "YEAR", required = true, description = "The manager's year of birth.")
    private int birthYear;

    @Override
    public Integer call() {
        try {
            String password = readPassword();
            User manager = new User(
                    Cpf.parse(cpf),
                    InputValidation.checkName("name", name),
                    InputValidation.checkBirthYear(birthYear, LocalDate.now(java.time.ZoneId.systemDefault())),
                    Role.MANAGER,
                    PasswordHasher.hashBlocking(PasswordHasher.DEFAULT_COST, password));
            new FirstManagerFile(data).write(new FirstManager(manager, System.currentTimeMillis()));
        } catch (InvalidInput e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        } catch (IOException e) {
            return reportFailure("cannot write to " + data + ": " + DatabaseException.describeReason(e));
        }
        return printResult("The node with the data directory " + data
                + " will create the manager as soon as the cluster has a coordinator,"
                + " unless there is a manager already.");
    }

    private String readPassword() throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String line = in.readLine();
        if (line == null || line.isEmpty()) {
            throw new InvalidInput("password", "give the password on standard input, as one line");
        }
        return line;
    }
}
