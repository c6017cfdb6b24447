package io.revtree.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.server.Role;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionLimitTest {

    @Test
    void theSessionsOfOneIssuerPushOutOnlyEachOther() {
        Sessions sessions = new Sessions();
        Caller anna = new Caller("anna", Role.READ, false);
        String own = sessions.begin(anna);
        String ofCorp = sessions.begin("corp", () -> anna);

        List<String> many = Stream.generate(() -> sessions.begin("github", () -> anna))
                .limit(10_000)
                .toList();

        assertThat(List.of(own, ofCorp)).allMatch(sessions::has);
        assertThat(many.stream().filter(cookie -> !sessions.has(cookie))).containsExactly(many.get(0), many.get(1));
    }
}
