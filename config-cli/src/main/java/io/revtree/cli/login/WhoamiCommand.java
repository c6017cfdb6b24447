package io.revtree.cli.login;

import io.revtree.cli.command.Author;
import io.revtree.cli.command.ServerAddress;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.credentials.IssuerClient;
import io.revtree.cli.terminal.Output;
import io.revtree.service.client.LoginRoutes;
import io.revtree.service.text.Text;
import picocli.CommandLine.Command;

/** The {@code whoami} command, which prints the caller as a server sees it, or the author of commits in a store. */
@Command(
        name = "whoami",
        description = {
            "Print your name and role at a server, or your name as the author in a store.",
            "At a server, the line that begins with login names the token or the certificate by which it knows you."
        },
        footer = {"", "Example: revtree whoami --server https://config.example"})
public final class WhoamiCommand extends ServiceCommand {

    @Override
    protected void run(Output out) {
        if (!(address() instanceof ServerAddress server)) {
            print("name", new Author().name(terminal()), out);
            return;
        }
        LoginRoutes.Caller caller = server.caller();
        String issuer = caller.issuer();
        print("name", IssuerClient.quote(caller.name()), out);
        print("role", IssuerClient.quote(caller.role()), out);
        print("login", server.login() + (issuer == null ? "" : ", issued by " + IssuerClient.quote(issuer)), out);
        out.flush();
        LoginCommand.noteRights(caller, this::note);
    }

    private static void print(String subject, String answer, Output out) {
        out.line(Text.plain("%-7s%s".formatted(subject, answer)));
    }
}
