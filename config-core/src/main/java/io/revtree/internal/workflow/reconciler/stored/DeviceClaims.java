package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.ledger.LedgerProtos.ClaimRow;
import io.revtree.ledger.LedgerProtos.Header;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The index between targets and the devices that their {@code --identity} names. A <em>claim</em> is one relation of a target to a device.
 * Only reads are thread-safe.
 *
 * <p>One table has three kinds of row: the claims of a target, under its path; one row for each claim except {@link Role#HOLDS}, under its
 * role, device and path; and a mark for each device that several targets configure. So no lookup grows with the fleet, even if all its
 * targets have one identity.
 */
public final class DeviceClaims {

    private static final String SHARED = "S";

    /** The relation of a target to a device. Its first letter is stored. */
    public enum Role {
        /** The node at the head names the device. */
        WANTS,
        /** A call has gone to the device, which may still have its state. The targets with this role cannot be listed. */
        HOLDS,
        /** It holds the device and still wants it, or its call for the device is running. */
        CONFIGURES,
        /** It holds the device, and its next call is a removal. */
        LEAVES;

        private String of(String device) {
            return name().charAt(0) + device;
        }
    }

    /** One relation, with the hash of the device's identity. */
    public record Claim(Role role, String device) {
        private static Claim parse(String text) {
            return new Claim(
                    Stream.of(Role.values())
                            .filter(role -> text.startsWith(role.of("")))
                            .findFirst()
                            .orElseThrow(),
                    text.substring(1));
        }

        private String text() {
            return role.of(device);
        }
    }

    private final SideTable<ClaimRow> rows;
    private Set<String> outdated = new LinkedHashSet<>();

    private boolean coverAllTargets;

    DeviceClaims(Tree tree, Header header) {
        rows = new SideTable<>(tree, Header.CLAIMS_FIELD_NUMBER, ClaimRow.class);
        coverAllTargets = header.getHasClaims();
    }

    public boolean isEmpty() {
        return rows.size() == 0;
    }

    /** Deletes all claims, after a change of {@code --identity}. */
    void clear() {
        rows.clear();
        coverAllTargets = false;
    }

    SideTable<?> table() {
        return rows;
    }

    void writeTo(Header.Builder header) {
        header.setHasClaims(coverAllTargets);
    }

    private Stream<Claim> of(String path) {
        var row = rows.get(TargetKeys.key(path));
        return row == null ? Stream.empty() : row.getClaimsList().stream().map(Claim::parse);
    }

    public List<String> devices(String path, Role role) {
        return of(path).filter(claim -> claim.role == role).map(Claim::device).toList();
    }

    /** Returns the targets with a claim, by path. */
    public Stream<String> targets(Role role, String device) {
        String claim = role.of(device);
        Function<String, Optional<ClaimRow>> next = after -> Optional.ofNullable(rows.first(claim, after));
        return Stream.iterate(
                        next.apply(claim),
                        Optional::isPresent,
                        row -> row.map(ClaimRow::getKey).flatMap(next))
                .map(Optional::orElseThrow)
                .map(row -> TargetKeys.path(row.getKey().substring(claim.length()), row.getPath()));
    }

    /** Returns the targets that have a role at the device that one target wants, which may be among them. */
    public Stream<String> atDeviceOf(String path, Role role) {
        List<String> wanted = devices(path, Role.WANTS);
        return wanted.isEmpty() ? Stream.empty() : targets(role, wanted.get(0));
    }

    /** Returns the targets that configure the same device as another one. */
    public Stream<String> sharing() {
        return rows.range(SHARED, "")
                .flatMap(row -> targets(Role.CONFIGURES, row.getKey().substring(SHARED.length())))
                .distinct();
    }

    /** Sets the claims of a target, and returns those that it has lost. */
    public List<Claim> put(String path, Set<Claim> claims) {
        String key = TargetKeys.key(path);
        List<Claim> old = of(path).toList();
        if (claims.equals(Set.copyOf(old))) {
            return List.of();
        }
        List<Claim> lost = old.stream().filter(claim -> !claims.contains(claim)).toList();
        lost.forEach(claim -> index(claim, path, false));
        claims.stream().filter(claim -> !old.contains(claim)).forEach(claim -> index(claim, path, true));
        set(
                key,
                !claims.isEmpty(),
                ClaimRow.newBuilder()
                        .addAllClaims(claims.stream().map(Claim::text).sorted().toList()));
        return lost;
    }

    private void index(Claim claim, String path, boolean exists) {
        if (claim.role != Role.HOLDS) {
            set(
                    claim.text() + TargetKeys.key(path),
                    exists,
                    ClaimRow.newBuilder().setPath(TargetKeys.longPath(path)));
        }
        if (claim.role == Role.CONFIGURES) {
            set(
                    SHARED + claim.device,
                    targets(claim.role, claim.device).limit(2).count() == 2,
                    ClaimRow.newBuilder());
        }
    }

    private void set(String key, boolean exists, ClaimRow.Builder row) {
        rows.putUnchecked(key, exists ? row.setKey(key).build() : null);
    }

    void noteOutdated(String path) {
        outdated.add(path);
    }

    /** Returns the targets whose claims may have changed since the last call. After a change of {@code --identity}, these are all targets. */
    public List<String> takeOutdated(Supplier<List<String>> allTargets) {
        if (!coverAllTargets) {
            coverAllTargets = true;
            outdated.addAll(allTargets.get());
        }
        List<String> taken = List.copyOf(outdated);
        outdated = new LinkedHashSet<>();
        return taken;
    }
}
