package io.revtree.server.resource;

import com.google.gson.stream.JsonWriter;
import io.revtree.ConfigPath;
import io.revtree.Region;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Reply;
import io.revtree.service.access.Allowed;
import io.revtree.service.access.Permit;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The caller's rights at a place and its children, so that a page offers only what may be done: {@code GET /v1/rights}. */
final class RightsResource {

    private static final int CHILDREN_MAX = 200;

    private RightsResource() {}

    static Reply reply(HttpCall call) {
        Parameters parameters = call.parameters();
        String path = Objects.requireNonNullElse(parameters.text("path"), "/");
        String branch = Objects.requireNonNullElse(
                parameters.text("branch"), call.tree().branch());
        List<String> names = parameters.all("child");
        parameters.refuseOthers();
        if (names.size() > CHILDREN_MAX) {
            throw HttpFault.badRequest("the parameter child is given " + names.size() + " times; ask for at most "
                    + CHILDREN_MAX + " children at once");
        }
        Permit permit = call.permit();
        ConfigPath parent = ConfigPath.parse(path);
        List<Allowed> all = permit.allowed(
                branch,
                Stream.concat(
                                Stream.of(path),
                                names.stream().map(name -> parent.with(name).toString()))
                        .toList());
        Allowed own = all.get(0);
        Map<String, Allowed> children = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            children.put(names.get(i), all.get(i + 1));
        }
        boolean mayWrite = permit.writable(permit.judgedAs(branch)) != Region.NONE;
        boolean mayManage = call.admission().mayManageBranch().test(branch);
        return Reply.object(out -> {
            out.name("branch").value(branch);
            out.name("may_write_branch").value(mayWrite);
            out.name("may_manage_branch").value(mayManage);
            out.name("may_tag").value(permit.writesAnywhere());
            write(out.name("rights"), own);
            out.name("children").beginObject();
            for (Map.Entry<String, Allowed> child : children.entrySet()) {
                write(out.name(child.getKey()), child.getValue());
            }
            out.endObject();
        });
    }

    private static void write(JsonWriter out, Allowed allowed) throws IOException {
        out.beginObject();
        out.name("read").value(name(allowed.read()));
        out.name("write").value(name(allowed.write()));
        out.name("reveal").value(name(allowed.reveal()));
        out.name("approve").value(name(allowed.approve()));
        out.name("protect").value(name(allowed.protect()));
        out.endObject();
    }

    private static String name(Region.Extent extent) {
        return extent.name().toLowerCase(Locale.ROOT);
    }
}
