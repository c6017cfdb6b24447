package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The settings of an issuer. No test here makes a connection. */
class IssuerTest {

    @Test
    void anAddressNeedsTlsUnlessItIsOnThisMachine() {
        assertThat(Stream.of("https://login.example/", "http://localhost:80", "http://127.0.0.1", "http://[::1]/a"))
                .allMatch(url -> Issuer.isProtected(URI.create(url)));
        assertThat(Stream.of(
                        "http://login.example",
                        "http://localhost.example",
                        "http://127.0.0.1.example",
                        "https://anna:secret@login.example",
                        "file:///keys",
                        "login.example"))
                .allSatisfy(url -> assertThatThrownBy(() -> new Issuer("corp", URI.create(url), "revtree", null))
                        .hasMessageStartingWith("url must begin with https://"));
    }

    @Test
    void aNameCannotContainTheSeparatorsOfUsersAndGroups() {
        assertThat(Stream.of("corp:a", "corp/a", ""))
                .allSatisfy(name -> assertThatThrownBy(
                                () -> new Issuer(name, URI.create("https://login.example"), "revtree", null))
                        .hasMessageStartingWith("the name of an issuer"));
    }
}
