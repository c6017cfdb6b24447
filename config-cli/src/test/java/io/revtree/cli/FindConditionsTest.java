package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operators of {@code find} and {@code --where}, by the type of their field. */
class FindConditionsTest {

    @SuppressWarnings("NullAway.Init") // it is set before all tests
    private static CommandLineRun revtree;

    @BeforeAll
    static void fill(@TempDir Path folder) {
        revtree = FleetTree.in(folder);
        revtree.runWith("""
                - {name: a, vlan: 9, role: SPINE, power: -1.5, octets: '18446744073709551615', bgp: {asn: 4200000000}, free: 10,
                   labels: {site: Faro, 'x~y': z, note: k=v}, tags: [lab, old], since: '2020-01-01T00:00:00.5Z', hold: 90s, mtu: 0}
                - {name: b, vlan: 4010, role: LEAF, power: NaN, octets: 5, serial_no: k=v, tags: [old], free: ten, hold: 100s, password: hunter2}
                - {name: c}
                """, "import", "-", "/devs", "--format", "yaml").commit();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
            vlan>4000 -> b
            vlan > 9 -> b
            vlan>=9 -> ab
            vlan<9 -> c
            vlan<=9 -> ac
            vlan!=9 -> bc
            vlan~^40 -> b
            role!=SPINE -> bc
            role>SPINE -> b
            role~PIN -> a
            power<0 -> a
            power>-9 -> ac
            octets>5 -> a
            bgp.asn>65000 -> a
            bgp!=null -> a
            name>a -> bc
            name~(?i)^[AB]$ -> ab
            serial_no~k=v -> b
            labels.site<Z -> a
            labels.site!=Faro -> bc
            labels.x~y=z -> a
            labels["note"]~k=v -> a
            tags[*]~^l -> a
            tags[*]!=lab -> bc
            tags[1]<z -> a
            free>9 -> a
            free>a -> b
            since>2020-01-01T00:00:00Z -> a
            hold>95s -> b
            mtu<1 -> a
            name~^a$|^(.){8}-(.){4}-(.){4}-(.){4}-(.){12}$ -> a
            name~^(b|-){1,63}([x-z]|-){0,63}([x-z]){0,6}$ -> b
            password!=null -> b
            """)
    void aConditionComparesByTheTypeOfItsField(String condition, String names) {
        assertThat(String.join(
                        "",
                        revtree.run("find", "/devs/*", condition, "--columns", "name")
                                .lines()))
                .isEqualTo("name" + names);
    }

    @Test
    void twoConditionsOnOneFieldMakeARange() {
        revtree.run("find", "/**", "vlan>1", "vlan<100", "--columns", "_path").prints("_path", "/devs/a");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
            vlam>1 -> did you mean vlan?
            vlan>many -> is not a whole number
            up>true -> use = or !=
            tags~lab -> any with [*]
            bgp>1 -> has several values
            name~*a -> RE2
            name~((a{1000}){1000}){1000} -> too large
            name!==a -> a further =
            name!="a" -> without quotes
            name!~a -> operators
            password~hunter -> is a secret
            password>hunter -> is a secret
            password!=hunter -> is a secret
            password~null -> is a secret
            password~hunter=2 -> is a secret
            """)
    @Tag("ci")
    void aConditionThatCannotHoldIsRefusedBySearchesAndEdits(String condition, String words) {
        assertThat(List.of(
                        revtree.run("find", "/devs/*", condition), revtree.run("rm", "/devs/*", "--where", condition)))
                .allSatisfy(result -> {
                    assertThat(result.code()).isNotZero();
                    assertThat(result.err()).contains(words).doesNotContain("hunter");
                });
    }

    @Test
    void aPatternNeedsACondition() {
        revtree.run("set", "/devs/*", "vlan=1").fails(1, "--where");
        revtree.run("rm", "/devs/*/ports/*").fails(1, "--where");
    }

    @Test
    void aSecretIsSealedForEachSelectedNodeAndTheMessageHasNoValue(@TempDir Path folder) {
        CommandLineRun own = FleetTree.in(folder);
        own.runWith("[{name: a}, {name: b}]", "import", "-", "/devs", "--format", "yaml")
                .commit();

        assertThat(own.withConstantProgress()
                        .run("set", "/devs/*", "--where", "name<zulu", "password=hunter2")
                        .err())
                .contains("2 nodes searched", "2 nodes match");

        assertThat(own.run("get", "/devs/b", "--reveal").out()).contains("hunter2");
        assertThat(own.run("log").out() + own.run("export").out())
                .contains("set /devs/* password --where name")
                .doesNotContain("hunter2", "zulu");
    }
}
