package io.revtree.server.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.protobuf.Empty;
import io.revtree.ConfigRoot;
import io.revtree.internal.bridge.Bridge;
import io.revtree.server.Role;
import io.revtree.service.access.Identity;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SessionLimitTest {

    private static final Map<String, String> CONTENT = Map.of("token", "t");

    private final KvStore store = KvStores.open("memory:" + UUID.randomUUID());
    private final ConfigRoot root = ConfigRoot.create(store, Empty.getDefaultInstance());
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final SessionStore records = new SessionStore(Bridge.CORE.sessions(root), () -> now);
    private int cookies;

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private static Identity user(String issuer, String name) {
        return new Identity(issuer + ":" + name, Identity.Ceiling.WRITE, issuer, Set.of(), Map.of());
    }

    /** Stores a session a second after the last one, in the same shard. */
    private SessionRecord create(String issuer, String name) {
        do {
            cookies++;
        } while (!SealedSession.id("c" + cookies).startsWith("0"));
        now = now.plusSeconds(1);
        return records.create("c" + cookies, user(issuer, name), CONTENT);
    }

    @Test
    void theSessionsOfOneIssuerPushOutOnlyEachOther() {
        Sessions sessions = new Sessions(records, token -> fail("no token is looked up"), (record, content) -> null);
        String own = sessions.begin(new Caller("anna", Role.READ, false), null);
        String ofCorp = sessions.begin(new Caller(user("corp", "anna"), () -> true), null);

        List<String> many = Stream.generate(() -> sessions.begin(new Caller(user("github", "job"), () -> true), null))
                .limit(10_000)
                .toList();

        assertThat(List.of(own, ofCorp)).allMatch(sessions::has);
        assertThat(many.stream().filter(cookie -> !sessions.has(cookie))).containsExactly(many.get(0), many.get(1));
    }

    @Test
    void aFullStoreDropsTheOldestOfTheIssuerAndTheUserWithTheMost() {
        List<SessionRecord> kept = List.of(create("corp", "anna"), create("corp", "anna"), create("github", "early"));
        SessionRecord dropped = create("github", "twice");
        create("github", "twice");
        for (int i = 5; i <= SessionStore.SHARD_SESSIONS_MAX; i++) {
            create("github", "job" + i);
        }

        assertThat(kept).allMatch(record -> CONTENT.equals(record.read()));
        assertThat(dropped.read()).isNull();
        assertThat(Bridge.CORE.sessions(root).list("")).hasSize(SessionStore.SHARD_SESSIONS_MAX);
    }

    @Test
    void aSessionEndsAfterThirtyDaysWithoutUse() {
        SessionRecord used = create("corp", "anna");
        SessionRecord idle = create("corp", "ben");
        for (int i = 0; i < 2; i++) {
            now = now.plus(Duration.ofDays(16));
            assertThat(used.read()).isEqualTo(CONTENT);
        }

        assertThat(idle.read()).isNull();
        create("corp", "carl");
        assertThat(Bridge.CORE.sessions(root).list("")).hasSize(2);
    }

    @Test
    void aRecordOpensOnlyWholeAndWithItsCookie() {
        byte[] value = SealedSession.seal("cookie", new SealedSession.Header(1, 2, 3), CONTENT);

        assertThat(SealedSession.open("cookie", value)).isEqualTo(CONTENT);
        assertThat(SealedSession.open("other", value)).isNull();
        for (int i = 0; i < value.length; i++) {
            byte[] changed = value.clone();
            changed[i] ^= 1;
            assertThat(SealedSession.open("cookie", changed)).isNull();
            assertThat(SealedSession.open("cookie", Arrays.copyOf(value, i))).isNull();
        }
    }
}
