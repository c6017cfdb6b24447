package io.revtree.cli.credentials;

import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.service.client.Credentials;
import io.revtree.service.text.InputException;
import io.revtree.service.text.TextInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The token in {@code --token-file} or {@code REVTREE_TOKEN}. */
public final class GivenToken {

    /** The characters that the header of a request can have, without spaces. */
    static final Pattern TOKEN = Pattern.compile("[!-~]+");

    private GivenToken() {}

    /**
     * Returns the token that the user has given; null if there is none. A file is read for each request, since Kubernetes
     * replaces it while a command runs. A pipe gives its token only once.
     *
     * @param file the value of {@code --token-file}
     */
    public static @Nullable Credentials of(@Nullable String file, Terminal terminal) {
        if (file == null) {
            String variable = terminal.variable("REVTREE_TOKEN");
            return variable == null ? null : fixed(checked(variable, "REVTREE_TOKEN"));
        }
        String first = read(file, terminal);
        boolean isFile = !file.equals("-") && !file.matches("/dev/(stdin|fd/.*)") && Files.isRegularFile(Path.of(file));
        return isFile ? following(file, first, terminal) : fixed(first);
    }

    /** Keeps the last token while the file has none. A script may delete the file once its command runs. */
    private static Credentials following(String file, String first, Terminal terminal) {
        AtomicReference<String> last = new AtomicReference<>(first);
        return () -> {
            try {
                last.set(read(file, terminal));
            } catch (CommandFault | InputException | UsageFault e) {
                // The server decides whether the last one still holds.
            }
            return last.get();
        };
    }

    private static Credentials fixed(String token) {
        return () -> token;
    }

    private static String read(String file, Terminal terminal) {
        return checked(TextInput.read(file, terminal.in()), file);
    }

    /** Returns the token without the line ends that editors and shells add. */
    private static String checked(String text, String source) {
        if (!TOKEN.matcher(text.strip()).matches()) {
            throw new UsageFault(source + " must hold one token, as revtree token has printed it, and nothing else");
        }
        return text.strip();
    }
}
