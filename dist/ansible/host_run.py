"""A run of ansible-playbook for one host, inside this process, so that the host's variables need no file and no argument."""

import mmap
import os
import re
from pathlib import Path
from typing import Any, Callable

from owed_handlers import OwedHandlers
from private_parts import around, require
from tree_inventory import Refusal

UNTRIED, MISSED, REACHED = range(3)
REFUSED_LOGIN = re.compile("Permission denied|incorrect password|Host key verification failed|Failed to authenticate")

# No other callback plugin gets an event, since many of them store results.
CALLBACK_SETTINGS = {
    "ANSIBLE_CALLBACK_PLUGINS": str(Path(__file__).absolute().with_name("callback")),
    "ANSIBLE_STDOUT_CALLBACK": "revtree_driver",
    "ANSIBLE_CALLBACKS_ENABLED": "revtree_driver",
}


class Abort(BaseException):
    """The wrapper of a fault in the callback plugin. Ansible would turn an Exception into a warning, and go on."""


class HostRun:
    """One run and its results. It replaces methods of Ansible, so a process makes only one."""

    current: "HostRun"

    def __init__(self, host: str, scratch: str, handlers: OwedHandlers) -> None:
        self.host = host
        self.scratch = scratch
        self.handlers = handlers
        self.inventory: Any = None
        self.has_tasks = False
        self.changed: list[str] = []
        self.failed: list[str] = []
        self.unreachable: list[str] = []
        self.failed_items: dict[str, Any] = {}  # the first one of each host's present task
        self.contact = mmap.mmap(-1, 1)  # shared with Ansible's forked workers
        HostRun.current = self

    def is_absent(self) -> bool:
        return self.contact[0] == MISSED and not self.changed

    def run(self, arguments: list[str], fill: Callable[[Any], None], only_checks: bool) -> int:
        """Returns the exit code of ansible-playbook, whose inventory comes from `fill` alone."""
        from ansible import constants, context
        from ansible.cli.playbook import PlaybookCLI
        from ansible.errors import AnsibleError
        from ansible.inventory.manager import InventoryManager
        from ansible.plugins.action import ActionBase
        from ansible.plugins.loader import callback_loader
        from ansible.utils.display import Display

        def parse(original: Any, _: Any) -> None:
            original()  # Only Ansible knows all spellings of its options, such as -DC and --che.
            given = context.CLIARGS
            if given["check"] != only_checks or given["subset"] or list(given["inventory"]) != list(constants.DEFAULT_HOST_LIST):
                raise AnsibleError("the call decides the inventory, the host and the mode; leave out --inventory, --limit and --check")

        require(InventoryManager, "_subset")
        require(ActionBase, "_task", "_templar", "_connection")
        around(PlaybookCLI, "parse", parse)
        around(InventoryManager, "parse_sources", lambda _, inventory, **__: fill(inventory))
        around(InventoryManager, "subset", lambda _, inventory, __: self.limit(inventory))
        # Ansible has no setting against the callback plugins that need no enabling.
        around(type(callback_loader), "all", lambda find, plugins, *args, **named: [] if plugins is callback_loader
               else find(*args, **named))
        around(ActionBase, "_low_level_execute_command", self.execute, "cmd", "sudoable", "executable")
        around(ActionBase, "get_shell_option", self.shell_option, "option")
        self.handlers.install()
        try:
            return int(PlaybookCLI(["ansible-playbook", *arguments, *(["--check"] if only_checks else [])]).run())
        except Abort as abort:
            raise abort.args[0] from None
        except SystemExit:  # after a message on its options
            return 1
        except AnsibleError as fault:
            Display().error(fault, wrap_text=False)  # From version 2.19 on, only this tells the file and the line.
            return 1

    def limit(self, inventory: Any) -> None:
        """Limits the plays to the target and the implicit localhost. The option --limit would split a name at a colon or a comma."""
        self.inventory = inventory
        inventory._subset = [self.host] if "localhost" in inventory.hosts else [self.host, "localhost"]
        self.hosts_of("all")

    def hosts_of(self, pattern: Any) -> list[Any]:
        """Returns the hosts on which a play would run. The limit consists of patterns, so it can match more than it should."""
        hosts: list[Any] = self.inventory.get_hosts(pattern)
        for host in hosts:
            if host.name != self.host and not host.implicit:
                raise Refusal(f"the plays for {self.host} would also run on {host.name}; rename the group localhost,"
                              " or the host whose name is a pattern")
        return hosts

    def execute(self, original: Any, action: Any, *args: Any, **named: Any) -> Any:
        """Tries the connection before the first command, because a command that cuts the line looks unreachable too."""
        from ansible.errors import AnsibleConnectionFailure

        host = action._task.delegate_to or action._templar.available_variables.get("inventory_hostname")
        if host == self.host and self.contact[0] != REACHED:
            try:
                original("echo", sudoable=False, executable=named.get("executable"))
            except AnsibleConnectionFailure as fault:
                self.contact[0] = REACHED if REFUSED_LOGIN.search(str(fault)) else MISSED
                raise
            self.contact[0] = REACHED
        return original(*args, **named)

    def shell_option(self, original: Any, action: Any, option: str, *args: Any, **named: Any) -> Any:
        """Keeps the temporary files of local tasks in the scratch folder."""
        if option == "remote_tmp" and action._connection.transport == "local":
            return os.path.join(self.scratch, "tasks")
        return original(option, *args, **named)

    @staticmethod
    def report(event: Callable[..., None], *facts: Any) -> None:
        try:
            event(HostRun.current, *facts)
        except Exception as fault:
            raise Abort(fault) from None

    def play_starts(self, play: Any) -> None:
        self.handlers.play_starts(play, self.hosts_of(play.hosts))

    def task_starts(self, host: Any, task: Any) -> None:
        self.failed_items.pop(host.name, None)
        self.handlers.task_starts(host, task)

    def item_fails(self, result: Any) -> None:
        host, _, values = parts(result)
        self.failed_items.setdefault(host.name, values)

    def task_ends(self, result: Any, outcome: str) -> None:
        host, task, values = parts(result)
        self.has_tasks |= host.name == self.host
        # The name as it is written: an evaluated one may be derived from a secret.
        name = (task.get_ds() or {}).get("name") or task.action
        place = f"task '{name}' ({os.path.relpath(task.get_path() or '.')}) on {task.delegate_to or host.name}"
        if values.get("changed") and task.action.rpartition(".")[2] not in ("group_by", "add_host"):
            self.changed.append(place)
        if outcome == "unreachable":
            self.unreachable.append(f"{place}: {reason(self.failed_items.get(host.name, values))}")
        elif outcome == "failed":
            self.failed.append(f"{place} failed: {reason(self.failed_items.get(host.name, values))}")
        self.handlers.task_ends(host, outcome, is_changed=bool(values.get("changed")))


def parts(result: Any) -> tuple[Any, Any, Any]:
    """Returns the host, the task and the values of a result. Before version 2.19, their names for plugins have an underscore."""
    if hasattr(type(result), "result"):
        return result.host, result.task, result.result
    return result._host, result._task, result._result


def reason(values: Any) -> str:
    """Returns the messages of a result or of its first unreachable item, without its arguments and differences."""
    for item in values.get("results") or []:
        if isinstance(item, dict) and item.get("unreachable"):
            return reason(item)
    texts = [values.get(key) for key in ("censored", "msg", "reason", "stderr", "module_stderr")]
    return ": ".join(str(text).strip() for text in texts if text) or "no message; see its failed_when or until"
