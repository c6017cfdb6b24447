package io.revtree.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreUrl;
import java.sql.Connection;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

class DriverSettingsTest {

    private static final Map<String, String> VARIABLES =
            Map.of("PGUSER", "ann", "PGPASSWORD", "hers", "PGSSLMODE", "verify-full");

    private static DriverSettings settings(String url, Map<String, String> variables) {
        StoreUrl parsed = StoreUrl.parse(url);
        parsed.checkOptions(new PostgresStoreProvider().options());
        return new DriverSettings(parsed, Duration.ofSeconds(5), name -> variables.getOrDefault(name, ""));
    }

    @Test
    void theVariablesOfPsqlCompleteAUrlButDoNotOverrideIt() {
        assertThat(settings("postgresql://db/net", VARIABLES).properties())
                .containsAllEntriesOf(Map.of("user", "ann", "password", "hers", "sslmode", "verify-full"));
        assertThat(settings("postgres://joe:h%40s@db/net?sslmode=require&channel_binding=require", VARIABLES)
                        .properties())
                .containsAllEntriesOf(
                        Map.of("user", "joe", "password", "h@s", "sslmode", "require", "channelBinding", "require"));
    }

    @Test
    void anAuthorityTurnsVerificationOn() {
        assertThat(settings("postgresql://db/net", Map.of()).properties()).containsEntry("sslmode", "prefer");
        assertThat(settings("postgresql://db/net?sslrootcert=system", Map.of()).properties())
                .containsEntry("sslmode", "verify-full");
    }

    @Test
    void theNameOfTheDatabaseCannotAddOptionsOfTheDriver() {
        DriverSettings settings = settings(
                "postgresql://joe:secret@[::1],b:6432/a%3Fssl=false?target_session_attrs=read-write", Map.of());

        assertThat(settings.jdbcUrl(settings.hosts().get(0))).isEqualTo("jdbc:postgresql://[::1]:5432/a%3Fssl%3Dfalse");
        assertThat(settings).hasToString("[::1],b:6432/a%3Fssl=false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgresql:?tree=a | names no host
            postgresql:///net?host=/run/postgresql | Unix sockets
            postgresql://joe@%2Frun%2Fpostgresql/net | Unix sockets
            postgresql://joe@/net | Unix sockets
            postgresql://db/net/inventory | USER@HOST/DATABASE?tree=NAME
            postgresql://db/net?sslmode=on | write one of disable, allow
            postgresql://db/net?target_session_attrs=standby | write one of primary
            postgresql://db/net?sslnegotiation=direct | write sslmode=require
            postgresql://db/net?sslmode=verify-ca&sslrootcert=system | write sslmode=verify-full
            postgresql://db/net?sslrootcert=missing.crt | missing.crt
            postgresql://db/net?currentSchema=net | schema
            """)
    void aWrongUrlIsRefusedWithARemedy(String url, String remedy) {
        assertThatThrownBy(() -> settings(url, Map.of()))
                .isInstanceOf(InvalidStoreUrlException.class)
                .hasMessageContaining(remedy);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"postgresql://db/net", "postgresql:inventory", "postgresql:?sslmode=require", "postgresql:?tree="
            })
    void aUrlForADataSourceHasOnlyTheOptionsOfATree(String url) {
        PGSimpleDataSource refusing = new PGSimpleDataSource() {
            @Override
            public Connection getConnection() {
                throw new AssertionError("the URL was accepted");
            }
        };
        assertThatThrownBy(() -> PostgresStoreProvider.open(StoreUrl.parse(url), refusing))
                .isInstanceOf(InvalidStoreUrlException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/net | any
            a/net?target_session_attrs=read-write | primary
            a,b/net | primary
            a,b/net?target_session_attrs=primary | any
            """)
    void theDriverRefusesReadOnlySessionsAsTheUrlDemands(String place, String serverType) {
        assertThat(settings("postgresql://" + place, Map.of()).properties())
                .containsEntry("targetServerType", serverType);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db/net | PGPORT | 6543 | true
            a:1,b/net | PGPORT | 6543 | true
            db/net | PGPORT | 5432 | false
            db:5432/net | PGPORT | 6543 | false
            db/net?port=1 | PGPORT | 6543 | false
            db/net | PGOPTIONS | -c search_path=cfg | true
            db/net?options= | PGOPTIONS | -c search_path=cfg | false
            db/net | PGGSSENCMODE | require | true
            db/net | PGSERVICE | other | true
            db/net | PGTARGETSESSIONATTRS | any | false
            """)
    void aVariableThatOnlyPsqlObeysIsReportedAndChangesNothing(String place, String name, String value, boolean warns) {
        DriverSettings plain = settings("postgresql://" + place, Map.of());
        DriverSettings settings = settings("postgresql://" + place, Map.of(name, value));

        assertThat(settings.warnings()).hasSize(warns ? 1 : 0).allMatch(text -> text.contains("ignores " + name));
        assertThat(settings.hosts()).isEqualTo(plain.hosts());
        assertThat(settings.properties()).isEqualTo(plain.properties());
    }

    @ParameterizedTest
    @CsvSource({
        "joe@db, '', 5432/joe",
        "joe@db/, env, 5432/env",
        "db/net, env, 5432/net",
        "db/net?dbname=a&port=1, env, 1/a"
    })
    void theDatabaseIsChosenAsByPsql(String place, String variable, String expected) {
        DriverSettings settings = settings("postgresql://" + place, Map.of("PGDATABASE", variable));

        assertThat(settings.jdbcUrl(settings.hosts().get(0))).isEqualTo("jdbc:postgresql://db:" + expected);
    }

    @Test
    void sslTrueDemandsTlsAndKeepsVerification() {
        String url = "postgresql://db/net?ssl=true&sslnegotiation=direct";
        assertThat(settings(url, Map.of()).properties())
                .containsEntry("sslmode", "require")
                .containsEntry("sslNegotiation", "direct");
        assertThat(settings(url, VARIABLES).properties()).containsEntry("sslmode", "verify-full");
    }
}
