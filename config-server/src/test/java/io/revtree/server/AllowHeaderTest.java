package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllowHeaderTest {

    private static final List<String> PATHS = List.of(
            "/v1/tree/devices/none",
            "/v1/commits",
            "/v1/commits/main",
            "/v1/tags/none",
            "/v1/branches/none",
            "/v1/merge",
            "/v1/log",
            "/v1/schema",
            "/v1/watch",
            "/v1/login",
            "/v1/caller",
            "/v1/store/limits");

    @Test
    void aRefusedMethodIsAnsweredWithExactlyThoseThatAreNot() {
        try (ServedNetwork network = new ServedNetwork()) {
            for (String path : PATHS) {
                List<String> taken = new ArrayList<>();
                for (String method : List.of("GET", "HEAD", "PUT", "PATCH", "POST", "DELETE")) {
                    if (network.send(method, path, "", "").statusCode() != 405) {
                        taken.add(method);
                    }
                }

                HttpResponse<String> refused = network.send("PROPFIND", path, "", "");

                assertThat(refused.statusCode()).as(path).isEqualTo(405);
                assertThat(refused.headers().firstValue("Allow")).as(path).hasValue(String.join(", ", taken));
            }
        }
    }
}
