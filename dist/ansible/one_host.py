"""A run of ansible-playbook for one host, inside this process, so that the host's variables need no file and no argument."""

import functools
import mmap
import os
import re
from pathlib import Path
from typing import Any, Callable, NoReturn

from tree_inventory import Node, as_template, variables

UNTRIED, MISSED, REACHED = range(3)
NEEDS_FLEET = "needs the other hosts, which this call lacks; start the reconciler with --read and the container of the hosts"
PLAY_HOSTS = ("ansible_play_hosts", "ansible_play_hosts_all", "ansible_play_batch", "play_hosts")
USUAL_FACTS = ("facts hostname fqdn nodename domain default_ipv4 default_ipv6 all_ipv4_addresses all_ipv6_addresses interfaces eth0 local"
               " distribution os_family").split()
REFUSED_LOGIN = re.compile("Permission denied|incorrect password|Host key verification failed|Failed to authenticate")


def around(owner: type, method: str, wrapper: Callable[..., Any]) -> None:
    """Replaces a method of Ansible by a function that gets the original first. It fails if a version lacks the method."""
    original = getattr(owner, method)
    setattr(owner, method, lambda self, *args, **named: wrapper(functools.partial(original, self), self, *args, **named))


def unavailable(name: str, reason: str) -> Any:
    """Returns a value whose use fails a task. Unlike an undefined variable, it is not hidden by the filter default."""
    return as_template(f"{{{{ undef() | mandatory('{name} {reason}') }}}}")


def fill_localhost(inventory: Any, target: Node, of_all: Node | None, templates: bool | None) -> None:
    """Gives the implicit localhost the variables of the group all. If the call lacks these, any variable of the target may be one."""
    if "localhost" not in inventory.hosts:
        reason = "may come from the group all, which this call lacks; start the reconciler with --read /groups/all"
        unknown = {name: unavailable(name, reason) for name in target if name.isidentifier() and not name.startswith("ansible_")}
        localhost = inventory.get_host("localhost")
        localhost.vars = {**(unknown if of_all is None else variables(of_all, templates)), **localhost.vars}
        localhost.vars.pop("groups", None)


def mark_missing_files(inventory: Any) -> None:
    """Makes a task fail that needs the inventory's place. Ansible would skip such an entry of vars_files, and use a role's defaults."""
    for host in inventory.hosts.values():
        for name in "inventory_dir", "inventory_file":
            host.vars[name] = unavailable(name, f"does not exist in a driver; use playbook_dir, or give the driver -e {name}=PATH")


def refuse_partial_fleet(target: str, has_fleet: bool) -> None:
    """Makes a task fail that needs something of the other hosts which this call lacks. Ansible would take one host for the whole fleet."""
    from ansible.errors import AnsibleError
    from ansible.inventory.manager import InventoryManager
    from ansible.vars.hostvars import HostVars
    from ansible.vars.manager import VariableManager

    def refuse(subject: str) -> NoReturn:
        raise AnsibleError(f"{subject} {NEEDS_FLEET}")

    reasons = dict.fromkeys(PLAY_HOSTS, "has only one host in a driver; use groups")
    if not has_fleet:
        reasons["groups"] = NEEDS_FLEET
        around(HostVars, "__iter__", lambda *_: refuse("hostvars"))
        around(HostVars, "__len__", lambda *_: refuse("hostvars"))
        around(InventoryManager, "get_host", lambda get, _, name: get(name) or refuse(f"the reference to {name}"))
        around(InventoryManager, "_apply_subscript", lambda _, __, hosts, index: refuse("a pattern with an index") if index else hosts)

    def get_vars(original: Any, _: Any, *args: Any, **named: Any) -> Any:
        found = original(*args, **named)
        for scope in found, found.get("vars", {}):
            for name in reasons.keys() & scope.keys():
                scope[name] = unavailable(name, reasons[name])
        return found

    def raw_get(original: Any, _: Any, host: str) -> Any:
        found = original(host)
        if isinstance(found, dict) and host not in (target, "localhost") and not found.get("ansible_facts"):
            reason = "of another host is not gathered in a driver; store that value in the tree, or use delegate_facts"
            found.update({name: unavailable(name, reason) for name in map("ansible_".__add__, USUAL_FACTS) if not found.get(name)})
        return found

    around(VariableManager, "get_vars", get_vars)
    around(HostVars, "raw_get", raw_get)


def refuse_variable_folders() -> None:
    """Makes a play fail that has group_vars or host_vars beside it, since a driver takes these variables only from the tree."""
    from ansible.errors import AnsibleError
    from ansible.vars.manager import VariableManager

    def get_vars(original: Any, manager: Any, *args: Any, **named: Any) -> Any:
        if named.get("play"):
            for kind in "group_vars", "host_vars":
                folder = Path(manager._loader.get_basedir(), kind)
                if any(folder.glob("[!.]*")):
                    raise AnsibleError(f"{folder} would be ignored; bring it into the tree with convert --playbook-dir, and move it away")
        return original(*args, **named)

    around(VariableManager, "get_vars", get_vars)


class HostRun:
    """One run and its results. It replaces methods of Ansible, so a process makes only one."""

    def __init__(self, host: str, scratch: str) -> None:
        self.host = host
        self.scratch = scratch
        self.has_tasks = False
        self.changed: list[str] = []
        self.notified: dict[str, None] = {}  # the handlers, in their order
        self.failed: list[str] = []
        self.unreachable: list[str] = []
        self.contact = mmap.mmap(-1, 1)  # shared with Ansible's forked workers

    def is_absent(self) -> bool:
        return self.contact[0] == MISSED and not self.changed

    def run(self, arguments: list[str], fill: Callable[[Any], None]) -> int:
        """Returns the exit code of ansible-playbook, whose inventory comes from `fill` alone."""
        from ansible.cli.playbook import PlaybookCLI
        from ansible.errors import AnsibleError
        from ansible.executor.task_queue_manager import TaskQueueManager
        from ansible.inventory.manager import InventoryManager
        from ansible.plugins.action import ActionBase
        from ansible.utils.display import Display

        around(InventoryManager, "parse_sources", lambda _, inventory, **__: fill(inventory))
        around(InventoryManager, "subset", lambda _, inventory, __: setattr(
            inventory, "_subset", [self.host] if "localhost" in inventory.hosts else [self.host, "localhost"]))
        # No callback plugin gets an event, since many of them store results.
        around(TaskQueueManager, "send_callback", lambda _, __, *event, **named: self.record(*event, **named))
        around(ActionBase, "_low_level_execute_command", self.execute)
        around(ActionBase, "get_shell_option", self.shell_option)
        try:
            return int(PlaybookCLI(["ansible-playbook", *arguments]).run())
        except SystemExit:  # after a message on its options
            return 1
        except AnsibleError as fault:
            Display().error(fault, wrap_text=False)  # From version 2.19 on, only this tells the file and the line.
            return 1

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

    def record(self, event: str, result: Any = None, *_: Any, **named: Any) -> None:
        if event not in ("v2_runner_on_ok", "v2_runner_on_skipped", "v2_runner_on_failed", "v2_runner_on_unreachable"):
            return
        host, task, values = censored(result)
        self.has_tasks |= host.name == self.host
        # The name as it is written: an evaluated one may be derived from a secret.
        name = (task.get_ds() or {}).get("name") or task.action
        place = f"task '{name}' ({os.path.relpath(task.get_path() or '.')}) on {task.delegate_to or host.name}"
        if values.get("changed") and task.action.rpartition(".")[2] not in ("group_by", "add_host"):
            self.changed.append(place)
            handlers = (task.get_ds() or {}).get("notify") or task.notify or []
            self.notified.update(dict.fromkeys([handlers] if isinstance(handlers, str) else handlers))
        if event == "v2_runner_on_unreachable":
            self.unreachable.append(f"{place}: {reason(values)}")
        elif event == "v2_runner_on_failed" and not named.get("ignore_errors"):
            self.failed.append(f"{place} failed: {reason(values)}")


def censored(result: Any) -> tuple[Any, Any, Any]:
    """Returns the host, the task and the values of a result as a callback plugin gets them, which honours no_log."""
    if hasattr(result, "clean_copy"):  # before version 2.19
        return result._host, result._task, result.clean_copy()._result
    if hasattr(result, "as_callback_task_result"):  # before version 2.21
        return result.host, result.task, result.as_callback_task_result().result
    from ansible.executor.task_result import CallbackTaskResult

    values = CallbackTaskResult(host=result.host, task=result.task, utr=result.utr).result
    for item, outcome in zip(values.get("results") or [], result.utr.loop_results or []):
        item["failed"] = outcome.failed  # which these versions omit
    return result.host, result.task, values


def reason(values: Any) -> str:
    """Returns the messages of a result or of its first failed item, without its arguments and differences."""
    for item in values.get("results") or []:
        if isinstance(item, dict) and (item.get("failed") or item.get("unreachable")):
            return reason(item)
    parts = [values.get(key) for key in ("censored", "msg", "reason", "stderr", "module_stderr")]
    return ": ".join(str(part).strip() for part in parts if part) or "no message; see its failed_when or until"
