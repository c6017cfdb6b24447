package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.Keyring;
import io.revtree.Schema;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the callers for whom a server uses its private key, and of keys and marks that others change while it runs. */
class ServersKeyTest {

    private static final String OLT = "/v1/tree/devices/olt-01";
    private static final String JSON = "application/json";

    private final Path folder;
    private final ServedNetwork network;
    private final String admin;
    private final String writer;

    ServersKeyTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        admin = "Bearer " + tokens.add("ada", Role.ADMIN);
        writer = "Bearer " + tokens.add("anna", Role.WRITE);
        network = new ServedNetwork(
                ServedNetwork.memory(),
                store -> ServedNetwork.createWithSecrets(store, folder),
                builder -> builder.tokens(tokens));
        setSecret("", "hunter2");
    }

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<String> send(String caller, String method, String target, String body) {
        return network.send(method, target, body.isEmpty() ? "" : JSON, body, "Authorization", caller);
    }

    private void setSecret(String query, String value) {
        assertThat(network.patch(OLT + query, "{\"snmp_community\": \"" + value + "\"}", "Authorization", writer)
                        .body())
                .contains("\"committed\"");
    }

    private String revealed() {
        return send(admin, "GET", OLT + "?reveal=true", "").body();
    }

    private static Schema marked(Keyring keys) {
        return Schema.builder(Network.getDefaultInstance())
                .secret(Device.getDescriptor().getFullName() + ".snmp_community")
                .sealWith(keys.publicKey())
                .build();
    }

    private void rekeyByAnotherRoot() {
        Keyring keys = Keyring.read(folder.resolve("tree.key")).withNewKey();
        try (ConfigRoot other =
                ConfigRoot.builder(network.store, marked(keys)).keyring(keys).open(Network.getDefaultInstance())) {
            other.upgradeSchema("rekey");
        }
    }

    @Test
    void anImportOfAnEqualPlainValueIsAChangeForAWriterAlone() {
        String whole = send(admin, "GET", "/v1/tree?depth=all&reveal=true", "").body();

        assertThat(send(admin, "PUT", "/v1/tree?depth=all", whole).body()).contains("\"unchanged\"");
        assertThat(send(writer, "PUT", "/v1/tree?depth=all", whole).body()).contains("\"committed\"");
    }

    @Test
    void aTextOfARetiredKeyIsSealedAnewForAnAdminAlone() {
        network.root.tag("old");
        setSecret("", "hunter4");
        rekeyByAnotherRoot();
        assertThat(revealed()).contains("hunter4");

        String restore = "/v1/restore?path=/devices/olt-01&rev=old";
        assertThat(send(writer, "POST", restore, "").body()).contains("\"rule\":\"secret\"");
        assertThat(send(admin, "POST", restore, "").body()).contains("\"committed\"");
        assertThat(revealed()).contains("hunter2");
    }

    @Test
    void errorsQuoteNoSecretOfABranchThatAloneHasMarks() {
        try (ServedNetwork plain = new ServedNetwork()) {
            plain.root.branch("marked", "main");
            try (ConfigRoot other = ConfigRoot.builder(plain.store, marked(Keyring.read(folder.resolve("tree.key"))))
                    .branch("marked")
                    .open(Network.getDefaultInstance())) {
                other.upgradeSchema("mark");
            }
            String node = "{\"id\": \"olt-01\", \"vlan\": \"7 snmp_community=4711\"}";
            String edit = "{\"edits\": [{\"op\": \"%s\", \"path\": \"/devices/olt-01\", \"value\": %s}]}";

            assertThat(List.of(
                            plain.send("PUT", OLT + "?branch=marked", JSON, node),
                            plain.send("PUT", OLT + "?branch=marked&field=snmp_community", JSON, "x4711"),
                            plain.patch(OLT + "?branch=marked", node),
                            plain.send("POST", "/v1/parse?branch=marked&path=/devices/olt-01", JSON, node),
                            plain.send("POST", "/v1/commits?branch=marked", JSON, edit.formatted("put", node)),
                            plain.send(
                                    "POST",
                                    "/v1/commits?branch=marked",
                                    JSON,
                                    edit.formatted("assign", "[\"snmp_community:4711\"]"))))
                    .allSatisfy(answer -> {
                        assertThat(answer.statusCode()).isIn(400, 422);
                        assertThat(answer.body()).doesNotContain("4711");
                    });
            assertThat(plain.get("/v1/find?at=marked&pattern=/devices/*&where=snmp_community=x")
                            .body())
                    .contains("is a secret", "\"secret\":true");
        }
    }
}
