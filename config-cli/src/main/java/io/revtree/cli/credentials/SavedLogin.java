package io.revtree.cli.credentials;

import io.revtree.cli.terminal.Terminal;
import io.revtree.service.client.Credentials;
import io.revtree.service.client.LoginRoutes;
import io.revtree.service.value.Arguments;
import io.revtree.store.StoreException;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * The token that {@code revtree login} has saved for a server, renewed when it expires. Each request reads the file, so a long
 * command follows a logout or a new login in another shell. Thread-safe.
 */
public final class SavedLogin implements Credentials {

    private final LoginRoutes routes;
    private final @Nullable LoginFile file;
    private final String loginCommand;
    private final InstantSource clock;

    /** Creates the credentials for the URL of a server. They have no token while the user is not logged in there. */
    public SavedLogin(String url, Terminal terminal, InstantSource clock) {
        this.routes = new LoginRoutes(url);
        this.file = LoginFile.of(routes.server(), terminal);
        this.loginCommand = terminal.command() + " login --server " + Arguments.quoted(url);
        this.clock = clock;
    }

    @Override
    public @Nullable String token() {
        Tokens tokens = saved();
        if (tokens != null && tokens.isExpiredAt(clock.instant()) && renew(tokens.access())) {
            tokens = saved();
        }
        return tokens == null ? null : tokens.access();
    }

    private @Nullable Tokens saved() {
        IssuerLogin login = file == null ? null : file.read();
        return login == null ? null : login.tokens();
    }

    @Override
    public boolean renew(String old) {
        LoginFile saved = file;
        if (saved == null) {
            return false;
        }
        saved.locked(() -> {
            IssuerLogin login = saved.read();
            // Another shell may have renewed it while this one waited for the lock.
            if (login != null && login.tokens().access().equals(old)) {
                saved.write(login.with(refreshed(login)));
            }
        });
        Tokens now = saved();
        return now == null || !now.access().equals(old);
    }

    private Tokens refreshed(IssuerLogin login) {
        Tokens old = login.tokens();
        String refresh = old.refresh();
        try {
            return refresh == null
                    ? old
                    : login.issuer().refresh(login.tokenEndpoint(), refresh, login.scope(), clock.instant());
        } catch (IssuerClient.RefusedException e) {
            if (!e.code().equals("invalid_grant")) {
                // Some issuers have other codes for a session that has ended.
                throw new StoreException("your login cannot be renewed: " + e.problem() + "; run " + loginCommand, e);
            }
            return new Tokens(old.access(), null, null); // The session has ended, and the issuer is not asked again.
        }
    }

    @Override
    public String refusal(@Nullable String refused, String reason) {
        if (refused != null) {
            return "no longer accepts your login" + (reason.isEmpty() ? "" : " (" + reason + ")") + "; run "
                    + loginCommand;
        }
        return routes.offers().isEmpty()
                ? Credentials.super.refusal(null, reason)
                : "needs a login; run " + loginCommand + ", or give a token in REVTREE_TOKEN or with --token-file";
    }
}
