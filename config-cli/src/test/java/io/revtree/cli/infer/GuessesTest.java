package io.revtree.cli.infer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.LikelySecrets;
import io.revtree.service.shape.ValueOrigin;
import io.revtree.service.shape.ValueTrait;
import io.revtree.service.table.CsvTable;
import io.revtree.service.yaml.YamlText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the guesses of secrets, maps and keys on shapes. */
class GuessesTest {
    private static final DataPlace TOP = DataPlace.ofNodes("d", true);

    private static DataShape shape(String yaml) {
        YamlText text = new YamlText(yaml);
        DataShape shape = new DataShape();
        shape.add(text.parse(), new ValueOrigin("d/a.yaml", text));
        LikelySecrets.mark(shape, TOP);
        return shape;
    }

    private static boolean hasSecret(String yaml) {
        return shape(yaml).hasWithin(ValueTrait.SECRET);
    }

    private static boolean isMap(String yaml) {
        String name = yaml.substring(0, yaml.indexOf(':'));
        return LikelyMaps.isMap(shape(yaml).member(name), TOP.member(name));
    }

    private static List<String> key(String csv) {
        return new TableShape(CsvTable.read(csv.getBytes(StandardCharsets.UTF_8), "t", null, heading -> false))
                .child(Path.of("t"), "t")
                .key();
    }

    @Test
    void secretsAreKnownByTheirNamesAndNeighbours() {
        assertThat("""
                slack_api_url: https://chat.example/x
                webhook_url: https://chat.example/x
                routing_key: s3
                service_key: s4
                wireless_key: s5
                wg: {keys: {private: s5}}
                wg: {keys: {shared: s6}}
                ntp-key: {key-value: s7}
                TACPLUS: {global: {passkey: s8}}
                headers: {Authorization: s9}
                {kind: Secret, data: {db-url: czE0}}
                sim_pin: 1234
                clientSecret: correct-horse
                radius_secret: horse
                tlsSecret: xK9/a
                secrets: [xK9a]
                secrets: {db: horse}
                passwords: [horse]
                password: ${PW:-horse}
                password: ""
                users: [{password: "${PW}"}, {password: horse}]
                """.lines()).allMatch(GuessesTest::hasSecret);
    }

    @Test
    void secretsAreKnownByTheirValues() {
        assertThat(List.of(
                        "https://hooks.slack.com/services/T0/B0/s1",
                        "https://chat.example/hooks/s2",
                        "jdbc:postgresql://db/x?user=u&password=s9",
                        "https://h.example/?a=1&access_token=s",
                        "Bearer s10",
                        "Basic dTpwYXNz",
                        "Server=db;User=u;Password=s11",
                        "run --db-password=x",
                        "redis://:x@db",
                        "ghp_" + "a1".repeat(18),
                        "eyJhbGciOiJub25lIn0.eyJhIjoxfQ.c2ln",
                        "$6$salt$hash"))
                .allMatch(text -> hasSecret("a: '" + text + "'"));
    }

    @Test
    void referencesPublicKeysAndSettingsStayPlain() {
        assertThat("""
                extraEnvVarsSecret: my-env
                extraEnvVarsSecret: ""
                certificatesSecret: tls-2
                secrets: [db-password]
                secrets: {db-password: {file: db.txt}}
                ssh_keys: [{key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 anna}]
                ssh_keys: [{key: AAAAB3NzaC1yc2EAAAA}]
                signing_key: "-----BEGIN PUBLIC KEY----- abc"
                wg: {keys: {public: xK9a}}
                gpio_pin: 17
                command: PGPASSWORD="${PGPASSWORD:-$(cat pw)}" pg_dump
                client-key: /etc/ssl/client.pem
                test: ping --password="$$(cat /run/pw)"
                keyPasswordSecretKey: key-password
                password: ${DB_PASSWORD}
                password: "{{ vault_password }}"
                environment: [DB_PASSWORD=$PW, DB_PASSWORD_FILE=/run/pw, USE_TOKEN=1, TOKEN=false]
                env: [{name: DB_PASSWORD, value: $(PW)}]
                url: postgres://app:${PW}@db/app
                topologyKey: kubernetes.io/hostname
                existingSecretPasswordKey: password
                secretKeys: {adminPasswordKey: admin-password}
                sort_key: name
                description: Basic settings
                {kind: ConfigMap, data: {a: b}}
                """.lines()).noneMatch(GuessesTest::hasSecret);
    }

    @Test
    void namesOfThingsMakeAMap() {
        assertThat("""
                NTP_SERVER: {192.0.2.1: {}, 192.0.2.2: {}}
                NTP_SERVER: {192.0.2.1: {}}
                ethernets: {eth0: {dhcp4: true}, eth1: {mtu: 9000}}
                wifis: {wlp2s0b1: {dhcp4: true}}
                access-points: {home: {password: x}}
                services: {web: {image: a, b: 1, c: 1}, db: {image: a, d: 1, e: 1}, cache: {image: a, f: 1}}
                volumes: {data: null, logs: {driver: local}}
                channel: {site1-ap1: 36, site1-ap2: 40}
                channel: {faro-core: 36, faro-ap1: 40}
                VLAN_MEMBER: {Vlan1|Ethernet0: {mode: tagged}}
                allowed: {10.0.0.1: [a], 10.0.0.2: [b]}
                """.lines()).allMatch(GuessesTest::isMap);
    }

    @Test
    void namesOfSettingsStayFields() {
        assertThat("""
                link: {dhcp4: true, dhcp6: false}
                family: {ipv4: {a: 1}, ipv6: {a: 1}}
                ethernet: {oc-vlan:switched-vlan: {config: {}}}
                storage: {s3: {bucket: b}}
                settings: {tls: {port: 1}}
                timers: {config: {a: 1}, state: {a: 1}}
                resources: {limits: {cpu: 1}, requests: {cpu: 1}}
                plugins: {mail: {host: h}, cache: {size: 1}}
                env: {DB_PASSWORD: x, TZ: UTC}
                """.lines()).noneMatch(GuessesTest::isMap);
    }

    @Test
    void aKeyKeepsTheColumnsBeforeTheOneThatIsUniqueByChance() {
        assertThat(key("device,port,peer\nsw1,ge1,ap1\nsw1,ge2,ap2")).containsExactly("device", "port");
        assertThat(key("device,port,peer\nsw1,ge1,ap1\nsw2,ge1,ap2")).containsExactly("device", "port");
        assertThat(key("device,name,mtu\nsw1,ge1,1\nsw1,ge2,1")).containsExactly("device", "name");
        assertThat(key("a_device,a_type,a_name\nsw1,port,ge1\nsw1,port,ge2")).containsExactly("a_device", "a_name");
        assertThat(key("role,name,mtu\nleaf,a,1\nleaf,b,1")).containsExactly("name");
        assertThat(key("site,name\nfaro,cellar\nporto,cellar")).containsExactly("site", "name");
        assertThat(key("site,id\nfaro,1\nfaro,2")).containsExactly("id");
    }

    @Test
    void numbersAreHeadingsAboveValuesOfAnotherKind() {
        assertThat(key("site,2025,2026\nfaro,1,2")).containsExactly("site");
        assertThat(key("site,22,443\nfaro,open,closed")).containsExactly("site");
        assertThatThrownBy(() -> key("anna,hunter2,2001\nben,hunter3,2002")).hasMessageContaining("looks like a value");
    }

    @Test
    void aColumnWithoutHeadingIsRefusedUnlessItCountsTheRows() {
        assertThat(key(",name\n0,a\n1,b")).containsExactly("name");
        assertThatThrownBy(() -> key(",name\nx,a\ny,b")).hasMessageContaining("column 1 has no heading");
    }
}
