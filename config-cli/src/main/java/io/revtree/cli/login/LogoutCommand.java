package io.revtree.cli.login;

import io.revtree.cli.credentials.IssuerLogin;
import io.revtree.cli.credentials.LoginFile;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.service.client.LoginRoutes;
import io.revtree.service.text.Text;
import io.revtree.store.StoreException;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** The command {@code revtree logout}. */
@Command(description = {"Delete your login at a server.", "The issuer is asked to revoke it."})
public final class LogoutCommand extends ServerLoginCommand {

    /** Creates the command, whose options picocli sets. */
    public LogoutCommand() {}

    @Override
    void run(LoginRoutes routes, LoginFile file, Output out) {
        if (!file.exists()) {
            note("you are not logged in at " + routes.server());
            return;
        }
        file.locked(() -> {
            IssuerLogin login = readIfSound(file);
            file.write(null);
            if (login != null) {
                revoke(login);
            }
        });
        landed("the login is deleted");
        out.line("logged out of " + routes.server());
    }

    private @Nullable IssuerLogin readIfSound(LoginFile file) {
        try {
            return file.read();
        } catch (CommandFault e) {
            note("the login cannot be used, so it is not revoked at its issuer; end the session there");
            return null;
        }
    }

    private void revoke(IssuerLogin login) {
        URI endpoint = login.revocationEndpoint();
        String refresh = login.tokens().refresh();
        try {
            if (endpoint != null && refresh != null) {
                login.issuer().revoke(endpoint, refresh);
            }
        } catch (StoreException e) {
            note("the login is not revoked, so end the session at its issuer: "
                    + Text.plain(String.valueOf(e.getMessage())));
        }
    }
}
