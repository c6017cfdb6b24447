package io.revtree.service;

import java.util.concurrent.CopyOnWriteArrayList;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ChangeId;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.Network;
import io.revtree.service.access.Access;
import io.revtree.service.access.AccessPolicy;
import io.revtree.service.access.Grant;
import io.revtree.service.access.Identity;
import io.revtree.service.access.Protection;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Passage;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.root.RootService;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A small network whose first device is protected. anna writes; bob and cleo also approve. */
final class ReviewedNetwork implements AutoCloseable {

    static final String PROTECTED = "/devices/olt-1";
    static final String FREE = "/devices/olt-2";
    static final String THIRD = "/devices/olt-3";
    static final WriteOptions COMMIT = new WriteOptions("raise the vlan", false, null, Choices.NONE, 100, null);
    static final WriteOptions PROPOSE = COMMIT.by(Passage.PROPOSAL);
    static final WriteOptions DRY_RUN =
            new WriteOptions(null, true, null, Choices.NONE, 100, null).by(Passage.PROPOSAL);

    private final SmallNetwork network = new SmallNetwork();
    private final List<ConfigRoot> others = new ArrayList<>();
    final KvStore store = network.store;
    final ConfigRoot root = network.root;

    /** The grants by the name of a caller or of a group. */
    final Map<String, List<Grant>> grants = new HashMap<>(Map.of(
            "anna", List.of(Grant.writing("/**")),
            "bob", List.of(Grant.writing("/**"), approving("/**")),
            "cleo", List.of(Grant.reading("/**"), approving("/**"))));

    final List<Protection> protections =
            new ArrayList<>(List.of(new Protection("main", List.of(PROTECTED + "/**"), 1)));
    final Set<String> removedLogins = new HashSet<>();
    final List<String> audit = new CopyOnWriteArrayList<>();

    static Grant approving(String pattern) {
        return new Grant(List.of(), List.of(), List.of(), List.of(pattern), Grant.ALL_BRANCHES);
    }

    static Write set(String path, String assignment) {
        return Write.Edits.of(new Edit.Update(path, new Patch.Assigned(List.of(assignment))));
    }

    static void assertRefused(RequestException.Reason reason, String words, ThrowingCallable request) {
        assertThatThrownBy(request)
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    /** Opens another root, as a second server does. */
    ConfigRoot open(ConfigRoot.Builder builder) {
        ConfigRoot other = builder.load(Network.getDefaultInstance());
        others.add(other);
        return other;
    }

    TreeService service(ConfigRoot on, Identity caller) {
        AccessPolicy policy = new AccessPolicy() {
            @Override
            public List<Grant> grants(Identity who) {
                List<Grant> all = new ArrayList<>(grants.getOrDefault(who.name(), List.of()));
                who.groups().forEach(group -> all.addAll(grants.getOrDefault(group, List.of())));
                return all;
            }

            @Override
            public List<Protection> protections() {
                return List.copyOf(protections);
            }
        };
        return new RootService(on, false)
                .as(new Access(on, () -> policy, who -> removedLogins.contains(who.name()) ? null : who)
                        .permit(caller, (event, details) -> audit.add(caller.name() + " " + event + " " + details)));
    }

    TreeService service(ConfigRoot on, String name) {
        return service(on, new Identity(name, name.equals("admin") ? Identity.Ceiling.ADMIN : Identity.Ceiling.WRITE));
    }

    TreeService service(String name) {
        return service(root, name);
    }

    Proposals as(String name) {
        return service(name).proposals();
    }

    /** Commits one VLAN for some devices, without any guard. */
    void commit(String branch, String author, int vlan, String... paths) {
        ConfigBranch on = root.findBranch(branch) == null ? root.branch(branch, "main") : root.branch(branch);
        on.refresh();
        on.with(CommitOptions.standard().author(author))
                .transactVoid(edit -> List.of(paths).forEach(path -> edit.setField(path, "vlan", vlan)));
    }

    /** Has anna propose the VLAN 100 for some devices, on the branch "work". */
    long propose(String... paths) {
        commit("work", "anna", 100, paths);
        return as("anna").propose("work", null, "raise the vlan", null).id();
    }

    ChangeId change(long id) {
        return requireNonNull(as("admin").review(id, 0).change().changeId());
    }

    Review approve(String name, long id) {
        return as(name).approve(id, change(id), 100);
    }

    int vlan(String path) {
        return root.refresh().get(path, Device.class).getVlan();
    }

    @Override
    public void close() {
        others.forEach(ConfigRoot::close);
        network.close();
    }
}
