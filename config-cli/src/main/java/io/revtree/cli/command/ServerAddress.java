package io.revtree.cli.command;

import io.revtree.cli.credentials.GivenToken;
import io.revtree.cli.credentials.SavedLogin;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.TreeHead;
import io.revtree.service.client.Credentials;
import io.revtree.service.client.LoginRoutes;
import io.revtree.service.client.ServerClient;
import io.revtree.service.value.Arguments;
import io.revtree.store.StoreUrl;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The address of a tree behind a server, with the token that is the login there. */
public final class ServerAddress implements TreeAddress {

    private final String url;
    private final @Nullable String tokenFile;
    private final Terminal terminal;

    /** Null until the first use. A pipe gives its token only once, and {@code edit} connects several times. */
    private @Nullable Credentials credentials;

    ServerAddress(String url, @Nullable String tokenFile, Terminal terminal) {
        this.url = url;
        this.tokenFile = tokenFile;
        this.terminal = terminal;
    }

    @Override
    public TreeConnection open(@Nullable String branch, @Nullable String author, Consumer<String> warnings) {
        ServerClient client = ServerClient.connect(url, credentials(), warnings);
        TreeConnection tree = new TreeConnection(client, branch, client::close);
        try {
            if (branch != null) {
                TreeHead _ = tree.head(); // A store refuses an unknown branch too, whatever the command is.
            }
            return tree;
        } catch (RuntimeException e) {
            tree.close();
            throw e;
        }
    }

    private Credentials credentials() {
        if (credentials == null) {
            Credentials given = GivenToken.of(tokenFile, terminal);
            credentials = given != null ? given : new SavedLogin(url, terminal, InstantSource.system());
        }
        return credentials;
    }

    /** Asks the server for the owner of the token, which works without any rights. */
    public LoginRoutes.Caller caller() {
        return new LoginRoutes(url).caller(credentials());
    }

    /** Returns the means of the login in words. */
    public String login() {
        if (credentials().token() == null) {
            return StoreUrl.parse(url).optionNames().contains("cert") ? "the client certificate" : "none";
        }
        if (credentials() instanceof SavedLogin) {
            return "the token of revtree login";
        }
        return "the token in " + (tokenFile == null ? "REVTREE_TOKEN" : tokenFile);
    }

    @Override
    public StoreAddress store() {
        String token = credentials().token();
        return new StoreAddress(token == null ? url : StoreUrls.withOption(url, "token", StoreUrl.encode(token)));
    }

    @Override
    public String options() {
        return "--server " + Arguments.quoted(url)
                + (tokenFile == null ? "" : " --token-file " + Arguments.quoted(tokenFile));
    }
}
