package io.revtree.cli.login;

import io.revtree.cli.command.Subcommand;
import io.revtree.cli.credentials.LoginFile;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.client.LoginRoutes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that changes the user's saved login at one server. */
abstract class ServerLoginCommand extends Subcommand {

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "The URL of the server, such as https://config.example; by default that in REVTREE_SERVER.")
    private @Nullable String server;

    @Override
    protected final void run(Output out) {
        String url = server != null ? server : terminal().variable("REVTREE_SERVER");
        if (url == null) {
            throw usage("no server was given; use --server URL, or set REVTREE_SERVER");
        }
        LoginRoutes routes = new LoginRoutes(url);
        LoginFile file = LoginFile.of(routes.server(), terminal());
        if (file == null) {
            throw new CommandFault("there is no folder for your logins; set HOME or XDG_CONFIG_HOME");
        }
        run(routes, file, out);
        if (terminal().variable("REVTREE_TOKEN") != null) {
            note("REVTREE_TOKEN is set, and commands use that token instead of a login");
        }
    }

    /** Does the work of the command. */
    abstract void run(LoginRoutes routes, LoginFile file, Output out);
}
