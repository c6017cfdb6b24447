package io.revtree.store.redis;

import io.revtree.store.StoreException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Check of a server's configuration, which refuses a server that cannot keep a tree as the URL demands, and warns once of one that loses commits in a crash. */
final class ConfigurationCheck {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.settings");

    private final RedisSettings settings;
    private final RedisFaults faults;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    ConfigurationCheck(RedisSettings settings, RedisFaults faults) {
        this.settings = settings;
        this.faults = faults;
    }

    /**
     * Checks a server, and closes the client if the server is refused.
     *
     * @throws StoreException if the server may evict keys, or cannot acknowledge writes as the option {@code ack} demands
     */
    void check(NodeClient client) {
        try (CommandChannel channel = client.openChannel()) {
            checkSettings(channel);
            AckRequirement ack = settings.ack();
            if (ack != null
                    && channel.send(List.of(ack.probe()), settings.requestTimeout())
                                    .get(0)
                            instanceof ErrorReply error) {
                throw faults.cannotAcknowledge(client.server(), ack, error);
            }
        } catch (RequestFailedException e) {
            client.close();
            throw faults.reading(e);
        } catch (StoreException e) {
            client.close();
            throw e;
        }
    }

    private void checkSettings(CommandChannel channel) {
        String server = channel.client().server();
        List<@Nullable Object> replies = channel.send(
                List.of(
                        Command.of("CONFIG", "GET", "maxmemory-policy"),
                        Command.of("INFO", "memory"),
                        Command.of("INFO", "persistence"),
                        Command.of("CONFIG", "GET", "appendfsync")),
                settings.requestTimeout());
        String policy = settingIn(replies.get(0), policyIn(Command.text(replies.get(1))));
        if (policy.isEmpty() && !settings.evictionChecked()) {
            throw faults.hidesEviction(server, replies.get(1));
        }
        if (!policy.isEmpty() && !policy.equals("noeviction") && !policy.startsWith("volatile-")) {
            throw faults.evicts(server, policy);
        }
        String loss = lossInACrash(Command.text(replies.get(2)), settingIn(replies.get(3), "always"));
        if (loss != null && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "Redis at {} has {}; run CONFIG SET appendonly yes, CONFIG SET appendfsync always, and CONFIG REWRITE",
                    server,
                    loss);
        }
    }

    private @Nullable String lossInACrash(String persistence, String appendfsync) {
        // Redis reports the file as off while it loads it.
        if (persistence.contains("aof_enabled:0") && !persistence.contains("loading:1")) {
            return "no append-only file, so a crash loses all commits since its last snapshot";
        }
        AckRequirement ack = settings.ack();
        boolean waitsForDisk = appendfsync.equals("always") || (ack != null && ack.aof());
        return waitsForDisk ? null : "appendfsync " + appendfsync + ", so a crash can lose the last commits";
    }

    /** Returns the value in a reply to {@code CONFIG GET}, which many users may not run. */
    private static String settingIn(@Nullable Object reply, String otherwise) {
        return reply instanceof List<?> setting && setting.size() == 2 ? Command.text(setting.get(1)) : otherwise;
    }

    private static String policyIn(String info) {
        return info.lines()
                .filter(line -> line.startsWith("maxmemory_policy:"))
                .map(line -> line.substring(line.indexOf(':') + 1))
                .findFirst()
                .orElse("");
    }
}
