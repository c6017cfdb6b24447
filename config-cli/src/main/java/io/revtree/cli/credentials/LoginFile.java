package io.revtree.cli.credentials;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.text.Text;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The file with the user's login at one server, in {@code revtree/logins} of the folder for settings. Only its owner can read
 * it. It is replaced in one step, so readers need no lock. Thread-safe.
 *
 * <p>A keychain would need native code for three platforms, and server machines have none.
 */
public final class LoginFile {

    /** A process cannot wait for a lock on a file that one of its own threads holds. */
    private static final Object THREADS = new Object();

    private final String server;
    private final Path folder;
    private final String name;

    private LoginFile(String server, Path folder) {
        this.server = server;
        this.folder = folder;
        this.name =
                UUID.nameUUIDFromBytes(server.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /**
     * Returns the file for a server; null if no variable names a folder for settings.
     *
     * @param server the URL of the server without options
     */
    public static @Nullable LoginFile of(String server, Terminal terminal) {
        try {
            Path settings = settingsFolder(terminal);
            return settings == null
                    ? null
                    : new LoginFile(server, settings.resolve("revtree").resolve("logins"));
        } catch (InvalidPathException e) {
            return null; // A command may need no login at all.
        }
    }

    private static @Nullable Path settingsFolder(Terminal terminal) {
        String settings = terminal.variable("XDG_CONFIG_HOME");
        if (settings != null && Path.of(settings).isAbsolute()) { // a relative one could lead into a checkout
            return Path.of(settings);
        }
        String home = terminal.variable("HOME") != null ? terminal.variable("HOME") : terminal.variable("USERPROFILE");
        return home == null ? null : Path.of(home, ".config");
    }

    private Path path() {
        return folder.resolve(name + ".json");
    }

    /** Returns whether there is a file, which may be damaged. */
    public boolean exists() {
        return Files.exists(path());
    }

    /** Returns the login; null if there is none. */
    public @Nullable IssuerLogin read() {
        try {
            if (isPosix()
                    && !PosixFilePermissions.toString(Files.getPosixFilePermissions(path()))
                            .endsWith("------")) {
                throw unusable("is open to other users");
            }
            JsonObject json = JsonParser.parseString(Files.readString(path())).getAsJsonObject();
            if (!text(json, "server").equals(server)) {
                throw unusable("belongs to another server");
            }
            return login(json);
        } catch (IOException e) {
            if (!exists()) {
                return null;
            }
            throw unusable("cannot be read (" + Text.reason(e) + ")");
        } catch (JsonParseException
                | IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException
                | DateTimeException e) {
            throw unusable("is damaged");
        }
    }

    private CommandFault unusable(String problem) {
        return new CommandFault(
                "the login at " + server + " in " + path() + " " + problem + "; revtree login replaces it");
    }

    private static IssuerLogin login(JsonObject json) {
        String revocation = textOrNull(json, "revocation_endpoint");
        String expiry = textOrNull(json, "expiry");
        String access = text(json, "access_token");
        if (!GivenToken.TOKEN.matcher(access).matches()) {
            throw new JsonParseException("access_token");
        }
        return new IssuerLogin(
                new IssuerClient(
                        text(json, "issuer"),
                        text(json, "client"),
                        textOrNull(json, "ca_file"),
                        textOrNull(json, "client_secret"),
                        Boolean.parseBoolean(textOrNull(json, "takes_id_token"))),
                URI.create(text(json, "token_endpoint")),
                revocation == null ? null : URI.create(revocation),
                textOrNull(json, "scope"),
                new Tokens(access, expiry == null ? null : Instant.parse(expiry), textOrNull(json, "refresh_token")));
    }

    private static String text(JsonObject json, String member) {
        String text = textOrNull(json, member);
        if (text == null) {
            throw new JsonParseException(member);
        }
        return text;
    }

    private static @Nullable String textOrNull(JsonObject json, String member) {
        JsonElement value = json.get(member);
        return value == null || value.isJsonNull() ? null : value.getAsString();
    }

    private JsonObject json(IssuerLogin login) {
        JsonObject json = new JsonObject();
        json.addProperty("server", server);
        json.addProperty("issuer", login.issuer().url());
        json.addProperty("client", login.issuer().id());
        json.addProperty("ca_file", login.issuer().caFile());
        json.addProperty("client_secret", login.issuer().secret());
        json.addProperty("takes_id_token", login.issuer().takesIdToken());
        json.addProperty("scope", login.scope());
        json.addProperty("token_endpoint", login.tokenEndpoint().toString());
        json.addProperty("revocation_endpoint", Objects.toString(login.revocationEndpoint(), null));
        json.addProperty("access_token", login.tokens().access());
        json.addProperty("expiry", Objects.toString(login.tokens().expiry(), null));
        json.addProperty("refresh_token", login.tokens().refresh());
        return json;
    }

    /** Replaces the login; null deletes it. The caller is within {@link #locked}. */
    public void write(@Nullable IssuerLogin login) {
        try {
            if (login == null) {
                Files.deleteIfExists(path());
                return;
            }
            Path draft = Files.createTempFile(folder, name, ".tmp"); // for its owner alone from the start
            try {
                Files.writeString(draft, json(login) + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
                Files.move(draft, path(), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw notWritten(e);
        }
    }

    /** Runs a change while no other shell changes the login. An issuer may take a refresh token only once. */
    public void locked(Runnable change) {
        synchronized (THREADS) {
            try {
                Files.createDirectories(folder);
                if (isPosix()) {
                    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
                }
                try (FileChannel lock = FileChannel.open(
                        folder.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                    FileLock _ = lock.lock(); // ends with the channel
                    change.run();
                }
            } catch (IOException e) {
                throw notWritten(e);
            }
        }
    }

    private boolean isPosix() {
        return folder.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private CommandFault notWritten(IOException e) {
        return new CommandFault(
                "the login cannot be changed in " + folder + " (" + Text.reason(e)
                        + "); set XDG_CONFIG_HOME to a folder of your own",
                e);
    }
}
