package io.revtree.protovalidate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import build.buf.validate.Rule;
import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.revtree.Schema;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.protovalidate.samples.VaultProtos.Login;
import io.revtree.protovalidate.samples.VaultProtos.Refused;
import io.revtree.protovalidate.samples.VaultProtos.Safe;
import io.revtree.protovalidate.samples.VaultProtos.Tags;
import io.revtree.protovalidate.samples.VaultProtos.Vault;
import io.revtree.spi.NodeRules;
import io.revtree.spi.RuleCompiler;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules judge a plain secret without showing it, pass a sealed one, and are refused if they need more. */
class SecretFieldRulesTest {

    private static final String SEALED = "revtree:sealed:0:0:0:AAAA";

    private static final NodeRules VAULT = compile(
            Vault.getDefaultInstance(),
            "Vault.password Vault.raw Vault.pin Vault.communities Vault.keys Vault.telling Vault.hidden Vault.packed");

    private static Set<String> fullNames(String fields) {
        return Stream.of(fields.split(" ")).map(name -> "values.vault." + name).collect(Collectors.toSet());
    }

    private static NodeRules compile(Message root, String secretFields) {
        String name = root.getDescriptorForType().getFullName();
        return Objects.requireNonNull(new ProtovalidateCompiler()
                .compile(new RuleCompiler.Source(
                        Schema.of(root).files(), name, Set.of(), Set.of(), fullNames(secretFields)))
                .get(name));
    }

    /** Returns a vault from its text, in which a dollar stands for a sealed text. Its password is sealed by default. */
    private static Vault.Builder vault(String text) {
        return Vault.newBuilder()
                .setPassword(SEALED)
                .mergeFrom(Samples.parse(Vault.getDefaultInstance(), text.replace("$", "'" + SEALED + "'")));
    }

    private static List<String> breaches(Vault.Builder vault) {
        return VAULT.check(vault.build().toByteArray(), field -> 0, new AtomicLong(Integer.MAX_VALUE)).stream()
                .map(breach -> breach.values() + " " + breach.rule() + ": " + breach.message())
                .toList();
    }

    @Test
    void aSealedTextPassesTheRulesOfItsValue() {
        assertThat(breaches(vault("user: 'u' pin {value: $} communities: $ keys {key: 'a' value: $} telling: $"
                        + " hidden {word: $}")))
                .isEmpty();
        assertThat(breaches(vault("raw: $"))).isEmpty();
    }

    @Test
    void aPlainOrEmptySecretIsJudgedAtItsOwnPath() {
        assertThat(breaches(vault("pin {value: '123'} hidden {word: 'long'}").setPassword("")))
                .containsExactly(
                        "[password] string.min_len: must be at least 8 characters",
                        "[pin] string.len: must be 4 characters",
                        "[hidden.word] string.max_len: must be at most 3 characters");
    }

    @Test
    void elementsAreJudgedOneByOneWhileCountsAndKeysHold() {
        assertThat(breaches(vault("communities: [$, 'hunter2', '0', '1'] keys {key: 'a' value: 'abc'}"
                        + " keys {key: 'bb' value: $}")))
                .map(breach -> breach.substring(0, breach.indexOf(':')))
                .containsExactly(
                        "[communities] repeated.max_items",
                        "[communities[1]] cel.error",
                        "[communities[2]] number",
                        "[] string.max_len",
                        "[keys[\"a\"]] bytes.len");
    }

    @Test
    void aMessageHasNothingThatIsComputedFromTheSecret() {
        assertThat(breaches(vault("user: 'u' telling: 'hunter2' communities: 'hunter2'")))
                .containsExactly(
                        "[communities[0]] cel.error: a rule failed on the value; the error is not shown, as it can"
                                + " quote the secret",
                        "[telling] echo: must pass \"this + ' is weak'\"",
                        "[telling] length: must be long",
                        "[telling] literal: is short");
    }

    @Test
    void aRuleOnThePresenceOfSecretsDoesNotNameThemAsItsValues() {
        assertThat(breaches(vault("telling: $ pin {value: '1234'} raw: 'a'")))
                .map(breach -> breach.substring(0, breach.indexOf(':')))
                .containsExactly("[user] vault.user", "[] message.oneof");
    }

    @Test
    void valuesThatAreNotSecretKeepAllRules() {
        assertThat(breaches(vault("user: $ open {word: $} hidden {tries: 5}")))
                .map(breach -> breach.substring(0, breach.indexOf(':')))
                .containsExactly("[user] string.max_len", "[hidden.tries] int32.lt", "[open.word] string.max_len");
    }

    @Test
    void theContentOfASecretAnyIsSecret() {
        assertThat(breaches(vault("")
                        .setPacked(Any.pack(Login.newBuilder().setWord(SEALED).build()))))
                .isEmpty();
        assertThat(breaches(vault("")
                        .setPacked(Any.pack(Login.newBuilder().setWord("long").build()))))
                .containsExactly("[packed.word] string.max_len: must be at most 3 characters");
    }

    @Test
    void aSecretAnyCannotHoldATypeWhoseRulesWouldReadSecrets() {
        assertThat(breaches(vault("")
                        .setPacked(Any.pack(Tags.newBuilder().addTags(SEALED).build()))))
                .singleElement()
                .asString()
                .startsWith(
                        "[] any.secret: cannot be checked in a secret Any: values.vault.Tags.tags: repeated.unique");
    }

    @Test
    void rulesThatReadSecretsAreRefusedWithTheSchema() {
        assertThatThrownBy(() -> compile(
                        Refused.getDefaultInstance(), "Refused.password Refused.list Refused.tags Account.password"))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContainingAll(
                        "Refused: rule differs reads values.vault.Refused.password, which is secret; use only has()",
                        "Refused.list: rule loop reads values.vault.Refused.list",
                        "Refused.account: rule inside reads values.vault.Account.password",
                        "Refused.accounts: rule item reads values.vault.Account.password",
                        "Tags.tags: repeated.unique compares secrets");
    }

    private static void verify(String expression) {
        Set<String> marked = fullNames("Safe.password Safe.communities Safe.keys Safe.box Account.password");
        SecretReads.refuse(
                Rule.newBuilder().setExpression(expression).build(),
                new SecretHolder.Scope(marked, false).holder(Safe.getDescriptor()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "has(this.password) == has(this.account.password) && this.user != this.account.user",
                "size(this.communities) + this.keys.size() + size(this.box.free) < 3",
                "'a' in this.keys && has(this.keys.b) && this.keys.all(k, k != '')",
                "this.accounts.all(a, a.user != '' && has(a.password))",
                "this.by_name.all(k, this.by_name[k].user == k) && this.accounts[0].user != ''",
                "size(this.accounts.filter(a, a.user == '')) == 0 && this.accounts.map(a, a.user).unique()",
                "this.box.tries < 3 && this.open_box.word != '' && this.box.mask.paths[0] != ''",
                "this.box.packed.type_url != ''",
                "['a'].all(this, this != '')"
            })
    void anExpressionMayAskForPresenceCountsAndKeys(String expression) {
        assertThatCode(() -> verify(expression)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "size(this.password) > 0",
                "this.password",
                "'a' in this.communities",
                "this.password in this.keys",
                "this.keys.a == ''",
                "this.keys.all(k, this.keys[k] != '')",
                "has(this.by_name[this.password].user)",
                "this.accounts.exists(a, a.password == '')",
                "this.accounts.filter(a, true)[0].password == ''",
                "this.accounts.map(a, a)[0].password == ''",
                "this.account == this.accounts[0]",
                "[this.account][0].password == ''",
                "{'a': this.password}.a == ''",
                "Account{user: this.password}.user == ''",
                "(true ? this.account : this.account).password == ''",
                "dyn(this).password == ''",
                "getField(this, 'password') == ''",
                "['a'].all(this, .this.password != '')",
                "this.box.word == ''",
                "size(this.box.wrapped) == 1",
                "size(this.box.free.fields) == 1",
                "this.box.free['a'][0] == ''",
                "this.open_box.packed.password == ''"
            })
    void everyOtherUseOfASecretReadsIt(String expression) {
        assertThatThrownBy(() -> verify(expression)).hasMessageContaining(" reads values.vault.");
    }
}
