package io.revtree.cli.infer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonPrimitive;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.LikelySecrets;
import io.revtree.service.shape.SecretTexts;
import io.revtree.service.shape.ValueOrigin;
import io.revtree.service.shape.ValueTrait;
import io.revtree.service.yaml.YamlText;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the line between literal secrets, and references or settings. */
class SecretGuessesTest {
    private static final List<String> REFERENCES = """
            ${{ secrets.NPM }}
            ${{secrets.A||secrets.B}}
            ${{ secrets[format('TOKEN_{0}', matrix.env)] }}
            ${{ github.ref == 'refs/heads/main' && secrets.A || '' }}
            ${{ secrets.USER }}:${{ secrets.PW }}
            $(DB_PASSWORD)
            $(db.password)
            $(cat /run/pw)
            $S3_KEY
            $db_password
            $apiKey
            $env:TOKEN
            ${var}
            ${spring.datasource.db-password}
            ${PW:?set the password}
            ${A:${B:}}
            ${env:PW}
            ${ssm:/app/pw}
            %DB_PASSWORD%
            %env(DB_PASSWORD)%
            %{lookup('db::password')}
            #{DbPassword}#
            ((db-password))
            <%= ENV['DB_PASSWORD'] %>
            <%= ENV.fetch("DB_PASSWORD") { "" } %>
            {{ lookup('env', 'PW') | default(omit) }}
            {{ lookup('hashi_vault', 'secret=secret/data/app:pw') }}
            {{ hostvars['db']['pw'] | password_hash('sha512') }}
            {{ .Values.pw | required "set pw" | b64enc }}
            {{ with secret "kv/app" }}{{ .Data.pw }}{{ end }}
            {% if a %}{{ b }}{% endif %}
            {{ key_dir }}/deploy
            env/DNS_KEY
            env:DNS_KEY
            vault:secret/data/app#pw
            op://prod/db/password
            arn:aws:secretsmanager:eu-west-1:1:secret:db-AbC
            /etc/app/token
            ~/.ssh/id_ed25519
            files/keys/anna.pub
            classpath:keystore.jks
            """.lines().toList();

    private static final List<String> LITERALS = """
            postgres
            secret
            write
            pa$$word
            $ecret123
            $uperSecret
            hunter2${SUFFIX}
            ${DB_PASSWORD:hunter2}
            ${DB_PASSWORD-hunter2}
            ${A:-${B:-hunter2}}
            ${env:PW:-hunter2}
            ${env:PW,'hunter2'}
            {{ x | default('hunter2') }}
            {{ x | d("hunter2", true) }}
            {{ .Values.pw | default "hunter2" | quote }}
            {{ 'hunter2' | password_hash('sha512') }}
            {{ lookup('env', 'PW', default='hunter2') }}
            {{ lookup('hashi_vault', 'secret=secret/app token=hunter2') }}
            {% if a %}hunter2{% endif %}
            ${{ secrets.PW || 'hunter2' }}
            <%= ENV.fetch('PW', 'hunter2') %>
            <%= ENV.fetch('PW') { 'hunter2' } %>
            {{ pin | default(123456) }}
            {{ salt['pillar.get']('db:pw', 'hunter2') }}
            <%= hiera('db::pw', 'hunter2') %>
            ${${stage}.pw:hunter2}
            hunter2 ${SUFFIX}
            /k7MDENG/bPxRfiCYEXAMPLEKEY
            my.secret.key
            /kuz/Od/mtxYP22jgaDcZq8hbsvO1L0b5hQsK024
            fb.9n(xZ7S*2/U5C,!C!
            $(kDYRlg
            %4a%2b
            """.lines().toList();

    private static DataShape shape(String... documents) {
        DataShape shape = new DataShape();
        for (String document : documents) {
            YamlText text = new YamlText(document);
            shape.add(text.parse(), new ValueOrigin("d/a.yaml", text.documents().get(0)));
        }
        LikelySecrets.mark(shape, DataPlace.ofNodes("d", true));
        return shape;
    }

    private static boolean hasSecret(String... documents) {
        return shape(documents).hasWithin(ValueTrait.SECRET);
    }

    /** Returns documents that have a value wherever a password can be. */
    private static Stream<String> uses(String value) {
        JsonPrimitive quoted = new JsonPrimitive(value);
        return Stream.of(
                "password: " + quoted,
                "{'': 1, password: " + quoted + "}",
                "env: [{name: DB_PASSWORD, value: " + quoted + "}]",
                "args: [--password, " + quoted + "]",
                "{kind: Secret, data: {password: " + quoted + "}}",
                "run: " + new JsonPrimitive("PASSWORD=" + value + " make publish"));
    }

    @Test
    void aReferenceCausesNoMark() {
        assertThat(REFERENCES.stream().flatMap(SecretGuessesTest::uses).filter(SecretGuessesTest::hasSecret))
                .isEmpty();
    }

    @Test
    void aLiteralValueOrDefaultCausesAMark() {
        assertThat(LITERALS.stream().flatMap(SecretGuessesTest::uses).filter(document -> !hasSecret(document)))
                .isEmpty();
    }

    @Test
    void hardlyAnyRandomPasswordPassesForAReference() {
        Random random = new Random(1);
        String letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
        Stream<String> passwords = Stream.of(letters + "+/", letters + "!#$%&()*+,-./:;<=>?@[]^_{|}~")
                .flatMap(alphabet -> Stream.generate(() -> random.ints(16, 0, alphabet.length())
                                .mapToObj(i -> alphabet.substring(i, i + 1))
                                .collect(Collectors.joining()))
                        .limit(50_000));

        assertThat(passwords.filter(password -> !SecretTexts.isSecretVariable("password", password)))
                .hasSizeLessThan(2);
    }

    @Test
    void aFieldWithOnlyReferencesIsSpared() {
        assertThat(REFERENCES)
                .allMatch(text -> shape("password: " + new JsonPrimitive(text)).hasWithin(ValueTrait.SPARED));
    }

    @Test
    void settingsAndHarmlessTextsCauseNoMark() {
        assertThat("""
                permissions: {id-token: write}
                secrets: inherit
                server_tokens: "off"
                server_tokens: OFF
                max_tokens: 100
                budget_tokens: 2048
                persist-credentials: "false"
                update_password: on_create
                cache: {key: gems}
                script: const token = core.getInput('token')
                script: const token = getAuthToken(req)
                script: const JWT_SECRET = Deno.env.get('JWT_SECRET')
                script: const token = await fetchToken()
                shell: mysql -uroot -p${PW} -P 3306 -p
                command: "curl -u admin:{{ pw }} https://h/ && docker run -u 1000:1000 -p80:80 mysql"
                shell: 'echo "root:$ROOT_PW" | chpasswd'
                secrets: "NPM_TOKEN=${{ secrets.NPM }}\\nGIT=${{ secrets.GIT }}\\n"
                creds: '{"clientId": "${{ secrets.ID }}", "clientSecret": "${{ secrets.AZ }}"}'
                env: [{name: PW, valueFrom: {secretKeyRef: {name: db, key: password}}}]
                data: [{secretKey: password, remoteRef: {key: db}}]
                Authorization: Bearer ${{ secrets.API }}
                url: https://x:${{secrets.PAT}}@git.example/a
                url: postgres://${USER:app}:${PW}@db/app
                url: https://hooks.slack.com/services/${SLACK_PATH}
                args: ["--webhook-url=http://localhost:9000/refresh"]
                args: [--webhook-url, "http://127.0.0.1:9090/-/reload"]
                args: [--ask-pass, --verbose]
                {a: &x "${PW}", password: *x}
                """.lines().filter(SecretGuessesTest::hasSecret)).isEmpty();
    }

    @Test
    void aSecretBesideAReferenceCausesAMark() {
        assertThat("""
                run: TOKEN=${{ secrets.NPM }} PASSWORD=hunter2 make
                run: X=$(mysql --password=hunter2)
                url: postgres://${USER}:hunter2@${HOST}/app
                url: postgres://app:${PW:hunter2}@db/app
                webhook_url: https://ntfy.example/alerts
                shell: mysql -uroot -pS3cret -e x
                command: "curl -u admin:S3cret https://h/"
                shell: 'echo "root:S3cret" | chpasswd'
                raw: sshpass -p S3cret ssh h
                ini: password = Summer(2020)
                args: [--webhook-url=https://ntfy.example/alerts]
                url: ${URL:postgres://app:hunter2@db/app}
                args: ["--webhook-url=https://chat.example/in/T0aX9"]
                args: ["--webhook-url=https://chat.example/in?key=horse"]
                options: --user admin --password secret
                webhook_url: http://home:8123/api/webhook/open-the-door
                snmp: {community: write}
                id_token: horse
                {'': 1, credentials: {anna: horse}}
                """.lines().filter(document -> !hasSecret(document))).isEmpty();
    }

    @Test
    void aSecretDoesNotMarkTheDataOfOtherFiles() {
        String plain = "{kind: ConfigMap, data: {motd: hello}}";
        for (String secret : List.of("{kind: Secret, stringData: {pw: x1}}", "{kind: Secret, data: {pw: '${PW}'}}")) {
            assertThat(List.of(shape(plain, secret), shape(secret, plain)))
                    .noneMatch(shape -> shape.member("data").hasWithin(ValueTrait.SECRET));
        }
    }

    @Test
    @Timeout(120)
    void longTextsTakeLinearTime() {
        for (String part : List.of(
                "${", "{{", "{{'", "<%", "{%", "$(", "((", "%a", "a/", "/a", "pw=", "://a:", "$A", "'a' ", "a", " ")) {
            String text = part.repeat(200_000 / part.length());
            for (String whole : List.of(text, "{{ " + text + " }}=", "${" + text + "}=", "http://hooks.a/" + text)) {
                shape("password: " + new JsonPrimitive(whole));
            }
        }
    }
}
