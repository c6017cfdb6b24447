package io.revtree.scenarios;

import static io.revtree.scenarios.Write.add;
import static io.revtree.scenarios.Write.move;
import static io.revtree.scenarios.Write.patch;
import static io.revtree.scenarios.Write.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.revtree.cli.CommandLineRun;
import io.revtree.scenarios.Door.Kind;
import java.util.List;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that secrets behave alike at all doors. Of the callers, only ada may reveal. */
class SecretsScenarioTest {

    private static final String OLT = "/devices/olt-01";

    @RegisterExtension
    private static final Stages STAGES = new Stages();

    private final Stage stage = STAGES.nextWithSecrets();

    @Scenario
    void aProposedSecretIsSealedInItsReviewAndLandsAsItWasApproved(Kind kind) {
        Door anna = stage.door(kind, "anna");
        Door ada = stage.door(kind, "ada");
        anna.write(patch(OLT, "{password: swordfish}").propose());

        JsonObject review = ada.review(1);
        assertThat(review.toString()).contains("revtree:sealed:").doesNotContain("swordfish", "hunter");
        String change = Answers.text(review.getAsJsonObject("change"), "change_id");
        ada.approve(1, change);
        anna.land(1, change);
        assertThat(ada.reveal(OLT).node().toString()).contains("swordfish");
    }

    @Scenario
    void anotherValueOfASecretIsNotMistakenForTheProposedOne(Kind kind) {
        Door anna = stage.door(kind, "anna");
        anna.write(patch(OLT, "{password: swordfihs}").propose());
        anna.write(patch(OLT, "{password: swordfish}").propose());

        anna.land(2, Answers.text(anna.review(2).getAsJsonObject("change"), "change_id"));
        assertThat(stage.door(kind, "ada").reveal(OLT).node().toString()).contains("swordfish");
    }

    @Scenario
    void aWriterSetsAndSealsSecretsThatOnlyAnAdminReveals(Kind kind) {
        Door anna = stage.door(kind, "anna");
        String key = anna.seal(OLT, "private_key", "line\n");
        anna.write(patch(OLT, "{password: swordfish, private_key: '" + key + "'}"));
        anna.write(add(
                "/devices",
                "{id: new, users: [{password: '" + anna.seal("/devices/new", "users[3].password", "ahead") + "'}]}"));

        Door ada = stage.door(kind, "ada");
        assertThat(ada.get(OLT).toString()).contains(key).doesNotContain("swordfish", "hunter");
        Door.Revealed revealed = ada.reveal(OLT);
        assertThat(revealed.node().toString())
                .contains("swordfish", "bGluZQo=", "hunter3", "hunter4", "hunter5", "hunter6");
        assertThat(revealed.unrevealed()).isEmpty();
        assertThat(ada.reveal("/devices/new").node().toString()).contains("ahead");
        assertRefused(kind, Fault.INVALID, () -> anna.seal(OLT, "site", "Faro"));
        if (kind != Kind.STORE_SHELL) {
            assertRefused(kind, Fault.FORBIDDEN, () -> anna.reveal(OLT));
            assertRefused(kind, Fault.FORBIDDEN, () -> stage.door(kind, "rita").seal(OLT, "password", "x"));
        }
    }

    @Scenario
    void revealingWithoutTheKeyNamesTheOption(Kind kind) {
        stage.loseKey();

        assertRefused(kind, Fault.INVALID, () -> stage.door(kind, "ada").reveal(OLT))
                .hasMessageContaining("--key-file");
    }

    @Scenario
    void anAlteredTextStaysSealedAndSpoilsNoOther(Kind kind) {
        Door ada = stage.door(kind, "ada");
        StringBuilder altered = new StringBuilder(ada.seal(OLT, "password", "swordfish"));
        int at = altered.length() - 10;
        altered.setCharAt(at, altered.charAt(at) == 'A' ? 'B' : 'A');
        stage.door(kind, "anna").write(patch(OLT, "{password: '" + altered + "'}"));

        Door.Revealed revealed = ada.reveal(OLT);
        assertThat(revealed.node().toString()).contains(altered, "hunter3");
        assertThat(revealed.unrevealed()).containsExactly(OLT + " password");
        if (ada instanceof ShellDoor door) {
            assertThat(door.shell().run("get", "/devices", "--reveal").err())
                    .contains(OLT + " password", "1 secret stays sealed");
            assertThat(door.shell()
                            .run("get", OLT, "--reveal", "--field", "password")
                            .code())
                    .isOne();
            assertThat(door.shell()
                            .run("get", OLT, "--reveal", "--field", "users")
                            .code())
                    .isZero();
        }
    }

    @Scenario
    void aWriterWhoMayNotRevealNeitherTestsAGuessNorMovesASecret(Kind kind) {
        Door anna = stage.door(kind, "anna");
        Door ada = stage.door(kind, "ada");
        Write guess = patch(OLT, "{password: hunter2}");

        assertThat(ada.write(guess)).isEqualTo(Outcome.UNCHANGED);
        assertThat(anna.write(guess.dryRun()).id())
                .isNotEmpty()
                .isEqualTo(
                        anna.write(patch(OLT, "{password: hunter9}").dryRun()).id());
        assertThat(anna.write(guess).kind()).isEqualTo(Outcome.Kind.COMMITTED);
        assertThatThrownBy(() -> anna.write(move(OLT, "/devices/mine"))).hasMessageContaining("key");
        ada.write(move(OLT, "/devices/moved"));
        assertThat(ada.reveal("/devices/moved").node().toString()).contains("hunter2");
    }

    @Scenario
    @Tag("ci")
    void sealedTextsOutlastOtherEditsAndANewSecretKeepsItsChangeId(Kind kind) {
        Door anna = stage.door(kind, "anna");
        JsonObject read = anna.get(OLT).getAsJsonObject();
        read.getAsJsonObject("plugin")
                .addProperty("@type", "type.googleapis.com/vault.Snmp"); // which the door of gRPC drops

        assertThat(anna.write(replace(OLT, read.toString()))).isEqualTo(Outcome.UNCHANGED);
        anna.write(patch(OLT, "{site: Porto}"));
        assertThat(anna.diff("main~1", "main", "/")).singleElement().asString().contains("site");

        Write change = patch(OLT, "{password: swordfish}");
        assertThat(anna.write(change.expect(anna.write(change.dryRun()).id())).kind())
                .isEqualTo(Outcome.Kind.COMMITTED);
    }

    @Scenario
    void aSearchByASecretIsRefusedWithoutItsValue(Kind kind) {
        Door ada = stage.door(kind, "ada");

        for (String search : List.of(
                "password=hunter2",
                "private_key=hunter!",
                "users[*].password=hunter3",
                "users[password=hunter3].name=root",
                "users[0]={\"password\": \"hunter3\"}",
                "tokens.api=hunter4",
                "login.account=hunter5",
                "plugin.community=hunter6")) {
            assertRefused(kind, Fault.INVALID, () -> ada.find("/**", "main", search))
                    .hasMessageContaining("is a secret")
                    .hasMessageNotContaining("hunter");
        }
        assertThat(ada.find("/devices/*", "main", "password=null")).containsExactly("/devices/olt-02");
        assertThat(ada.find("/devices/*", "main", "login.port=22", "users[name=root].name=root"))
                .containsExactly(OLT);
    }

    @Test
    void aSearchIsRefusedByItsPlaceWhateverTheValueIs() {
        CommandLineRun shell = stage.storeShell("anna");

        assertThat(List.of(
                        "users",
                        "users[0]",
                        "accounts",
                        "accounts.alice.password",
                        "plugin",
                        "plugin.value",
                        "plugin.value.password",
                        "plugin.value.community"))
                .allSatisfy(field -> assertThat(
                                shell.run("find", "/devices/*", field + "=x").err())
                        .contains("is a secret"));
        assertThat(shell.run("find", "/devices/*", "users=null", "plugin.value.name=null")
                        .out())
                .startsWith("/devices/olt-02");
    }

    @Test
    void aSearchWithoutItsPatternDoesNotRepeatTheValue() {
        assertThat(stage.storeShell("anna").run("find", "password=hunter2").err())
                .contains("password=…")
                .doesNotContain("hunter");
    }

    @Test
    void aTextThatOnlyLooksSealedIsNotCalledASecret() {
        CommandLineRun shell = stage.storeShell("anna");

        assertThat(shell.run("set", OLT, "site=revtree:sealed:x", "--dry-run").out())
                .contains("-> \"revtree:sealed:x\"");
    }

    @Test
    void aSearchForATextSkipsSecretsAndOnlyASealedTextSelectsAnElement() {
        CommandLineRun shell = stage.storeShell("anna");
        String text =
                shell.run("get", OLT, "--field", "users[0].password").out().strip();

        assertThat(shell.run("find", "--text", "sealed").out()).isEmpty();
        assertThat(shell.run("find", "--text", "api").out()).isEqualTo(OLT + "\ttokens[\"api\"]\t\n");
        assertThat(shell.run("set", OLT, "users[password=hunter3].name=x").err())
                .contains("is a secret")
                .doesNotContain("hunter");
        shell.run("set", OLT, "users[password=" + text + "].name=x").commit();
    }

    @Test
    void linesForPeopleHaveNoWholeSealedText() {
        CommandLineRun shell = stage.storeShell("anna");
        shell.run("branch", "other");
        shell.run("set", OLT, "password=other", "--branch", "other").commit();
        shell.run("set", OLT, "password=new", "private_key=AAAA", "tokens.api=null")
                .commit();

        assertThat(shell.run("diff", "main~1", "main").out().lines())
                .containsExactly(
                        "~ " + OLT + " password: secret changed",
                        "~ " + OLT + " private_key: secret set",
                        "~ " + OLT + " tokens[\"api\"]: secret removed");
        for (String command :
                List.of("diff main~1 main --whole", "rm " + OLT + " --dry-run", "merge other", "show main~1")) {
            assertThat(shell.run(command.split(" ", -1)).out())
                    .as(command)
                    .contains("revtree:sealed:…")
                    .doesNotContainPattern("sealed:\\w|cmV2dHJl");
        }
    }

    @Test
    void theTextOfSealIsAValueForSetAndAStringLosesOneNewline() {
        CommandLineRun shell = stage.serverShell("ada");

        for (String field : List.of("password", "private_key")) {
            shell.run(
                            "set",
                            OLT,
                            field + "="
                                    + shell.runWith("a\n", "seal", OLT, field)
                                            .out()
                                            .strip())
                    .commit();
        }
        assertThat(shell.run("get", OLT, "--reveal").out()).contains("\"a\"", "\"YQo=\"");
        assertThat(shell.runWith("a".repeat((1 << 20) + 1), "seal", OLT, "password")
                        .err())
                .contains("more than 1048576 bytes");
    }

    private static AbstractThrowableAssert<?, ?> assertRefused(Kind kind, Fault fault, ThrowingCallable call) {
        return assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.signal)
                                .as(refusal.getMessage())
                                .isEqualTo(fault.signalAt(kind)));
    }
}
