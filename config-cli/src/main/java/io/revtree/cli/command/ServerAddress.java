package io.revtree.cli.command;

import io.revtree.cli.client.ServerClient;
import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.TextInput;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.service.TreeHead;
import io.revtree.service.value.Arguments;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The address of a tree behind a server, with the token that is the login there. */
final class ServerAddress implements TreeAddress {

    /** The characters that the header of a request can have, without spaces. */
    private static final Pattern TOKEN = Pattern.compile("[!-~]+");

    private final String url;
    private final @Nullable String tokenFile;
    private final Terminal terminal;

    /** The token once it is read. A pipe gives it only once, and {@code edit} connects several times. */
    private @Nullable String token;

    ServerAddress(String url, @Nullable String tokenFile, Terminal terminal) {
        this.url = url;
        this.tokenFile = tokenFile;
        this.terminal = terminal;
    }

    @Override
    public TreeConnection open(@Nullable String branch, @Nullable String author, Consumer<String> warnings) {
        if (token == null) {
            token = readToken();
        }
        ServerClient client = ServerClient.connect(url, token, warnings);
        TreeConnection tree = new TreeConnection(client, branch, client::close);
        try {
            if (branch != null) {
                TreeHead unused = tree.head(); // A store refuses an unknown branch too, whatever the command is.
            }
            return tree;
        } catch (RuntimeException e) {
            tree.close();
            throw e;
        }
    }

    /** Returns the token without the line ends that editors and shells add; null if none is given. */
    private @Nullable String readToken() {
        String text = tokenFile == null ? terminal.variable("REVTREE_TOKEN") : TextInput.read(tokenFile, terminal.in());
        if (text != null && !TOKEN.matcher(text.strip()).matches()) {
            throw new UsageFault(Objects.requireNonNullElse(tokenFile, "REVTREE_TOKEN")
                    + " must hold one token, as revtree token has printed it, and nothing else");
        }
        return text == null ? null : text.strip();
    }

    @Override
    public String options() {
        return "--server " + Arguments.quoted(url)
                + (tokenFile == null ? "" : " --token-file " + Arguments.quoted(tokenFile));
    }
}
