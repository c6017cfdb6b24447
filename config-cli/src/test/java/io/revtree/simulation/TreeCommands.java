package io.revtree.simulation;

import static io.revtree.simulation.Installation.MAIN;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.Commit;
import io.revtree.FieldPath;
import io.revtree.LogQuery;
import io.revtree.service.TreeHead;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Write;
import io.revtree.service.table.TableFile;
import io.revtree.service.table.TableImport;
import io.revtree.service.text.InputListener;
import io.revtree.status.TargetQuery;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that edit and read the tree, each with the change that its user expects. */
final class TreeCommands {
    private final Installation product;
    private final ServedHistory history;
    private final CheckedCalls calls;

    TreeCommands(Installation product, ServedHistory history, CheckedCalls calls) {
        this.product = product;
        this.history = history;
        this.calls = calls;
    }

    static Write.Edits assignment(Cell cell, String value) {
        return Write.Edits.of(new Edit.Update(cell.path(), new Patch.Assigned(List.of(cell.field() + "=" + value))));
    }

    /** Returns the values of a new device. */
    static Values device(String path, UnaryOperator<String> valueOfField) {
        Values device = Values.NONE.with(new Cell(path, "name"), path.substring(path.lastIndexOf('/') + 1));
        for (String field : List.of("ip", "vlan", "prof", "pw", "pin", "fax")) {
            device = device.with(new Cell(path, field), valueOfField.apply(field));
        }
        return device;
    }

    static Write addition(TreeHead head, String path, Values device) {
        return Write.Edits.of(new Edit.Put(path, device.message(path, deviceType(head)), true));
    }

    static Descriptor deviceType(TreeHead head) {
        return head.schema().typesOf("/sites/*/devs/*").get(0);
    }

    void set(Step step, String branch) {
        set(step, branch, step.cell(product.plain(branch)));
    }

    /** Only team A has secrets in a layer, since a new device needs the right to reveal them. */
    void setInherited(Step step) {
        boolean isSecret = step.team() == User.A && step.chance("secret", 50);
        String node = step.chance("override", 25)
                ? step.device(product.plain(step.branch()))
                : isSecret || step.chance("site", 40) ? step.team().site() : "/profs/edge";
        set(step, step.branch(), new Cell(node, isSecret ? "pwd" : "dns"));
    }

    void setProfile(Step step) {
        set(step, step.branch(), new Cell("/profs/edge", "mtu"));
    }

    private void set(Step step, String branch, Cell cell) {
        String value = step.value(cell.field());
        calls.write(
                step,
                branch,
                "set " + cell + "=" + value,
                Intent.exactly(Map.of(cell, value)),
                assignment(cell, value));
    }

    void setWhere(Step step) {
        Values site = product.plain(step.branch()).within(step.team().site());
        String first = site.get(step.device(site), "name");
        String value = step.value("vlan");
        Map<Cell, String> cells = site.devices().stream()
                .filter(path -> site.get(path, "name").compareTo(first) >= 0)
                .collect(Collectors.toMap(path -> new Cell(path, "vlan"), path -> value));
        String pattern = step.team().site() + "/devs/*";
        calls.write(
                step,
                step.branch(),
                "set " + pattern + " --where 'name>=" + first + "' vlan=" + value,
                Intent.exactly(cells),
                Write.Edits.of(new Edit.Update(pattern, new Patch.Assigned(List.of("vlan=" + value))))
                        .selecting(List.of("name>=" + first)));
    }

    void setAll(Step step) {
        String value = String.valueOf(step.number() + (step.number() % 16 == 4 ? HarmedDevices.FIRST_VLAN : 100));
        Map<Cell, String> cells = product.plain(Installation.MAIN).devices().stream()
                .collect(Collectors.toMap(path -> new Cell(path, "vlan"), path -> value));
        calls.write(
                step,
                Installation.MAIN,
                "set '/sites/*/devs/*' --all vlan=" + value,
                Intent.exactly(cells),
                Write.Edits.of(new Edit.Update("/sites/*/devs/*", new Patch.Assigned(List.of("vlan=" + value))))
                        .selecting(List.of("name>=a")));
    }

    void importTable(Step step) {
        Cell cell = step.cell(product.plain(step.branch()));
        String value = step.value(cell.field());
        ByteString table = ByteString.copyFromUtf8("_path," + cell.field() + "\n" + cell.path() + "," + value);
        calls.write(
                step,
                step.branch(),
                "import a table with " + cell + "=" + value,
                Intent.exactly(Map.of(cell, value)),
                (head, options) -> {
                    InputListener refusing = new InputListener(done -> rows -> {}, errors -> {
                        throw RequestException.unfit(errors.toString());
                    });
                    List<Edit> edits = new TableImport(new TableFile("table", table, null, List.of()), head, "/", false)
                            .edits(refusing);
                    return head.write(
                            new Write.Edits(edits, List.of(), head.commit().id().toString()), options);
                });
    }

    void replace(Step step) {
        Values tree = product.plain(step.branch());
        List<String> twins = tree.within(step.team().site()).sharingAnAddress();
        if (twins.isEmpty()) {
            add(step, tree.get(step.device(tree), "ip"));
        } else {
            remove(step, twins.get(0));
        }
    }

    void add(Step step) {
        add(step, step.value("ip"));
    }

    private void add(Step step, String address) {
        String path = step.newDevice();
        Values device = device(path, field -> field.equals("ip") ? address : step.value(field));
        calls.write(
                step,
                step.branch(),
                "add " + path + " ip=" + address + " vlan=" + step.value("vlan") + " ...",
                Intent.exactly(device.cells()),
                (head, options) -> head.write(addition(head, path, device), options));
    }

    void remove(Step step) {
        remove(step, step.device(product.plain(step.branch())));
    }

    private void remove(Step step, String path) {
        Values tree = product.plain(step.branch());
        calls.write(
                step,
                step.branch(),
                "rm " + path,
                Intent.exactly(tree.changesTo(tree.without(path))),
                Write.Edits.of(new Edit.Remove(path)));
    }

    void move(Step step) {
        Values tree = product.plain(step.branch());
        String from = step.device(tree);
        if (product.unmarkedSecrets(step.branch()).containsKey(new Cell(from, "pin"))) {
            ProductExemption.UNMARKED_SECRET.use();
            throw new Step.Inapplicable(); // the manual says to set it again first
        }
        String to = step.newDevice();
        Map<Cell, String> moved = new TreeMap<>();
        tree.within(from).cells().forEach((cell, value) -> moved.put(new Cell(to, cell.field()), value));
        moved.put(new Cell(to, "name"), to.substring(to.lastIndexOf('/') + 1));
        Intent intent = Intent.exactly(tree.changesTo(tree.without(from).with(moved)));
        calls.write(step, step.branch(), "mv " + from + " " + to, intent, Write.Edits.of(new Edit.Move(from, to)));
    }

    void undo(Step step) {
        Cell cell = step.cell(product.plain(MAIN));
        if (step.chance("one field", 40)) {
            Intent intent = new Intent(Map.of(), (changed, value) -> changed.equals(cell));
            calls.write(step, MAIN, "undo " + cell, intent, new Write.Undo(cell.path(), FieldPath.parse(cell.field())));
        } else {
            String place = step.chance("site", 40) ? step.team().site() : cell.path();
            calls.write(
                    step,
                    MAIN,
                    "undo " + place,
                    new Intent(Map.of(), (changed, value) -> changed.isWithin(place)),
                    new Write.Undo(place));
        }
    }

    void restore(Step step) {
        ServedHistory.Change old = step.choose("commit", history.latest());
        String place = step.chance("site", 40) ? step.team().site() : step.device(old.after);
        Intent intent = Intent.exactly(product.plain(MAIN).within(place).changesTo(old.after.within(place)));
        calls.write(step, MAIN, "restore " + place + " " + old, intent, new Write.Restore(place, old.commit, null));
    }

    void revert(Step step) {
        ServedHistory.Change old = step.choose("commit", history.latest());
        calls.write(
                step,
                MAIN,
                "revert " + old,
                Intent.exactly(old.after.changesTo(old.before)),
                new Write.Revert(old.commit));
    }

    void merge(Step step, String from, String into) {
        calls.write(step, into, "merge " + from, merging(from, into), new Write.Merge(from));
    }

    /** Returns the changes that a branch has made since it left another one. */
    Intent merging(String from, String into) {
        Values base = product.plain(product.root().mergeBase(from, into).id().toString());
        return Intent.exactly(base.changesTo(product.plain(from)));
    }

    void decide(Step step, boolean confirms) {
        ServedHistory.Change change = step.choose("commit", history.decidable());
        User user = step.chance("author", 70) ? change.author : step.user();
        calls.log(step, user, (confirms ? "revtree confirm " : "revtree rollback ") + change);
        calls.ask(
                user,
                service -> confirms
                        ? service.confirmations().confirm(change.commit)
                        : service.confirmations().rollback(change.commit));
        Promise.TEAMS_ARE_APART.check(
                user == User.ADMIN
                        || change.cells.keySet().stream()
                                .noneMatch(
                                        cell -> cell.isWithin(user.otherTeam().site())),
                user,
                "decided on",
                change);
    }

    void read(Step step) {
        User user = step.choose("reader", User.TEAMS);
        calls.log(step, user, "revtree export; revtree log -p; revtree status; revtree unconfirmed; revtree proposals");
        calls.ask(user, service -> service.at(step.branch()).get("/", Integer.MAX_VALUE));
        calls.ask(user, service -> {
            try (Stream<Commit> log = service.at(step.branch()).log(LogQuery.ALL)) {
                return log.limit(10)
                        .map(commit -> commit.message() + service.changes(commit, CheckedCalls.CHANGES_MAX))
                        .toList();
            }
        });
        calls.ask(user, service -> service.reconcilers().targets(Installation.PUSH, TargetQuery.ALL));
        calls.ask(user, service -> service.confirmations().unconfirmed());
        calls.ask(
                user,
                service -> service.proposals().list(true).stream()
                        .map(each -> service.proposals().review(each.id(), CheckedCalls.CHANGES_MAX))
                        .toList());
    }
}
