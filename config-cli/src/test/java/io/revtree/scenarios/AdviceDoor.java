package io.revtree.scenarios;

import com.google.gson.Gson;
import io.revtree.cli.CommandLineRun.Result;
import io.revtree.scenarios.Hazard.Command;
import io.revtree.scenarios.Hazard.Folder;
import io.revtree.scenarios.Hazard.Import;
import io.revtree.scenarios.Hazard.Input;
import io.revtree.scenarios.Hazard.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A door that takes the writes of a {@link Hazard}, and returns only the codes of their advice. A fault is a {@link Refusal}. */
record AdviceDoor(Stage stage, Door door) {

    /** Makes a write, with options by their names in HTTP and gRPC. */
    List<String> send(Input input, Map<String, String> options) {
        if (input instanceof Request request) {
            Write write = request.write();
            for (Map.Entry<String, String> option : options.entrySet()) {
                write = option.getKey().equals("dry_run")
                        ? write.dryRun()
                        : write.with(option.getKey(), option.getValue());
            }
            return door instanceof ShellDoor shell
                    ? codes(shell.run(write))
                    : Answers.advice(((ApiDoor) door).answer(write));
        } else if (input instanceof Command command) {
            return run(options, command.line().split(" "));
        } else if (input instanceof Import files) {
            String source = stage.directory(files.files(), files.encoding())
                    .resolve(files.source())
                    .normalize()
                    .toString();
            return run(options, "import", source, "/hosts");
        }
        Folder folder = (Folder) input;
        return door instanceof ApiDoor api
                ? Answers.advice(api.sendFolder("Apply", folder.json(), "hazards.Host", parameters(options)))
                : run(options, "apply", folder.writtenFor(stage).toString());
    }

    /** Returns the codes in the review of a proposal, which the shell prints for people. */
    List<String> review(long id) {
        return door instanceof ShellDoor shell
                ? ShellDoor.advice(ShellDoor.succeeded(shell.shell().run("proposals", Long.toString(id)))
                        .out())
                : Answers.advice(door.review(id).getAsJsonObject("change"));
    }

    List<String> land(long id, String failOn) {
        if (door instanceof ApiDoor api) {
            Map<String, String> options = door.kind() == Door.Kind.GRPC
                    ? Map.of("id", Long.toString(id), "fail_on", failOn)
                    : Map.of("fail_on", failOn);
            return Answers.advice(api.ask("LandProposal", "POST /v1/proposals/" + id + "/land", parameters(options)));
        }
        return run(Map.of("fail_on", failOn), "land", Long.toString(id), "--detach");
    }

    private List<String> run(Map<String, String> options, String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        options.forEach((name, value) -> words.add("--" + name.replace('_', '-') + "=" + value));
        return codes(((ShellDoor) door).shell().run(words.toArray(String[]::new)));
    }

    private static List<String> codes(Result printed) {
        return ShellDoor.advice(ShellDoor.succeeded(printed).err());
    }

    private static String parameters(Map<String, String> options) {
        Map<String, Object> all = new HashMap<>(options);
        all.computeIfPresent("fail_on", (name, codes) -> List.of(codes));
        return new Gson().toJson(all);
    }
}
