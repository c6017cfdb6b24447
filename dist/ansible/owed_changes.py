"""The registered changes whose follow-up work has not succeeded. A later run would skip a task or handler with `when: result is changed`.

The next call sees such a result as changed again. Only the variable differs, so the task notifies no handler that has already succeeded.
A doubt suffices for a handler, but not for an ordinary task, which may import a seed into a database. So only handlers see a change that
is not certain, as of a task that was cut off, or of a single item of a loop.
"""

import os
import re
import zlib
from collections import Counter
from typing import Any, Mapping, NamedTuple

from notifications import handlers_of, is_handler, texts
from private_parts import around, require
from tree_inventory import TEMPLATE

UNCERTAIN = "?"  # the end of the key of a change that may not have happened

# These actions only prepare or announce the work that follows a change.
WITHOUT_WORK = ("assert", "debug", "set_fact", "include", "include_role", "include_tasks", "include_vars")


class Step(NamedTuple):
    """The last task that has started on a host."""
    play: Any
    task: Any
    follows: set[str]  # the keys of the changes that it mentions
    registers: dict[str, str]  # the key for each of its variables


class OwedChanges:
    """The changes of one call, each by a key that is the same in each run."""

    def __init__(self, target: str, inherited: set[str], is_lost: bool) -> None:
        self.target = target
        self.is_lost = is_lost
        self.inherited = inherited  # until their tasks have run
        self.waiting: set[str] = set()  # for their first follow-up
        self.failed: set[str] = set()  # in a follow-up
        self.changed: dict[tuple[str, str], str] = {}  # the key of the change that a host's variable holds
        self.forced: set[str] = set()
        self.steps: dict[str, Step] = {}
        self.counts: Counter[str] = Counter()
        self.has_follow_up_run = False

    def install(self) -> None:
        from ansible.playbook.task import Task
        from ansible.vars.manager import VariableManager

        def get_vars(original: Any, _: Any, *args: Any, **named: Any) -> Any:
            variables, host = original(*args, **named), named.get("host")
            for_handler = is_handler(named.get("task"))
            for (owner, name), key in self.changed.items():
                is_shown = key in self.forced and (for_handler or not key.endswith(UNCERTAIN))
                if is_shown and host is not None and host.name == owner and name in variables:
                    variables[name] = as_changed(variables[name], with_items=for_handler)
            return variables

        require(Task, "_parent")
        around(VariableManager, "get_vars", get_vars, "host", "task")

    def owed(self, handlers: list[tuple[str, Any]]) -> list[str]:
        """Returns the keys for the note, given the owed handlers with their hosts."""
        running = [key for step in self.steps.values() for key in step.follows]
        running += [key + UNCERTAIN for step in self.steps.values() for key in step.registers.values() if key]
        needed = [key for host, handler in handlers for key in self.followed_by(host, handler)]
        return sorted({*self.inherited, *self.waiting, *self.failed, *running, *needed})

    def followed_by(self, host: str, task: Any) -> set[str]:
        names = mentions(task) if self.changed else set()
        return {key for (owner, name), key in self.changed.items() if owner == host and name in names}

    def key(self, host: str, task: Any, name: str) -> str:
        """Returns the key of one registration. It leaves out the line, so it outlasts most edits of the playbook."""
        place = f"{os.path.relpath((task.get_path() or '').rpartition(':')[0] or '.')} {name} {host == self.target}"
        self.counts[place] += 1
        return f"{zlib.crc32(f'{place} {self.counts[place]}'.encode(errors='replace')):x}"

    def play_starts(self) -> None:
        self.steps.clear()

    def task_starts(self, play: Any, host: str, task: Any) -> None:
        never_changes = task.changed_when is False or task.changed_when == [False]
        names = [task.register] if isinstance(task.register, str) else task.register or []
        registers = {name: "" if never_changes else self.key(host, task, name) for name in names}
        self.steps[host] = Step(play, task, self.followed_by(host, task), registers)

    def task_ends(self, host: str, outcome: str, is_changed: bool) -> None:
        """Ends a step. Its changes stay in the note until the next task starts, which may be a follow-up too."""
        if (step := self.steps.get(host)) is None:
            return
        if outcome in ("failed", "unreachable"):
            self.failed |= step.follows
        if step.follows and outcome != "skipped" and step.task.action.rpartition(".")[2] not in WITHOUT_WORK:
            self.has_follow_up_run = True
            self.waiting -= step.follows
        is_doubtful = outcome == "failed" or (self.is_lost and outcome != "skipped")
        for name, key in step.registers.items():
            self.changed.pop((host, name), None)
            earlier = self.inherited & {key, key + UNCERTAIN}
            self.inherited -= earlier
            is_replayed = bool(earlier) or (is_doubtful and any(name in mentions(each) for each in handlers_of(step.play).values()))
            if key and (is_replayed or is_changed or outcome == "unreachable"):
                owed = key if is_changed or key in earlier else key + UNCERTAIN
                self.changed[host, name] = owed
                self.waiting.add(owed)
                if is_replayed and outcome != "failed":
                    self.forced.add(owed)
        self.steps[host] = step._replace(registers={})


def mentions(task: Any) -> set[str]:
    """Returns the variables in the conditions and loops of a task, and of the blocks and includes around it."""
    if task is None:
        return set()
    loops = [text for text in texts(getattr(task, "loop", None)) if isinstance(text, str) and TEMPLATE.search(text)]
    code = " ".join(text for text in [*texts(task.when), *loops] if isinstance(text, str))
    return {*re.findall(r"(?<![\w.])\w+", re.sub(r"'[^']*'|\"[^\"]*\"", " ", code)), *mentions(task._parent)}


def as_changed(result: Any, with_items: bool) -> Any:
    """Returns a task's result as changed, and perhaps all items of its loop that are not skipped. Another value stays as it is."""
    if not isinstance(result, Mapping) or "changed" not in result:
        return result
    changed: dict[str, Any] = {**result, "changed": True}
    if with_items and isinstance(result.get("results"), list):
        changed["results"] = [item if isinstance(item, Mapping) and item.get("skipped") else as_changed(item, with_items)
                              for item in result["results"]]
    return changed
