package io.revtree.store.redis;

import io.revtree.store.StoreException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Check of a server's configuration, which refuses a server that cannot keep a tree as the URL demands. */
final class ConfigurationCheck {

    private final RedisSettings settings;
    private final RedisFaults faults;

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
            checkEviction(channel);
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

    private void checkEviction(CommandChannel channel) {
        String server = channel.client().server();
        List<@Nullable Object> replies = channel.send(
                List.of(Command.of("CONFIG", "GET", "maxmemory-policy"), Command.of("INFO", "memory")),
                settings.requestTimeout());
        String policy = replies.get(0) instanceof List<?> setting && setting.size() == 2
                ? Command.text(setting.get(1))
                : policyIn(Command.text(replies.get(1)));
        if (policy.isEmpty() && !settings.evictionChecked()) {
            throw faults.hidesEviction(server, replies.get(1));
        }
        if (!policy.isEmpty() && !policy.equals("noeviction") && !policy.startsWith("volatile-")) {
            throw faults.evicts(server, policy);
        }
    }

    private static String policyIn(String info) {
        return info.lines()
                .filter(line -> line.startsWith("maxmemory_policy:"))
                .map(line -> line.substring(line.indexOf(':') + 1))
                .findFirst()
                .orElse("");
    }
}
