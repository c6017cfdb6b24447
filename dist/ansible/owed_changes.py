"""The registered changes of unsuccessful calls. A later run would skip a handler or a task with `when: result is changed`.

An owed handler sees such a result as changed again. An ordinary task does not, since it may import a seed into a database that is in use.
If it is skipped, and has not run before, the call fails instead and leaves the decision to the operator.
"""

import os
import re
import zlib
from collections import Counter
from typing import Any, Mapping, NamedTuple

from notifications import handlers_of, is_handler, texts
from private_parts import around, require
from tree_inventory import TEMPLATE

WITHOUT_WORK = ("assert", "debug")

# Besides the keys of changes and of finished follow-ups, a note has these marks.
UNFINISHED = "!"  # behind the key of a change whose follow-up has failed or was cut off
REPORTED = "reported"  # the call has failed for a skipped follow-up


class Step(NamedTuple):
    """The last task that has started on a host."""
    play: Any
    task: Any
    follows: set[str]  # the keys of the changes that it mentions
    registers: dict[str, str]  # the key for each of its variables


class OwedChanges:
    """The changes of one call and of the unsuccessful ones before it, each by a key that is the same in each run."""

    def __init__(self, target: str, noted: set[str], is_lost: bool, is_retry: bool) -> None:
        """A retry after the report of a skipped follow-up is the operator's word that the host does not need it."""
        self.target = target
        self.is_lost = is_lost
        self.is_excused = is_retry and REPORTED in noted
        self.earlier = noted - {REPORTED}
        self.noted = set(self.earlier)
        self.changed: dict[tuple[str, str], str] = {}  # the key of the change that a host's variable holds
        self.replayed: set[str] = set()  # the keys that handlers see as changed
        self.repeated: set[str] = set()  # the keys whose tasks have changed something in this call
        self.skipped: list[str] = []
        self.steps: dict[str, Step] = {}
        self.counts: Counter[str] = Counter()
        self.has_follow_up_run = False

    def install(self) -> None:
        from ansible.playbook.task import Task
        from ansible.vars.manager import VariableManager

        def get_vars(original: Any, _: Any, *args: Any, **named: Any) -> Any:
            variables, host = original(*args, **named), named.get("host")
            for (owner, name), key in self.changed.items() if is_handler(named.get("task")) else []:
                if key in self.replayed and host is not None and host.name == owner and name in variables:
                    variables[name] = as_changed(variables[name])
            return variables

        require(Task, "_parent")
        around(VariableManager, "get_vars", get_vars, "host", "task")

    def owed(self) -> list[str]:
        """Returns the words for the note, as they hold if the running tasks are cut off."""
        running = [key for step in self.steps.values() for key in step.registers.values() if key]
        return sorted({*self.noted, *running, *(key + UNFINISHED for step in self.steps.values() for key in step.follows)})

    def key(self, host: str, task: Any, name: str) -> str:
        """Returns the key of one registration or follow-up. It leaves out the line, so it outlasts most edits of the playbook."""
        place = f"{os.path.relpath((task.get_path() or '').rpartition(':')[0] or '.')} {name} {host == self.target}"
        self.counts[place] += 1
        return f"{zlib.crc32(f'{place} {self.counts[place]}'.encode(errors='replace')):x}"

    def play_starts(self) -> None:
        self.steps.clear()

    def task_starts(self, play: Any, host: str, task: Any) -> None:
        never_changes = task.changed_when is False or task.changed_when == [False]
        names = [task.register] if isinstance(task.register, str) else task.register or []
        registers = {name: "" if never_changes else self.key(host, task, name) for name in names}
        is_work = self.changed and not is_handler(task) and task.action.rpartition(".")[2] not in WITHOUT_WORK
        mentioned = mentions(task) if is_work else set()
        follows = {key for (owner, name), key in self.changed.items() if owner == host and name in mentioned}
        self.steps[host] = Step(play, task, follows, registers)

    def task_ends(self, host: str, outcome: str, is_changed: bool) -> None:
        if (step := self.steps.pop(host, None)) is None:
            return
        for key in step.follows:
            self.follow_up_ends(host, step.task, key, outcome)
        is_doubtful = outcome == "failed" or (self.is_lost and outcome != "skipped")
        for name, key in step.registers.items():
            self.changed.pop((host, name), None)
            is_for_handler = is_doubtful and any(name in mentions(each) for each in handlers_of(step.play).values())
            if key and (is_changed or outcome == "unreachable" or is_for_handler or key in self.earlier):
                self.changed[host, name] = key
                self.noted.add(key)
                self.repeated.update([key] * is_changed)
                if outcome != "failed" and (is_for_handler or key in self.earlier):
                    self.replayed.add(key)

    def follow_up_ends(self, host: str, task: Any, change: str, outcome: str) -> None:
        # The name as it is written: an evaluated one may be derived from a secret.
        name = (task.get_ds() or {}).get("name") or task.action
        own = self.key(host, task, f"{change} {name}")
        has_run_before = own in self.earlier and change + UNFINISHED not in self.earlier
        self.has_follow_up_run |= outcome != "skipped"
        if outcome in ("failed", "unreachable"):
            self.noted.add(change + UNFINISHED)
        elif outcome == "skipped" and change in self.earlier and change not in self.repeated:
            if not has_run_before and not self.is_excused:
                self.skipped.append(f"'{name}' ({os.path.relpath(task.get_path() or '.')})")
        elif outcome == "skipped" or task.action.rpartition(".")[2] != "set_fact":  # a fact ends with its run
            self.noted.add(own)

    def report(self) -> str:
        """Returns the reason why a playbook that has succeeded has not done all its work; empty if there is none."""
        if not self.skipped:
            return ""
        self.noted.add(REPORTED)
        return (f"an earlier, unfinished call has made a change that the task {', '.join(dict.fromkeys(self.skipped))} follows, and Ansible"
                " skips that task now. Do its work by hand if the host needs it; after that, revtree retry lets the host pass")


def mentions(task: Any) -> set[str]:
    """Returns the variables in the conditions and loops of a task, and of the blocks and includes around it."""
    if task is None:
        return set()
    loops = [text for text in texts(getattr(task, "loop", None)) if isinstance(text, str) and TEMPLATE.search(text)]
    code = " ".join(text for text in [*texts(task.when), *loops] if isinstance(text, str))
    return {*re.findall(r"(?<![\w.])\w+", re.sub(r"'[^']*'|\"[^\"]*\"", " ", code)), *mentions(task._parent)}


def as_changed(result: Any) -> Any:
    """Returns a task's result as changed, with all items of its loop that are not skipped. Another value stays as it is."""
    if not isinstance(result, Mapping) or "changed" not in result:
        return result
    changed: dict[str, Any] = {**result, "changed": True}
    if isinstance(result.get("results"), list):
        changed["results"] = [item if isinstance(item, Mapping) and item.get("skipped") else as_changed(item) for item in result["results"]]
    return changed
