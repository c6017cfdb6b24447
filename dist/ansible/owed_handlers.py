"""The handlers that a host is owed. A later run finds a written file unchanged, so Ansible alone would never run its handler.

The note of a call lists each handler that may have been notified and has not succeeded. It is written before the notifying task starts,
so it is complete at a kill. The next call notifies such a handler after the same task: at an earlier flush, a bad file would still be
in place. Handlers that are left at the end of the playbook run in a repetition of their play without its tasks.
"""

import json
import os
import zlib
from collections import Counter
from typing import Any, Callable, Iterator, NamedTuple

from notifications import handlers_of, is_handler, notifiable
from owed_changes import OwedChanges
from private_parts import around, require
from tree_inventory import Refusal

LOST = "lost"  # the entry of a note for an earlier call that has left none
CHANGED = "changed"  # the first word of the entry with the keys of the owed changes


class Debt(NamedTuple):
    play: str
    is_for_target: bool  # otherwise for localhost
    handler: str


class PlayRun(NamedTuple):
    key: str
    play: Any
    hosts: list[Any]


# Each debt with the key of the task after which it is due; an empty key stands for the end of the playbook.
Debts = dict[Debt, str]


class OwedHandlers:
    """The debts of one call, which follow the events of its run."""

    def __init__(self, target: str, note: str | None, leave_note: Callable[[str], None], is_removal: bool, is_retry: bool) -> None:
        """Begins with the note of the last call, which is empty if that has succeeded, and None if it has left none."""
        self.target = target
        self.leave_note = leave_note
        self.is_removal = is_removal
        self.inherited, changes, self.is_lost = parse(note)
        self.changes = OwedChanges(target, changes, self.is_lost, is_retry)
        self.notified: Debts = {}
        # By host: the debts that its running task may cause, those that its running handler pays, and the key of its last task.
        self.possible: dict[str, Debts] = {}
        self.paying: dict[str, Debts] = {}
        self.last_task: dict[str, str] = {}
        self.paid: set[Debt] = set()
        self.has_started = False  # whether a handler has
        self.runs: list[PlayRun] = []
        self.repeated: PlayRun | None = None
        self.counts: Counter[str] = Counter()
        self.note: str | None = None
        self.write_note()

    def install(self) -> None:
        from ansible.playbook import Playbook
        from ansible.playbook.handler import Handler
        from ansible.playbook.play import Play
        repetitions = self.repetitions

        class Plays(list[Any]):
            def __iter__(self) -> Iterator[Any]:
                yield from super().__iter__()
                yield from repetitions()

        require(Handler, "notify_host", "get_ds", "get_path", "_role")
        require(Play, "compile", "get_loader", "get_variable_manager")
        around(Playbook, "get_plays", lambda get, _: Plays(get()))
        self.changes.install()

    def names(self) -> str:
        return ", ".join(dict.fromkeys(f"'{debt.handler}'" for debt in self.debts()))

    def debts(self) -> Debts:
        parts = [*self.possible.values(), self.notified, *self.paying.values(), self.inherited]
        return {debt: task for part in parts for debt, task in part.items()}

    def write_note(self) -> None:
        entries = [*[LOST] * self.is_lost, *([*debt, task] for debt, task in self.debts().items())]
        if changes := self.changes.owed():
            entries.append(" ".join([CHANGED, *changes]))
        note = json.dumps(entries, separators=(",", ":")) if entries else ""
        if note != self.note:
            self.note = note
            self.leave_note(note)

    def key(self, entity: Any, host: str = "") -> str:
        """Returns a short name for one execution of a play or a task, which is the same in each run of the same playbook."""
        place = f"{os.path.relpath(entity.get_path() or '.')} {host == self.target}"
        self.counts[place] += 1
        return f"{zlib.crc32(f'{place} {self.counts[place]}'.encode(errors='replace')):x}"

    def debt(self, run: PlayRun, host: Any, label: str) -> Debt:
        return Debt(run.key, host.name == self.target, label)

    def play_starts(self, play: Any, hosts: list[Any]) -> None:
        self.settle(*self.paying)
        self.changes.play_starts()
        if self.repeated is None:
            self.runs.append(PlayRun(self.key(play), play, hosts))
            return
        from ansible.playbook.block import Block
        play.handlers = self.repeated.play.handlers  # with those of dynamic roles
        play.gather_facts = False
        # As in any play, there are three flushes for handlers that notify earlier ones.
        flushes = {"block": [{"meta": "flush_handlers", "tags": ["always"]} for _ in range(3)]}
        play.compile = lambda: [Block.load(flushes, play=play, variable_manager=play.get_variable_manager(), loader=play.get_loader())]
        for host in hosts:
            self.notify(self.repeated, host, lambda _: True)

    def task_starts(self, host: Any, task: Any) -> None:
        run = self.repeated or self.runs[-1]
        if not is_handler(task):
            self.settle(host.name)
            self.last_task[host.name] = self.key(task, host.name)
        due_after = self.last_task.get(host.name, "")
        # The tasks that a handler includes are part of it.
        for label in [label for label, handler in handlers_of(run.play).items() if handler is task]:
            self.settle(host.name)
            self.has_started = True
            debt = self.debt(run, host, label)
            due_after = self.debts().get(debt, due_after)
            self.paying[host.name] = {debt: due_after}
            self.notified.pop(debt, None)
        candidates = notifiable(run.play, host, task)
        self.possible[host.name] = {self.debt(run, host, label): due_after for label in candidates}
        for label, handler in candidates.items() if self.is_lost else []:
            debt = self.debt(run, host, label)
            if not is_handler(task):
                self.inherited.setdefault(debt, "")
            elif debt not in self.paid:
                self.inherited.setdefault(debt, "")
                handler.notify_host(host)
        self.changes.task_starts(run.play, host.name, task)
        self.write_note()

    def task_ends(self, host: Any, outcome: str, is_changed: bool) -> None:
        self.changes.task_ends(host.name, outcome, is_changed)
        has_failed = outcome in ("failed", "unreachable")
        possible = self.possible.pop(host.name, {})
        if (is_changed and outcome == "ok") or has_failed:
            self.notified.update(possible)
        if has_failed:
            self.notified.update(self.paying.pop(host.name, {}))
        elif host.name not in self.paying and self.repeated is None:
            self.notify(self.runs[-1], host, lambda task: task == self.last_task.get(host.name))
        self.write_note()

    def settle(self, *hosts: str) -> None:
        """Ends the debts of handlers that have run without a failure. Their last task is known only when another one starts."""
        for host in hosts:
            for debt in self.paying.pop(host, {}):
                self.inherited.pop(debt, None)
                self.paid.add(debt)

    def notify(self, run: PlayRun, host: Any, is_due: Callable[[str], bool]) -> None:
        for label, handler in handlers_of(run.play).items():
            task = self.inherited.get(self.debt(run, host, label))
            if task is not None and is_due(task):
                handler.notify_host(host)

    def payable(self, run: PlayRun) -> set[Debt]:
        return {self.debt(run, host, label) for host in run.hosts for label in handlers_of(run.play)}

    def homes(self, debt: Debt) -> set[Debt]:
        """Returns a debt if its play has the handler. After an edit of the playbook, it returns those of all plays with that handler."""
        payable = {each for run in self.runs for each in self.payable(run)}
        return {debt} & payable or {each for each in payable if each[1:] == debt[1:] and not self.is_removal}

    def repetitions(self) -> Iterator[Any]:
        """Yields the plays that still have debts."""
        self.settle(*self.paying)
        for debt in list(self.inherited):
            self.inherited.update({home: "" for home in self.homes(debt) - self.paid - self.inherited.keys()})
        for run in self.runs:
            if self.payable(run) & self.inherited.keys():
                self.repeated = run
                yield run.play
                self.repeated = None

    def conclude(self) -> str:
        """Returns the message for a playbook that has succeeded. Its own notifications are Ansible's business."""
        self.settle(*self.paying)
        homes = {debt: self.homes(debt) for debt in self.inherited}
        if unpaid := [debt.handler for debt, places in homes.items() if debt in places or places - self.paid]:
            self.write_note()
            raise Refusal(f"the handler '{unpaid[0]}' is owed since an earlier call, but Ansible has not run it; check --skip-tags")
        if skipped := self.changes.report():
            self.notified.clear()
            self.is_lost = False
            self.write_note()
            raise Refusal(skipped)
        gone = ", ".join(f"'{debt.handler}'" for debt, places in homes.items() if not places)
        return f"the owed handlers {gone} are dropped, because no play for this host has them" if gone else ""


def parse(note: str | None) -> tuple[Debts, set[str], bool]:
    """Returns the debts and the changes in a note, and whether a call has been lost. The note of another driver counts as a lost call."""
    try:
        entries = [LOST] if note is None else json.loads(note or "[]")
        lists = [entry for entry in entries if str(entry).startswith(f"{CHANGED} ")]
        debts = {Debt(*entry[:-1]): entry[-1] for entry in entries if entry not in (LOST, *lists)}
        return debts, {key for entry in lists for key in entry.split()[1:]}, LOST in entries
    except (ValueError, TypeError):
        return {}, set(), True
