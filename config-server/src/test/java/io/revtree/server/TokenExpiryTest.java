package io.revtree.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.server.login.Caller;
import io.revtree.server.login.ChangingFile;
import io.revtree.server.login.TokenList;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests tokens that expire and rotate. */
class TokenExpiryTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2030-01-01T00:00:00Z"));
    private final Path file;
    private final TokenList list;
    private final TokenFile served;

    TokenExpiryTest(@TempDir Path folder) {
        file = folder.resolve("tokens");
        list = new TokenList(file, this::now);
        served = new TokenFile(file, this::now);
    }

    private Instant now() {
        return requireNonNull(now.get());
    }

    private void passAnHour() {
        now.set(now().plus(HOUR));
    }

    @Test
    void expiryEndsEveryKindOfLoginWithoutAChangeOfTheFile() throws IOException {
        String token = list.add("anna b", Role.READ, HOUR, Duration.ZERO);
        List<Caller> callers = List.of(requireNonNull(served.withToken(token)), requireNonNull(served.named("anna b")));
        try (ServedNetwork network = new ServedNetwork(builder -> builder.tokens(served))) {
            Supplier<HttpResponse<String>> request =
                    () -> network.send("GET", "/v1/caller", "", "", "Authorization", "Bearer " + token);
            assertThat(request.get().statusCode()).isEqualTo(200);
            assertThat(callers).allMatch(Caller::isLoggedIn);

            passAnHour();

            assertThat(request.get().statusCode()).isEqualTo(401);
            assertThat(request.get().body()).contains("expired at 2030-01-01T01:00:00Z", "revtree token");
            assertThat(callers).noneMatch(Caller::isLoggedIn);
            assertThat(served.withToken(token)).isNull();
            assertThat(served.named("anna b")).isNull();
        }
    }

    @Test
    void aRotationNeitherProlongsNorRaisesOldTokensAndTheirLinesGo() throws IOException {
        String first = list.add("a", Role.ADMIN, HOUR, Duration.ZERO);
        String second = list.add("a", Role.READ, null, HOUR.multipliedBy(2));
        list.add("a", Role.WRITE, null, HOUR.multipliedBy(2));
        assertThat(requireNonNull(served.withToken(first)).role()).isEqualTo(Role.READ);
        assertThat(requireNonNull(served.named("a")).role()).isEqualTo(Role.WRITE);

        passAnHour();
        assertThat(served.withToken(first)).isNull();
        assertThat(served.withToken(second)).isNotNull();
        passAnHour();
        assertThat(served.withToken(second)).isNull();

        assertThat(served.remove("b")).isFalse();
        served.add("b", Role.READ);
        assertThat(Files.readAllLines(file))
                .filteredOn(line -> !line.startsWith("#revtree:series"))
                .hasSize(2);
    }

    @Test
    void aReplacementOrRemovalRevokesOldTokensToo() throws IOException {
        served.add("a", Role.READ);
        list.add("a", Role.READ, HOUR, HOUR);
        served.add("a", Role.READ);
        assertThat(Files.readAllLines(file)).hasSize(1);

        list.add("a", Role.READ, HOUR, HOUR);
        assertThat(served.remove("a")).isTrue();
        assertThat(file).isEmptyFile();
    }

    @Test
    void aLargeFileIsReadTwiceForEachChange() throws IOException {
        Files.write(file, new byte[100_000]);
        AtomicLong nanos = new AtomicLong();
        AtomicInteger reads = new AtomicInteger();
        ChangingFile<Integer> large = new ChangingFile<>(file, nanos::get, isNew -> reads.incrementAndGet());

        assertThat(List.of(large.get(), large.get())).containsOnly(1);
        Files.write(file, new byte[100_001]);
        assertThat(List.of(large.get(), large.get())).containsOnly(2);
        nanos.set(HOUR.toNanos());
        assertThat(List.of(large.get(), large.get())).containsOnly(3);
    }
}
