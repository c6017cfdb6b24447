package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.Region.Extent;
import io.revtree.examples.access.Network;
import io.revtree.service.access.Access;
import io.revtree.service.access.Audit;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Identity.Ceiling;
import io.revtree.service.access.Permit;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the right {@code drive}, and the placeholder of its rules. */
class DriveRightTest {

    private final KvStore store = ServedNetwork.memory();
    private final ConfigRoot root = ConfigRoot.create(store, Network.getDefaultInstance());
    private final Access access;

    DriveRightTest(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("access.yaml"), """
                issuers: {corp: {url: "https://corp.example", audience: revtree}}
                rules:
                  - {who: ["token:host-{name}", "user:corp/a{name}a"], drive: {web: "/devices/{name}"}, read: /adapters/**}
                  - {who: "token:port-{name}", drive: {web: "/devices/*/ports/{name}"}, read: "/devices/a/ports/{name}"}
                  - {who: "token:plain-{name}", read: "/devices/{name}"}
                  - {who: token:all, drive: {web: /devices/*}}
                """);
        access = new Access(root, AccessFile.open(file, root), same -> same);
    }

    @AfterEach
    void close() {
        root.close();
        store.close();
    }

    private Permit permit(String name) {
        return access.permit(new Identity(name, Ceiling.READ), Audit.NONE);
    }

    private Region targetsOfUser(String name) {
        return access.permit(new Identity("corp:" + name, Ceiling.WRITE, "corp", Set.of(), Map.of()), Audit.NONE)
                .drivable("web");
    }

    private boolean has(Region region, String path) {
        return region.extent(root.head(), path).hasPlace();
    }

    @Test
    void driveGivesTheTargetsOfOneReconcilerAndNothingElse() {
        Permit all = permit("all");

        assertThat(has(all.drivable("web"), "/devices/a")).isTrue();
        assertThat(List.of(all.drivable("dns"), all.readable(), all.revealable()))
                .containsOnly(Region.NONE);
        assertThatThrownBy(all::requireAnyRight).hasMessageContaining("which drive does not include");
    }

    @Test
    void withoutAPolicyOnlyAdminsDrive() {
        for (Ceiling role : Ceiling.values()) {
            Permit permit = Access.byRoles(root).permit(new Identity("a", role), Audit.NONE);
            assertThat(permit.drivable("web")).isSameAs(permit.isAdmin() ? Region.ALL : Region.NONE);
        }
    }

    @Test
    void anyNameIsExactlyOneKey() {
        List<String> parts =
                List.of("", "a", "*", "/", "%2A", "%", "%61", ".", ",", "{name}", "$0", "\\", "/ports/1", "ö");
        List<String> names = parts.stream()
                .flatMap(first -> parts.stream().skip(1).map(first::concat))
                .distinct()
                .toList();
        for (String name : names) {
            Region targets = permit("host-" + name).drivable("web");
            assertThat(names)
                    .filteredOn(
                            key -> targets.extent(root.head(), ConfigPath.format("/devices/{}", key)) != Extent.NONE)
                    .containsExactly(name);
        }
    }

    @Test
    void aNameThatIsNotAKeyGetsNothingByThatPattern() {
        assertThat(has(permit("port-7").drivable("web"), "/devices/a/ports/7")).isTrue();
        assertThat(has(permit("port-7").readable(), "/devices/a/ports/7")).isTrue();
        for (String name : List.of("port-007", "port-+7", "port-x", "port-*", "port-4294967303", "host-")) {
            assertThat(List.of(permit(name).drivable("web"), permit(name).readable()))
                    .as(name)
                    .containsOnly(Region.NONE);
        }
        for (String name : List.of("x".repeat(10_000), "x".repeat(70_000), "\ud800")) {
            assertThat(permit("host-" + name).drivable("web")).isSameAs(Region.NONE);
            assertThat(has(permit("host-" + name).readable(), "/adapters/a")).isTrue();
        }
    }

    @Test
    void aUserMatchesWithItsIssuerAndBothEndsOfItsName() {
        assertThat(has(targetsOfUser("aba"), "/devices/b")).isTrue();
        assertThat(Stream.of("a", "aa", "abb", "bba").map(this::targetsOfUser)).containsOnly(Region.NONE);
        assertThat(permit("corp:aba").drivable("web")).isSameAs(Region.NONE);
    }

    @Test
    void bracesAreLiteralWithoutDrive() {
        assertThat(permit("plain-a").readable()).isSameAs(Region.NONE);
        assertThat(has(permit("plain-{name}").readable(), "/devices/{name}")).isTrue();
    }

    @Test
    @Tag("ci")
    void aFleetSharesItsCommonRights() {
        Region shared = permit("host-a").readable();

        assertThat(IntStream.range(0, 11_000)).allMatch(i -> permit("host-" + i).readable() == shared);
    }
}
