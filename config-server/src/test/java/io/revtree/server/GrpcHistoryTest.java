package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Device;
import io.revtree.examples.access.LogLevel;
import io.revtree.examples.access.Network;
import io.revtree.v1.TreeProtos.BlameRequest;
import io.revtree.v1.TreeProtos.BlameResponse;
import io.revtree.v1.TreeProtos.Change;
import io.revtree.v1.TreeProtos.CommitInfo;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.DiffRequest;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.Fault;
import io.revtree.v1.TreeProtos.ListRefsRequest;
import io.revtree.v1.TreeProtos.ListRefsResponse;
import io.revtree.v1.TreeProtos.MergeRequest;
import io.revtree.v1.TreeProtos.Violation;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The fields of gRPC for outcomes, checks, conflicts and the history. */
class GrpcHistoryTest {

    private static final String DEVICE = "/devices/olt-01";
    private static final Network FIRST = Network.newBuilder()
            .addDevices(Device.newBuilder().setId("olt-01").setVlan(7))
            .addDevices(Device.newBuilder().setId("olt-02").setVlan(7))
            .build();

    private final ServedNetwork network = new ServedNetwork(
            ServedNetwork.memory(),
            store -> ConfigRoot.builder(store, Schema.of(FIRST))
                    .check((commit, out) -> {
                        if (commit.after().get(DEVICE, Device.class).getVlan() > 4094) {
                            out.add(DEVICE, "vlan", "range", "it is too great");
                        }
                    })
                    .create(FIRST),
            builder -> builder.withoutLogin("anna"));
    private final GrpcClient client = GrpcClient.of(network.server.uri());

    @AfterEach
    void close() {
        client.close();
        network.close();
    }

    private static CommitRequest.Builder vlan(String path, int vlan) {
        Any patch = Any.pack(Device.newBuilder().setVlan(vlan).build());
        return CommitRequest.newBuilder()
                .addEdits(Edit.newBuilder().setPath(path).setPatch(patch));
    }

    private CommitResult write(String method, Message.Builder request) {
        return client.call(method, request.build(), CommitResult.getDefaultInstance());
    }

    private String commit(CommitRequest.Builder request) {
        return write("Commit", request).getCommit().getId();
    }

    private int vlan() {
        return network.root.refresh().get(DEVICE, Device.class).getVlan();
    }

    @Test
    void aCommitLandsOnlyWithTheChangeThatItsDryRunHasShown() throws IOException {
        CommitResult shown = write("Commit", vlan(DEVICE, 9).setDryRun(true));
        commit(vlan(DEVICE, 8));

        Throwable refused = catchThrowable(() -> commit(vlan(DEVICE, 9).setExpect(shown.getChangeId())));

        assertThat(refused).hasMessageStartingWith("ABORTED");
        CommitResult present = GrpcClient.fault(refused).getPresent();
        assertThat(present.getChanges(0).getBefore().unpack(Device.class).getVlan())
                .isEqualTo(8);
        CommitResult made = write("Commit", vlan(DEVICE, 9).setExpect(present.getChangeId()));
        assertThat(List.of(shown, made, write("Commit", vlan(DEVICE, 9))))
                .extracting(CommitResult::getOutcome)
                .containsExactly("PREVIEWED", "COMMITTED", "UNCHANGED");
    }

    @Test
    void violationsAreInADryRunAndInTheDetailsOfARefusal() throws IOException {
        Violation expected = Violation.newBuilder()
                .setPath(DEVICE)
                .setField("vlan")
                .setRule("range")
                .setMessage("it is too great")
                .build();

        CommitResult shown = write("Commit", vlan(DEVICE, 5_000).setDryRun(true));
        Throwable refused = catchThrowable(() -> commit(vlan(DEVICE, 5_000)));

        assertThat(refused).hasMessageStartingWith("FAILED_PRECONDITION");
        Fault fault = GrpcClient.fault(refused);
        assertThat(List.of(shown.getViolationsList(), fault.getViolationsList()))
                .containsOnly(List.of(expected));
        assertThat(List.of(shown.getViolationCount(), fault.getViolationCount()))
                .containsOnly(1L);
    }

    @Test
    void aChoiceHoldsOnlyForTheConflictThatTheClientHasSeen() {
        String base = network.root.head().commit().id().toString();
        String seen = commit(vlan(DEVICE, 8));
        String newest = commit(vlan(DEVICE, 10));
        CommitRequest.Builder late = vlan(DEVICE, 9).setBase(base).addTake("theirs");

        assertThatThrownBy(() -> commit(late.setOnto(seen))).hasMessageStartingWith("ABORTED");
        commit(late.setOnto(newest));

        assertThat(vlan()).isEqualTo(9);
    }

    @Test
    void aBranchIsComparedFromItsMergeBaseAndBlamedByItsMerge() {
        network.root.branch("lab", "main");
        String aside = commit(vlan(DEVICE, 8).setBranch("lab"));
        commit(vlan("/devices/olt-02", 9));
        DiffRequest diff = DiffRequest.newBuilder()
                .setFrom("main")
                .setTo("lab")
                .setMergeBase(true)
                .build();

        assertThat(client.stream("Diff", diff, Change.getDefaultInstance()))
                .toIterable()
                .extracting(Change::getPath)
                .containsExactly(DEVICE);
        CommitInfo merge =
                write("Merge", MergeRequest.newBuilder().setRev("lab")).getCommit();
        assertThat(blame(BlameRequest.newBuilder()).getFieldsOrThrow("vlan").getId())
                .isEqualTo(aside);
        assertThat(blame(BlameRequest.newBuilder().setFirstParent(true)).getFieldsOrThrow("vlan"))
                .isEqualTo(merge);
    }

    @Test
    void aBlameNamesTheCommitThatHasClearedAPart() {
        Adapter.Builder adapter = Adapter.newBuilder().setId("a");
        adapter.getConfigBuilder().setLogLevel(LogLevel.DEBUG).addEndpoints("first");
        network.root.add("/adapters", adapter.build());
        adapter.getConfigBuilder().clearEndpoints();
        network.root.update("/adapters/a", adapter.build());
        BlameRequest request = BlameRequest.newBuilder()
                .setPath("/adapters/a")
                .setCleared(true)
                .build();

        assertThat(client.call("Blame", request, BlameResponse.getDefaultInstance())
                        .getFieldsMap()
                        .values())
                .extracting(CommitInfo::getId)
                .contains(network.root.head().commit().id().toString());
    }

    private BlameResponse blame(BlameRequest.Builder request) {
        return client.call("Blame", request.setPath(DEVICE).build(), BlameResponse.getDefaultInstance());
    }

    @Test
    void aDeletedBranchIsListedOnRequest() {
        network.root.branch("lab", "main");
        String last = commit(vlan(DEVICE, 8).setBranch("lab"));
        network.root.deleteBranch("lab");

        ListRefsRequest deleted = ListRefsRequest.newBuilder().setDeleted(true).build();

        assertThat(client.call("ListBranches", deleted, ListRefsResponse.getDefaultInstance())
                        .getRefsList())
                .singleElement()
                .matches(ref ->
                        ref.getName().equals("lab") && ref.getCommit().getId().equals(last) && ref.hasKeptUntil());
    }
}
