"""The comparison of rendered templates for two states of a fleet, as text for reviewers."""

import argparse
import difflib
import re
from collections import defaultdict
from enum import Enum
from pathlib import Path
from typing import Any

from one_host import PLAY_HOSTS
from private_parts import around
from tree_inventory import TEMPLATE, Node, Refusal, add_hosts, as_template, is_sealed

NAMES_MAX = 10
# The names by which a template reaches other hosts.
OF_FLEET = {"groups", "hostvars", "vars", "query", "q", "inventory_hostnames", *PLAY_HOSTS}


class Verdict(Enum):
    PASSED = "everything rendered"
    BROKEN_BY_PROPOSAL = "the files render only without the proposal"
    UNKNOWN = "the fault lies elsewhere, such as in a template"


def used_names() -> set[str]:
    """Returns a set that collects the variables, functions and lookups of all templates that are rendered from now on."""
    from ansible.plugins.loader import lookup_loader
    from jinja2.runtime import Context
    names: set[str] = set()

    def resolve(original: Any, _: Any, name: str) -> Any:
        names.add(name)
        return original(name)

    def load(original: Any, plugins: Any, name: str, *args: Any, **named: Any) -> Any:
        if plugins is lookup_loader:
            names.add(name.rpartition(".")[2])
        return original(name, *args, **named)

    around(Context, "resolve_or_missing", resolve)
    around(type(lookup_loader), "get", load)
    return names


def masked(value: Any, other: Any, changed: str) -> Any:
    """Replaces each secret by a stand-in, which tells whether the other side has the same one in that place."""
    if isinstance(value, dict):
        return {key: masked(each, other.get(key) if isinstance(other, dict) else None, changed) for key, each in value.items()}
    if isinstance(value, list):
        return [masked(each, other[i] if isinstance(other, list) and i < len(other) else None, changed) for i, each in enumerate(value)]
    if is_sealed(value) or (value and is_sealed(other)):
        return "<secret>" if value == other else changed
    return value


def render(hosts: dict[str, Node], options: argparse.Namespace) -> dict[tuple[str, str], str | Exception]:
    """Returns the text or the fault for each template and each of its hosts."""
    import ansible.template
    from ansible.inventory.manager import InventoryManager
    from ansible.parsing.dataloader import DataLoader
    from ansible.playbook.play import Play
    from ansible.vars.hostvars import HostVars
    from ansible.vars.manager import VariableManager

    loader = DataLoader()
    inventory = InventoryManager(loader, parse=False)
    add_hosts(inventory, hosts, options.group_by, templates=False)
    manager = VariableManager(loader, inventory)
    HostVars(inventory, manager, loader)  # registers itself
    # Before version 2.19, Ansible parses a result that looks like JSON.
    as_text = {} if hasattr(ansible.template, "trust_as_template") else {"convert_data": False}
    lookup = as_template(f"{{{{ lookup('template', revtree_template, **{as_text}) }}}}")
    results: dict[tuple[str, str], str | Exception] = {}
    for template in options.templates:
        pattern, _, name = template.rpartition("=")
        file = Path(name).resolve(strict=True)
        roles = [str(folder.parent) for folder in file.parents if folder.name == "templates" and folder.parent != Path.cwd()][:1]
        files = [str(Path(each).resolve(strict=True)) for each in options.vars]
        play = Play.load({"hosts": pattern or "all", "roles": roles, "vars_files": files}, manager, loader)
        of_task = {"revtree_template": str(file), "ansible_search_path": [*roles, str(Path.cwd())]}
        if roles:
            of_task.update(role_path=roles[0], role_name=Path(roles[0]).name)
        for host in inventory.get_hosts(pattern or "all"):
            try:
                known = {**manager.get_vars(play, host), **of_task}
                text = str(ansible.template.Templar(loader, variables=known).template(lookup, **as_text) or "")
                results[template, host.name] = text if text.strip() else ""
            except Exception as fault:  # Filters raise anything.
                results[template, host.name] = fault
    return results


def difference(before: str, after: str) -> str:
    """Returns the changed lines without context and line numbers, which would set the hosts of one change apart."""
    lines = list(difflib.unified_diff(before.splitlines(True), after.splitlines(True), n=0))[3:]
    return "\n".join("..." if line[0] == "@" else line[:-1] if line[-1] == "\n" else line + " [no line feed]" for line in lines)


def once(message: str) -> str:
    """Returns a message without the sentences that Ansible repeats for each level of a template."""
    return ". ".join(dict.fromkeys(message.split(". ")))


def in_stored_templates(before: Node, after: Node) -> set[str]:
    """Returns the changed variables of a host that are templates, or that its stored templates name."""
    templates = {name: str(value) for name, value in after.items() if TEMPLATE.search(str(value))}
    words = {*templates, *re.findall(r"\w+", " ".join(templates.values()))}
    return {name for name in before.keys() | after.keys() if name in words and before.get(name) != after.get(name)}


def counted(hosts: list[str]) -> str:
    return f"{len(hosts)} host{'s' * (len(hosts) != 1)} ({', '.join(hosts[:NAMES_MAX])}{', ...' * (len(hosts) > NAMES_MAX)})"


def compare(before: dict[str, Node], after: dict[str, Node], options: argparse.Namespace) -> tuple[Verdict, list[str]]:
    """Returns the verdict, and the sections of the report: the summary, the errors, and the differences."""
    import ansible.plugins.loader
    getattr(ansible.plugins.loader, "init_plugin_loader", lambda: None)()  # from version 2.15 on
    ansible.plugins.loader.add_all_plugin_dirs(".")
    old = render(masked(before, after, "<old secret>"), options)
    new = render(masked(after, before, "<new secret>"), options)

    # A template may be meant for some hosts only. One without any output would look like no change.
    for template in options.templates:
        if not any(result for side in (old, new) for (name, _), result in side.items() if name == template):
            for side in old, new:
                side.update({file: ValueError("the output is empty for all hosts") for file in side if file[0] == template})

    errors: dict[tuple[str, str], list[str]] = defaultdict(list)
    changes: dict[tuple[str, str], list[str]] = defaultdict(list)
    files = sorted(old.keys() | new.keys())
    unused = set(options.templates) - {template for template, _ in files}
    if not files:
        raise Refusal(f"{min(unused)} has no host on either side; check both patterns and --group-by")
    for template, host in files:
        was, becomes = old.get((template, host), ""), new.get((template, host), "")
        for moment, result in ("before", was), ("after", becomes):
            if isinstance(result, Exception):
                errors[f"ERROR in {template} {moment} the proposal", once(str(result))].append(host)
        if isinstance(becomes, str) and was != becomes:
            gone = "BECOMES EMPTY" if (template, host) in new else "is removed"
            verb = "is repaired" if isinstance(was, Exception) else "is added" if not was else "changes" if becomes else gone
            changes[f"{template} {verb}", difference(was if isinstance(was, str) else "", becomes)].append(host)

    judged = [*new.values(), *([] if options.allow_repair else old.values())]
    has_passed = all(isinstance(result, str) for result in judged)
    summary = [f"Rendering passed: {sum(map(len, changes.values()))} of {len(files)} files differ." if has_passed else "Rendering FAILED."]
    summary += [f"WARNING: {template} has no host on either side, and was not rendered." for template in sorted(unused)]
    edited = [host for host in sorted(before.keys() | after.keys()) if before.get(host) != after.get(host)]
    shown = {host for hosts in [*errors.values(), *changes.values()] for host in hosts}
    if unseen := [host for host in edited if host not in shown]:
        summary.append(f"Variables change for {counted(unseen)} without a difference in these files.")
    if hidden := {host: names for host in edited if (names := in_stored_templates(before.get(host, {}), after.get(host, {})))}:
        listed = ", ".join(sorted(set().union(*hidden.values())))
        summary.append(f"WARNING: stored templates of {counted(list(hidden))} were not evaluated, and hide the effect of: {listed}")
    sections = [f"{title} for {counted(hosts)}:\n{body}" for (title, body), hosts in [*errors.items(), *changes.items()]]
    has_failed = [any(isinstance(result, Exception) for result in side.values()) for side in (old, new)]
    verdict = Verdict.PASSED if has_passed else Verdict.BROKEN_BY_PROPOSAL if has_failed == [False, True] else Verdict.UNKNOWN
    return verdict, [re.sub(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", lambda control: ascii(control[0])[1:-1], each)
                     for each in ["\n".join(summary), *sections]]
