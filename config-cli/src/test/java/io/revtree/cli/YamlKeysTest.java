package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests for YAML keys of maps whose keys are not strings. */
class YamlKeysTest {

    @Test
    void keysOfMapsFollowTheRulesOfValues(@TempDir Path folder) {
        CommandLineRun revtree = new CommandLineRun(folder);
        Path schema = revtree.file("m.proto", """
                syntax = "proto3";
                message M { map<int32, string> codes = 1; map<bool, string> flags = 2; map<string, string> names = 3; }
                """);
        revtree.run("init", "--schema", schema.toString(), "--root", "M").commit();
        revtree.run(
                        "set",
                        "/",
                        "--yaml",
                        "{codes: {<<: {'010': a}, 0x1F: b}, flags: {True: c}, names: {010: d, 10: e}}")
                .commit();
        assertThat(revtree.run("get", "/").out().replaceAll("[\\s\"]", ""))
                .isEqualTo("{codes:{10:a,31:b},flags:{true:c},names:{010:d,10:e}}");
        Map.of(
                        "codes: {010: x}", "010 means one thing in YAML 1.1",
                        "codes: {<<: {010: x}}", "010 means one thing in YAML 1.1",
                        "codes: {16: x, 0x10: y}", "$.codes.0x10 of M: is the same key as \"16\"",
                        "codes: {1: x, '1': y}", "\"1\" occurs twice",
                        "flags: {true: x, TRUE: y}", "is the same key as \"true\"",
                        "flags: {yes: x}", "yes means one thing in YAML 1.1")
                .forEach((yaml, problem) ->
                        revtree.run("set", "/", "--yaml", yaml).fails(1, problem));
    }
}
