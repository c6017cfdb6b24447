package io.revtree.server.policy;

import io.revtree.Region;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.service.access.Patterns;
import io.revtree.service.notify.EventKind;
import io.revtree.service.notify.EventReceiver;
import io.revtree.service.notify.Webhook;
import io.revtree.service.yaml.YamlText;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;

/** Reader for the file of {@code serve --notify}. It finds all mistakes in one pass, and quotes no URL and no secret. */
public final class ReceiversReader {

    private static final String RECEIVER = "{url-file: ops.url, secret-file: ops.secret, events: [rollback]}";
    private static final List<String> KEYS =
            List.of("url-file", "url", "secret-file", "secret", "events", "paths", "paths-for", "format");
    private static final List<String> FILE_KEYS = List.of("page", "receivers");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /** A slip in the YAML can turn a secret or a URL into a key or another value, which an error quotes. */
    private static final Pattern SECRET = Pattern.compile("(whsec_|://)(?!config\\.example)[\\w+/\\[][^\\s;]*");

    private static final int RECEIVERS_MAX = 32;
    private static final int URL_CHARS_MAX = 2_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Path file;
    private final Patterns patterns;
    private final List<EventReceiver> receivers = new ArrayList<>();

    private ReceiversReader(Path file, Patterns patterns) {
        this.file = file;
        this.patterns = patterns;
    }

    /** Reads a file, or throws an exception with a line for each mistake. */
    public static List<EventReceiver> read(Path file, Patterns patterns) throws IOException {
        Problems problems = new Problems(file);
        ReceiversReader reader = new ReceiversReader(file, patterns);
        try {
            YamlText yaml = new YamlText(
                    AccessText.read(file).decode(), "write page and receivers", "remove the line with ---");
            reader.readFile(new Value("the file", yaml.parse(), yaml.positions(), problems));
        } catch (InvalidJsonException e) {
            problems.add(e.line(), e.problem());
        }
        if (problems.reports() > 0) {
            throw new IOException(
                    SECRET.matcher(String.join("\n", problems.exception().problems()))
                            .replaceAll("$1…"));
        }
        return List.copyOf(reader.receivers);
    }

    private void readFile(Value whole) {
        Map<String, Value> keys = whole.members(
                "{page: \"https://config.example\", receivers: {ops: " + RECEIVER + "}}", FILE_KEYS, FILE_KEYS);
        if (keys == null) {
            return;
        }
        URI page = Value.optional(keys.get("page"), ReceiversReader::page);
        Value all = keys.get("receivers");
        Map<String, Value> named = all == null ? null : all.members("{ops: " + RECEIVER + "}");
        if (named != null && named.size() > RECEIVERS_MAX) {
            whole.refuse("there are more than " + RECEIVERS_MAX + " receivers; let one of them pass the events on");
        } else if (named != null) {
            named.forEach((name, value) -> readReceiver(name, value.called("the receiver " + name), page));
        }
    }

    private void readReceiver(String name, Value value, @Nullable URI page) {
        if (!NAME.matcher(name).matches()) {
            value.refuse(
                    "the name of a receiver has up to 64 letters, digits, dots, hyphens and underscores, and begins with a letter or a digit");
        }
        Map<String, Value> keys = value.members(RECEIVER, List.of("events"), KEYS);
        if (keys == null) {
            return;
        }
        boolean isSlack = "slack".equals(Value.optional(keys.get("format"), ReceiversReader::format));
        URI url = inlineOrFile(value, keys, "url", true, ReceiversReader::url);
        List<SecretKey> secrets = inlineOrFile(
                value,
                keys,
                "secret",
                !isSlack,
                text -> Stream.of(text.split("\\s+", -1)).map(Webhook::key).toList());
        Value events = keys.get("events");
        List<EventKind> kinds = events == null
                ? List.of()
                : Value.each(events.atLeastOne("name a kind, or remove the receiver"), ReceiversReader::kind);
        Value paths = keys.get("paths");
        Set<EventKind> filtered = filtered(paths, keys.get("paths-for"), kinds);
        Region region = paths == null
                ? Region.ALL
                : patterns.region(
                        Value.each(paths.atLeastOne("name a pattern, or remove it for all commits"), this::pattern));
        if (url != null && page != null) {
            receivers.add(new EventReceiver(
                    name,
                    Set.copyOf(kinds),
                    region,
                    filtered,
                    new Webhook(url, secrets == null ? List.of() : secrets, isSlack, page, TIMEOUT)));
        }
    }

    /** Returns the kinds of events that the paths select. */
    private static Set<EventKind> filtered(@Nullable Value paths, @Nullable Value named, List<EventKind> events) {
        if (named == null) {
            if (paths != null && !events.contains(EventKind.COMMIT)) {
                paths.refuse(
                        "paths selects only commits by default; add commit to events, or add paths-for: [proposal, rollback]");
            }
            return Set.of(EventKind.COMMIT);
        }
        List<EventKind> kinds = Value.each(named.atLeastOne("name a kind, or remove it"), ReceiversReader::kind);
        if (paths == null) {
            named.refuse("paths-for needs paths; add patterns, or remove it");
        } else if (kinds.contains(EventKind.HALT) || kinds.contains(EventKind.BRAKE)) {
            named.refuse(
                    "a halt or a brake also holds back targets that it does not name; write commit, proposal, ready, comment or rollback");
        } else if (!kinds.isEmpty() && kinds.stream().noneMatch(events::contains)) {
            named.refuse("paths-for names none of the receiver's events; name one, or remove it with paths");
        }
        return Set.copyOf(kinds);
    }

    /** Returns the value of {@code KEY}, or that in the file {@code KEY-file}; null if it is absent or has a problem. */
    private <T> @Nullable T inlineOrFile(
            Value receiver, Map<String, Value> keys, String key, boolean isRequired, Function<String, T> parser) {
        Value inline = keys.get(key);
        Value name = keys.get(key + "-file");
        if (inline != null && name != null) {
            name.refuse(receiver.name() + " has both " + key + " and " + key + "-file; remove one");
        } else if (inline == null && name == null && isRequired) {
            receiver.refuse(receiver.name() + " lacks " + key + "; add it, or " + key + "-file");
        }
        return name == null
                ? Value.optional(inline, text -> parser.apply(text.strip()))
                : name.parsed(text -> parser.apply(content(text)));
    }

    private String content(String name) {
        if (name.contains("://") || name.startsWith("whsec_")) {
            throw new IllegalArgumentException("this is not the name of a file; remove -file from the key");
        }
        try {
            return AccessText.read(file.resolveSibling(name)).decode().strip();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private String pattern(String text) {
        patterns.checkGranted(text);
        return text;
    }

    private static String format(String text) {
        if (!text.equals("json") && !text.equals("slack")) {
            throw new IllegalArgumentException("there is no format " + text + "; write json or slack");
        }
        return text;
    }

    private static EventKind kind(String text) {
        return Stream.of(EventKind.values())
                .filter(kind -> kind.word().equals(text))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("there is no kind of event " + text
                        + "; write commit, proposal, ready, comment, rollback, halt or brake"));
    }

    private static URI page(String text) {
        URI page = url(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
        if (page.getRawQuery() != null || page.getRawFragment() != null) {
            throw new IllegalArgumentException("page is the base of all links, so it cannot have a query or a fragment;"
                    + " remove the part from ? or # on");
        }
        return page;
    }

    private static URI url(String text) {
        try {
            URI url = new URI(new URI(text).toASCIIString());
            if (url.getRawUserInfo() != null) {
                throw new IllegalArgumentException(
                        "a login in a URL is not sent; remove it, and let the receiver check the signature");
            } else if (url.toString().length() > URL_CHARS_MAX) {
                throw new IllegalArgumentException(
                        "the URL has more than " + URL_CHARS_MAX + " characters; shorten it");
            } else if (("https".equals(url.getScheme()) || "http".equals(url.getScheme()))
                    && url.getHost() != null
                    && url.getPort() <= 0xffff) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Its message quotes the URL.
        }
        throw new IllegalArgumentException(
                "this is not a URL; write https:// or http://, a host without underscores, and any port and path");
    }
}
