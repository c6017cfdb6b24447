package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.Conflict;
import io.revtree.Reference;
import io.revtree.folder.ApplyOptions;
import io.revtree.service.SchemaReport;
import io.revtree.service.bind.Adapter;
import io.revtree.service.bind.Member;
import io.revtree.service.bind.NextPage;
import io.revtree.service.bind.RecordType;
import io.revtree.service.operation.DeadlineOperations;
import io.revtree.service.operation.FolderAnswer;
import io.revtree.service.operation.OperationType;
import io.revtree.service.operation.WriteParameters;
import io.revtree.v1.TreeProtos;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the table of operations, the routes and {@code tree.proto} say the same. */
class OperationTableTest {

    private static final Descriptors.ServiceDescriptor TREE =
            TreeProtos.getDescriptor().findServiceByName("Tree");

    /** Each route outside of the table, with its gRPC methods or the reason for having none. */
    private static final String OTHER_ROUTES = """
            GET /v1/tree/*            Get List
            PUT /v1/tree/*            Commit
            PATCH /v1/tree/*          Commit
            POST /v1/tree/*           Commit
            DELETE /v1/tree/*         Commit
            GET /v1/state             none: it starts the command line; Show has the commit, and GetSchema the schema
            GET /v1/exists            none: Get fails with NOT_FOUND
            GET /v1/keys              none: List has the keys with their nodes
            GET /v1/inheritance       none: gRPC reads own values alone
            GET /v1/violations        Check
            GET /v1/references        ListReferences
            GET /v1/schema            GetSchema
            POST /v1/schema           ChangeSchema
            POST /v1/table            none: it writes CSV for downloads
            POST /v1/parse            none: it reads JSON and YAML for editors
            POST /v1/seal             Seal
            GET /v1/log               Log
            GET /v1/diff              Diff
            GET /v1/blame             Blame
            GET /v1/commits/*         Show
            GET /v1/transactions/*    GetTransaction
            POST /v1/commits          Commit
            POST /v1/merge            Merge
            POST /v1/revert           Revert
            POST /v1/cherry-pick      CherryPick
            POST /v1/restore          Restore
            POST /v1/undo             Undo
            POST /v1/plan             Plan
            POST /v1/apply            Apply
            GET /v1/tags/*            ListTags
            PUT /v1/tags/*            SetTag
            DELETE /v1/tags/*         DeleteTag
            GET /v1/branches/*        ListBranches
            PUT /v1/branches/*        CreateBranch
            DELETE /v1/branches/*     DeleteBranch
            GET /v1/deleted-branches  ListBranches
            GET /v1/watch             Watch
            GET /v1/live              none: it is the protocol of config-client
            GET /v1/caller            none: it serves logins; GetRights has the rights
            POST /v1/login            none: a session is a cookie
            DELETE /v1/login          none: a session is a cookie
            GET /v1/openapi.json      none: gRPC has reflection
            POST /v1/store/*          none: it is the protocol of store-http
            POST /v1/reconcilers/{name}/call    none: agents speak HTTP
            POST /v1/reconcilers/{name}/report  none: agents speak HTTP
            GET /metrics              none: Prometheus reads HTTP
            """;

    /** The values whose messages have no record. */
    private static final Map<Class<?>, String> MESSAGES = Map.of(
            Instant.class,
            "Timestamp",
            Duration.class,
            "Duration",
            Message.class,
            "Any",
            ConfigChange.class,
            "Change",
            Conflict.class,
            "Conflict");

    private final Set<FieldDescriptor> declared = new HashSet<>();
    private final Set<FieldDescriptor> bound = new HashSet<>();

    static List<OperationType> operations() {
        return OperationType.all();
    }

    /** Returns the gRPC methods of each route, by the route's method and path. */
    static Map<String, List<String>> grpcMethods() {
        Map<String, List<String>> methods = new HashMap<>();
        OTHER_ROUTES
                .lines()
                .map(line -> line.split(" +", 3))
                .forEach(row -> methods.put(
                        row[0] + " " + row[1],
                        row[2].startsWith("none: ") ? List.of() : List.of(row[2].split(" ", -1))));
        operations().stream()
                .map(OperationType::served)
                .forEach(each -> methods.put(each.method() + " " + each.path(), List.of(each.rpc())));
        return methods;
    }

    @Test
    void eachRouteHasAGrpcMethodOrAReasonAndEachMethodARoute() {
        Map<String, List<String>> methods = grpcMethods();

        try (ServedNetwork network = new ServedNetwork()) {
            assertThat(OpenApiTest.routes(network.root).all())
                    .map(route -> route.method() + " " + route.path())
                    .containsExactlyInAnyOrderElementsOf(methods.keySet());
        }
        assertThat(methods.values().stream().flatMap(List::stream))
                .hasSameElementsAs(TREE.getMethods().stream()
                        .map(method -> method.getName())
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("operations")
    void theParametersOfAnOperationAreTheFieldsOfItsRequest(OperationType type) {
        bind(type.request(), TREE.findMethodByName(type.served().rpc()).getInputType());

        assertThat(unbound()).isEmpty();
        assertThat(RecordType.of(type.request()).members())
                .filteredOn(member -> !member.raw().isPrimitive() && member.raw() != List.class)
                .allSatisfy(member -> assertThat(member.isNullable())
                        .as("%s is nullable unless it is required or has a default", member.name())
                        .isEqualTo(!member.has(Adapter.REQUIRED) && member.otherwise() == null));
    }

    /** Several records can share a message, so one of them must have each field. */
    @Test
    void theMembersOfAllAnswersAreTheFieldsOfTheirMessages() {
        operations()
                .forEach(type -> bind(
                        type.answer(),
                        TREE.findMethodByName(type.served().rpc()).getOutputType()));
        bind(FolderAnswer.class, TreeProtos.ApplyResponse.getDescriptor());
        bind(SchemaReport.class, TreeProtos.ChangeSchemaResponse.getDescriptor());
        bound.add(TreeProtos.ChangeSchemaResponse.getDescriptor().findFieldByName("result"));
        bound.add(TreeProtos.CommitInfo.getDescriptor().findFieldByName("inexact")); // of blame and log
        bind(Reference.class, TreeProtos.Reference.getDescriptor());

        assertThat(unbound()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Commit, edits base require",
        "Restore, path rev base",
        "Undo, path field",
        "Merge, rev",
        "Apply, name patterns files exported exported_patterns"
    })
    void aWriteHasAllCommonParametersBesidesItsOwn(String method, String own) {
        Descriptor request = TREE.findMethodByName(method).getInputType();
        RecordType.of(WriteParameters.class).members().stream()
                .filter(member ->
                        method.equals("Merge") || !member.name().equals("keep_violations")) // only a merge brings rules
                .forEach(member -> bind(member, request));
        if (method.equals("Apply")) {
            bind(ApplyOptions.class, request);
        }

        assertThat(request.getFields())
                .filteredOn(field -> !bound.contains(field))
                .map(FieldDescriptor::getName)
                .containsExactly(own.split(" ", -1));
    }

    @Test
    void aFieldWithoutAMemberAndAMemberWithoutAFieldAreFound() {
        bind(DeadlineOperations.Confirm.class, TreeProtos.ExtendRequest.getDescriptor());

        assertThat(unbound()).containsExactly("revtree.v1.ExtendRequest.by");
        assertThatThrownBy(() -> bind(DeadlineOperations.Extend.class, TreeProtos.DeadlineRequest.getDescriptor()))
                .hasMessageContaining("DeadlineRequest.by");
    }

    private Stream<String> unbound() {
        return declared.stream().filter(field -> !bound.contains(field)).map(FieldDescriptor::getFullName);
    }

    private void bind(Class<?> record, Descriptor message) {
        declared.addAll(message.getFields());
        RecordType.of(record).members().forEach(member -> bind(member, message));
    }

    private void bind(Member member, Descriptor message) {
        if (member.has(Adapter.NO_PROTO) || member.has(Adapter.CHANGE_LIMIT)) {
            return;
        }
        if (member.field() == null) {
            bind(member.raw(), message);
            return;
        }
        String name = message.getName() + "." + member.field() + " in tree.proto, for " + member.accessor();
        FieldDescriptor field = message.findFieldByName(member.field());
        assertThat(field).as(name).isNotNull();
        bound.add(field);
        assertThat(field.isMapField()).as(name).isEqualTo(member.raw() == Map.class);
        assertThat(field.isRepeated() && !field.isMapField()).as(name).isEqualTo(member.raw() == List.class);

        Class<?> type = field.isRepeated() ? member.itemType() : member.raw();
        FieldDescriptor value = field.isMapField() ? field.getMessageType().findFieldByName("value") : field;
        if (type == NextPage.class) {
            assertThat(member.accessor().getDeclaringClass()).isAssignableTo(NextPage.Paged.class);
        } else if (MESSAGES.containsKey(type)) {
            assertThat(value.getMessageType().getName()).as(name).isEqualTo(MESSAGES.get(type));
        } else if (RecordType.hasMembers(type)) {
            bind(type, value.getMessageType());
        } else {
            assertThat(value.getJavaType().name())
                    .as(name)
                    .isEqualToIgnoringCase(
                            type.isPrimitive() || type == Long.class || type == Boolean.class
                                    ? type.getSimpleName()
                                    : "string");
        }
    }
}
