package io.revtree.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.revtree.ConfigRoot;
import io.revtree.examples.access.Network;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Identity.Ceiling;
import io.revtree.service.access.Protection;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests for the meaning of an access file, and for its mistakes. */
class AccessFileSyntaxTest {

    private static final KvStore STORE = ServedNetwork.memory();
    private static final ConfigRoot ROOT = ConfigRoot.create(STORE, Network.getDefaultInstance());
    private static final String ISSUERS = """
            issuers:
              corp: {url: "https://corp.example", audience: revtree}
              ci: {url: "https://ci.example", audience: revtree}
            """;

    @TempDir
    private Path folder;

    @AfterAll
    static void close() {
        ROOT.close();
        STORE.close();
    }

    private AccessFile open(String text) throws IOException {
        return open(text.getBytes(UTF_8));
    }

    private AccessFile open(byte[] bytes) throws IOException {
        return AccessFile.open(Files.write(folder.resolve("access.yaml"), bytes), ROOT);
    }

    private List<String> problems(byte[] bytes) {
        BrokenAccessFileException broken = catchThrowableOfType(BrokenAccessFileException.class, () -> open(bytes));
        assertThat(broken).isNotNull();
        return broken.problems().stream()
                .map(line -> line.replace(folder.resolve("access.yaml") + ":", ""))
                .toList();
    }

    private static Identity from(String issuer, String name, Set<String> groups, Map<String, List<String>> claims) {
        return new Identity(issuer + ":" + name, Ceiling.WRITE, issuer, groups, claims);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-16LE, false"})
    void aFileIsReadAsEditorsSaveIt(String charset, boolean hasMark) throws IOException {
        String text = (hasMark ? "\uFEFF" : "") + """
                ---
                rules:  # teams
                  - &team
                    who: token:jörg
                    read: &all [/**]
                  - <<: *team
                    write: *all
                    branches: [main, "a/*", 010]
                protect:
                  - {branch: main, paths: /adapters/**}
                  - {branch: "release/*", paths: [/notes/*], approvals: 2}
                """;

        AccessPolicy policy = open(text.replace("\n", "\r\n").getBytes(Charset.forName(charset)))
                .get();

        List<String> all = List.of("/**");
        assertThat(policy.grants(new Identity("jörg", Ceiling.WRITE)))
                .containsExactly(
                        Grant.reading("/**"), new Grant(all, all, List.of(), List.of(), List.of("main", "a/*", "010")));
        assertThat(policy.namedBranches()).containsOnly("main", "010");
        assertThat(policy.protections())
                .containsExactly(
                        new Protection("main", List.of("/adapters/**"), 1),
                        new Protection("release/*", List.of("/notes/*"), 2));
    }

    @Test
    void aRuleMatchesOnlyCallersOfItsOwnIssuerWithAllOfItsClaims() throws IOException {
        AccessPolicy policy = open(ISSUERS + """
                        rules:
                          - {who: "token:corp:anna", read: /devices/token}
                          - {who: "user:corp/anna", read: /devices/user}
                          - {who: "group:corp/net/ops", read: /devices/group}
                          - {who: {issuer: ci, claims: {repository_id: 0123, ref: main}}, read: /devices/claims}
                        """).get();
        Set<String> groups = Set.of("net/ops");
        Map<String, List<String>> claims = Map.of("repository_id", List.of("0123"), "ref", List.of("x", "main"));

        assertThat(policy.grants(new Identity("corp:anna", Ceiling.WRITE)))
                .containsExactly(Grant.reading("/devices/token"));
        assertThat(policy.grants(from("corp", "anna", groups, claims)))
                .containsExactly(Grant.reading("/devices/user"), Grant.reading("/devices/group"));
        assertThat(policy.grants(from("corp", "anna", Set.of(), claims)))
                .containsExactly(Grant.reading("/devices/user"));
        assertThat(policy.grants(from("ci", "anna", groups, claims))).containsExactly(Grant.reading("/devices/claims"));
        assertThat(policy.grants(from("ci", "anna", groups, Map.of("ref", List.of("main")))))
                .isEmpty();
    }

    @Test
    void aCallerGetsTheSameListAlsoWithARenewedToken() throws IOException {
        AccessPolicy policy =
                open(ISSUERS + "rules: [{who: user:corp/anna, read: /**}]").get();

        assertThat(policy.grants(from("corp", "anna", Set.of(), Map.of("exp", List.of("1")))))
                .isNotEmpty()
                .isSameAs(policy.grants(from("corp", "anna", Set.of(), Map.of("exp", List.of("2")))));
    }

    @Test
    void theFilesOfAnIssuerLieBesideTheAccessFile() throws IOException {
        AccessFile file = open("""
                issuers:
                  corp: {url: "https://corp.example", audience: revtree}
                  k8s: {url: "https://k8s.example", audience: a, client: c, name-claim: n, groups-claim: g,
                        scopes: [openid, email], keys-url: "https://k8s.example/keys", ca-file: ca.crt, token-file: /run/token}
                  kept: {url: "https://kept.example", audience: a, keys-file: keys.json}
                """);

        assertThat(file.issuers())
                .startsWith(
                        new Issuer("corp", URI.create("https://corp.example"), "revtree", null),
                        new Issuer(
                                "k8s",
                                URI.create("https://k8s.example"),
                                "a",
                                "c",
                                "n",
                                "g",
                                List.of("openid", "email"),
                                URI.create("https://k8s.example/keys"),
                                null,
                                folder.resolve("ca.crt"),
                                folder.resolve("/run/token")));
        assertThat(file.issuers().get(2).keysFile()).isEqualTo(folder.resolve("keys.json"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            protcet: []                                                      | no key protcet; did you mean protect?
            owners: []                                                       | its keys are issuers, rules, protect
            rules:                                                           | rules must be a list
            rules: [token:a]                                                 | a rule must be a mapping
            rules: [{read: /**}]                                             | a rule lacks who
            rules: [{who: token:a}]                                          | the rule grants nothing
            rules: [{who: [], read: /**}]                                    | who is empty
            rules: [{who: ~, read: /**}]                                     | who has no value
            rules: [{who: anna, read: /**}]                                  | anna is not a caller; write token:NAME
            rules: [{who: gruop:corp/a, read: /**}]                          | did you mean group:corp/a?
            rules: [{who: {token: a}, read: /**}]                            | a space after "token:"
            rules: [{who: "token: a", read: /**}]                            | remove the space
            rules: [{who: "token:", read: /**}]                              | has no name
            rules: [{who: "token:*", read: /**}]                             | names have no wildcards
            rules: [{who: group:ops, read: /**}]                             | names no issuer
            rules: [{who: group:corp//ops, read: /**}]                       | without its leading one: group:corp/ops
            rules: [{who: group:crop/ops, read: /**}]                        | no issuer crop; did you mean corp?
            rules: [{who: {issuer: ci}, read: /**}]                          | a caller lacks claims
            rules: [{who: {claims: {a: b}}, read: /**}]                      | a caller lacks issuer
            rules: [{who: {issuer: gitlab, claims: {a: b}}, read: /**}]      | no issuer gitlab; add it under issuers
            rules: [{who: {issuer: ci, claims: {}}, read: /**}]              | would match everybody
            rules: [{who: {issuer: ci, claims: {a: }}, read: /**}]           | the claim a has no value
            rules: [{who: {issuer: ci, claims: {a: [b]}}, read: /**}]        | the claim a must be a single text
            rules: [{who: {issuer: ci, claims: {a: {b: c}}}, read: /**}]     | with dots
            rules: [{who: {issuer: ci, claims: {a: "org/*"}}, read: /**}]    | values have no wildcards
            rules: [{who: token:a, read: /device/**}]                        | did you mean /devices/**?
            rules: [{who: token:a, reveal: /devices/a/snmp_community}]       | is a plain field
            rules: [{who: token:a, write: /devices/olt-*}]                   | stand for whole segments
            rules: [{who: token:a, approve: devices}]                        | devices
            rules: [{who: token:a, read: /notes/0}]                          | granted as a whole
            rules: [{who: token:a, Read: /**}]                               | did you mean read?
            rules: [{who: token:a, write: /**, branch: main}]                | did you mean branches?
            rules: [{who: token:a, write: /**, branches: }]                  | branches has no value
            rules: [{who: token:a, write: /**, branches: []}]                | branches is empty
            rules: [{who: token:a, read: /**, branches: main}]               | branches limits only the right write
            rules: [{who: token:a, read: /, read: /**}]                      | occurs twice
            rules: [{who: token:a, drive: /devices/a}]                       | drive must be a mapping
            rules: [{who: token:a, drive: {}}]                               | drive is empty
            rules: [{who: token:a, drive: {w: []}}]                          | name its targets
            rules: [{who: token:a, drive: {"*": /}}]                         | not the name of a reconciler
            rules: [{who: token:a, drive: {w: "/devices/{name}"}}]           | contain {name} once
            rules: [{who: "token:{name}{name}", drive: {w: /}}]              | contain {name} once
            rules: [{who: "token:{host}", drive: {w: /}}]                    | contain {name} once
            rules: [{who: "group:ci/{name}", drive: {w: /}}]                 | contain {name} once
            rules: [{who: "token:{name}", drive: {w: "/devices/a{name}"}}]   | one whole key
            rules: [{who: "token:{name}", drive: {w: "/devices/{id}"}}]      | the only placeholder
            rules: [{who: "token:{name}", drive: {w: "/{name}"}}]            | could match a field
            rules: [{who: "token:{name}", drive: {w: "/**/{name}"}}]         | could match a field
            rules: [{who: "token:{name}", drive: {w: "/*/{name}"}}]          | could match a field
            rules: [{who: "token:{name}", drive: {w: "/notes/{name}"}}]      | or a position
            rules: [{who: "token:{name}", drive: {w: "/device/{name}"}}]     | did you mean /devices/{name}?
            rules: [{who: "token:{name}", drive: {w: "/logical_devices/*/ports/{name}"}}] | then a comma
            rules: [{who: token:a, drive: {w: /}, write: /, branches: "{name}"}] | without braces
            protect: [{paths: /**}]                                          | a protection lacks branch
            protect: [{branch: "main, test", paths: /**}]                    | is not the name of one branch
            protect: [{branch: main, paths: []}]                             | paths is empty
            protect: [{branch: main, paths: /adapters}]                      | is a container
            protect: [{branch: main, paths: /**, approvals: 0}]              | from 1 to 32, not 0
            protect: [{branch: main, paths: /**, approvals: 33}]             | from 1 to 32, not 33
            `  x: {url: "https://x.example"}`                                | the issuer x lacks audience
            `  x: {url: "http://x.example", audience: a}`                    | the issuer x: url must begin with https://
            `  x: {url: "https://x example", audience: a}`                   | this is not a URL
            `  x: {url: "https://x.example", audience: a, name_claim: n}`    | did you mean name-claim?
            `  x: {url: "https://ci.example", audience: revtree}`            | has the url and the audience of ci
            """)
    void aMistakeIsNamedOnceWithItsLineAndRemedy(String line, String problem) {
        assertThat(problems((ISSUERS + line).getBytes(UTF_8)))
                .singleElement()
                .asString()
                .startsWith("4: ")
                .contains(problem);
    }

    @Test
    void allMistakesAreListedInTheOrderOfTheFileAndOneInAnAnchorOnce() {
        String text = """
                protect:
                  - {branch: main, paths: /x}
                rules:
                  - who: group:corp/a
                    read: &some
                      - /devices/*
                      - "/y\\e[2J"
                  - {who: token:b, write: *some}
                issuers:
                  corp: {audience: revtree}
                """;

        assertThat(problems(text.getBytes(UTF_8)))
                .noneMatch(line -> line.contains("\u001b"))
                .extracting(line -> line.split(":", 2)[0])
                .containsExactly("2", "7", "10");
    }

    @Test
    void aFileWithoutContentOrWithTooManyMistakesOrBytesIsRefusedInFewWords() {
        assertThat(problems(new byte[0])).containsExactly("1: it is empty; write rules: [] to let only admins in");
        assertThat(problems("rules: []\n---\nprotect: []".getBytes(UTF_8)))
                .containsExactly("2: a second document begins; remove the line with ---");
        assertThat(problems("# jörg\nrules: []".getBytes(ISO_8859_1)))
                .containsExactly(" it is not a text in UTF-8; save it as UTF-8");
        assertThat(problems(("rules:\n" + "  - x\n".repeat(150)).getBytes(UTF_8)))
                .hasSize(101)
                .endsWith(" 50 more mistakes are not shown");
        assertThat(problems(new byte[(8 << 20) + 1])).singleElement().asString().contains("larger than 8 MiB");
        assertThat(catchThrowableOfType(BrokenAccessFileException.class, () -> AccessFile.open(folder, ROOT)))
                .hasMessageContaining("name a regular file");
    }

    @Test
    void requiredApproversHaveNamesAndFitIntoAProposal() {
        String text = ISSUERS + """
                protect:
                  - {branch: main, paths: /**, approvals: 0, required: ["token:ci", "group:corp/a"]}
                  - {branch: main, paths: /**, approvals: 0, required: []}
                  - {branch: main, paths: /**, required: [ci]}
                  - {branch: main, paths: /**, required: ["user:crop/a"]}
                  - {branch: main, paths: /**, required: [{issuer: ci, claims: {a: b}}]}
                  - {branch: main, paths: /**, approvals: 32, required: "token:ci"}
                """;

        assertThat(String.join("\n", problems(text.getBytes(UTF_8))))
                .hasLineCount(5)
                .containsSubsequence(
                        "6: ",
                        "name an approver",
                        "7: ci is not a caller",
                        "8: there is no issuer",
                        "9: ",
                        "not claims",
                        "10: ",
                        "at most 32");
    }

    @Test
    void aRequiredApproverWhoCannotApproveIsAWarning() throws IOException {
        AccessFile file = open(ISSUERS + """
                rules:
                  - {who: ["token:good", "token:gone", "token:reader", "group:corp/a"], read: /**, approve: /devices/**}
                  - {who: "token:narrow", read: /**, approve: /devices/a/**}
                protect:
                  - {branch: main, paths: /devices/**, required: ["token:good", "group:corp/a", "token:gone", "token:reader", "token:narrow"]}
                """);
        Access access = new Access(ROOT, file, who -> switch (who.name()) {
            case "gone" -> null;
            case "reader" -> new Identity("reader", Ceiling.READ);
            default -> who;
        });

        assertThat(String.join("\n", access.warnings()))
                .hasLineCount(3)
                .contains(
                        "token:gone, but there is no such token",
                        "token:reader, but that token has the role read",
                        "token:narrow, but its rules");
    }

    @Test
    void proposeSteerAndExtendAreRightsOfTheirOwn() throws IOException {
        AccessPolicy policy = open("""
                        rules:
                          - {who: "token:a", propose: /devices/**}
                          - {who: "token:a", steer: web}
                          - {who: "token:a", steer: [web, dns-2], extend: false}
                          - {who: "token:a", extend: true}
                          - {who: "token:b", extend: false}
                        """).get();

        assertThat(policy.grants(new Identity("a", Ceiling.WRITE)))
                .map(grant -> grant.propose() + " " + grant.steer() + " " + grant.extend())
                .containsExactly("[/devices/**] [] false", "[] [web] false", "[] [web, dns-2] false", "[] [] true");
        // It is no mistake, since a server would keep the last valid file, and with it the right.
        assertThat(policy.grants(new Identity("b", Ceiling.WRITE))).containsExactly(Grant.reading());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            propose: /device/**   | did you mean /devices/**
            steer: ["*"]          | is not the name of a reconciler
            steer: /devices/**    | is not the name of a reconciler
            steer: {web: /**}     | steer
            extend: /devices/**   | extend is true or false
            extend: [true]        | extend
            """)
    void aWrongValueOfProposeSteerOrExtendIsOneMistake(String right, String words) {
        assertThat(problems(("rules: [{who: token:a, " + right + "}]").getBytes(UTF_8)))
                .singleElement()
                .asString()
                .contains(words);
    }
}
