"""The guards for an inventory that comes from one call. A task fails if it needs something that such an inventory lacks."""

from pathlib import Path
from typing import Any, NoReturn

from private_parts import around, require
from tree_inventory import Node, as_template, variables

NEEDS_FLEET = "needs the other hosts, which this call lacks; start the reconciler with --read and the container of the hosts"
PLAY_HOSTS = ("ansible_play_hosts", "ansible_play_hosts_all", "ansible_play_batch", "play_hosts")
USUAL_FACTS = ("facts hostname fqdn nodename domain default_ipv4 default_ipv6 all_ipv4_addresses all_ipv6_addresses interfaces eth0 local"
               " distribution os_family").split()


def unavailable(name: str, reason: str) -> Any:
    """Returns a value whose use fails a task. Unlike an undefined variable, it is not hidden by the filter default."""
    return as_template(f"{{{{ undef() | mandatory('{name} {reason}') }}}}")


def fill_localhost(inventory: Any, target: Node, of_all: Node | None, templates: bool | None) -> None:
    """Gives the implicit localhost the variables of the group all. If the call lacks these, any variable of the target may be one."""
    if "localhost" not in inventory.hosts:
        reason = "may come from the group all, which this call lacks; start the reconciler with --read /groups/all"
        unknown = {name: unavailable(name, reason) for name in target if name.isidentifier() and not name.startswith("ansible_")}
        # Ansible would take a host 127.0.0.1 or ::1 of the fleet for localhost, and run the plays on it too.
        require(type(inventory), "_inventory")
        require(type(inventory._inventory), "localhost")
        inventory._inventory.localhost = None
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
    from ansible.plugins.loader import lookup_loader
    from ansible.vars.hostvars import HostVars
    from ansible.vars.manager import VariableManager

    def refuse(subject: str) -> NoReturn:
        raise AnsibleError(f"{subject} {NEEDS_FLEET}")

    def load(original: Any, plugins: Any, name: str, *args: Any, **named: Any) -> Any:
        # This lookup takes the variable groups without evaluating it.
        if plugins is lookup_loader and name.rpartition(".")[2] == "inventory_hostnames":
            refuse("inventory_hostnames")
        return original(name, *args, **named)

    reasons = dict.fromkeys(PLAY_HOSTS, "has only one host in a driver; use groups")
    if not has_fleet:
        reasons["groups"] = NEEDS_FLEET
        around(type(lookup_loader), "get", load)
        around(HostVars, "__iter__", lambda *_: refuse("hostvars"))
        around(HostVars, "__len__", lambda *_: refuse("hostvars"))
        around(InventoryManager, "get_host", lambda get, _, name: get(name) or refuse(f"the reference to {name}"))
        around(InventoryManager, "_apply_subscript", lambda _, __, hosts, index: refuse("a pattern with an index") if index else hosts,
               "hosts", "subscript")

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

    require(VariableManager, "_loader")
    around(VariableManager, "get_vars", get_vars, "play")
