"""Nodes of a tree as Ansible's hosts, by the rules of `revtree find --format ansible`. Shared by `driver` and `render`."""

import base64
import json
import os
import re
import shutil
import sys
from typing import Any
from urllib.parse import unquote

Node = dict[str, Any]

TEMPLATE = re.compile(r"\{[{%#]|#jinja2:")

# JSON has the bytes of a sealed bytes field in base64. The prefix has a multiple of three bytes, so its encoding is a prefix too.
SEALED = "revtree:sealed:", base64.b64encode(b"revtree:sealed:").decode()

# Ansible reads its settings when it is imported, so these scripts import it inside of functions. The environment outranks ansible.cfg.
SETTINGS = {
    "ANSIBLE_VARS_ENABLED": ",",  # group_vars and host_vars would outrank the tree
    "ANSIBLE_CACHE_PLUGIN": "memory",
    "ANSIBLE_LOG_PATH": os.devnull,
    "ANSIBLE_NO_TARGET_SYSLOG": "true",
    "ANSIBLE_KEEP_REMOTE_FILES": "false",
    "ANSIBLE_RETRY_FILES_ENABLED": "false",
    "ANSIBLE_HOST_PATTERN_MISMATCH": "ignore",
    "ANSIBLE_DEPRECATION_WARNINGS": "false",
    "ANSIBLE_FORCE_COLOR": "false",
}


class Refusal(Exception):
    """A fault of the input or the options, which a repetition does not mend."""


def prepare_ansible() -> None:
    """Sets Ansible up for this process. It may restart the script, and so comes before any reading of stdin."""
    os.environ.update(SETTINGS)
    import ansible_python  # noqa: F401
    # Ansible finds its helper programs by this name, such as the one that gives ssh a password.
    sys.argv[0] = shutil.which("ansible-playbook") or "ansible-playbook"


def host_name(path: str) -> str:
    return unquote(path.rpartition("/")[2])


def is_sealed(value: Any) -> bool:
    return isinstance(value, str) and value.startswith(SEALED)


def as_template(text: str) -> Any:
    """Returns a text that Ansible evaluates. From version 2.19 on, it evaluates only marked texts."""
    import ansible.template
    return getattr(ansible.template, "trust_as_template", str)(text)


def as_literal(text: str) -> Any:
    """Returns a text that Ansible never evaluates."""
    from ansible.utils.unsafe_proxy import wrap_var
    return wrap_var(text)


def plain_name(name: str) -> str:
    """Returns the name of a host, a group or a member. Ansible keeps no marks on names, so they must be harmless."""
    if TEMPLATE.search(name) or name.startswith("__ansible_"):
        raise Refusal(f"Ansible would evaluate the name {name!r}; change it in the tree")
    return name


def variables(value: Any, templates: bool | None) -> Any:
    """Returns a stored value with each text marked as a template or as a literal. With None, the operator has not chosen."""
    if is_sealed(value):
        raise Refusal("a playbook would take a sealed secret for its value; start the reconciler with --key-file instead of --sealed")
    if isinstance(value, str):
        if templates is None and TEMPLATE.search(value):
            raise Refusal("a text looks like a template; give the driver --templates to evaluate it, or --no-templates to pass it on")
        return as_template(value) if templates else as_literal(value)
    if isinstance(value, list):
        return [variables(each, templates) for each in value]
    if not isinstance(value, dict):
        return value
    if len(value) == 1 and isinstance(value.get("__ansible_unsafe"), str):
        return as_literal(value["__ansible_unsafe"])
    return {key if templates and TEMPLATE.search(key) else plain_name(key): variables(each, templates) for key, each in value.items()}


def group_names(node: Node, fields: list[str]) -> list[str]:
    names = []
    for field in ["groups", *fields]:
        value: Any = node
        for member in field.split("."):
            value = value.get(member) if isinstance(value, dict) else None
        for each in value if isinstance(value, list) else [value]:
            if isinstance(each, (dict, list)):
                raise Refusal(f"the field {field} names groups, so it must hold a scalar or a list of scalars")
            if each not in (None, "", "all"):
                names.append(plain_name(each if isinstance(each, str) else json.dumps(each)))
    return names


def add_hosts(inventory: Any, hosts: dict[str, Node], group_by: list[str], templates: bool | None) -> None:
    """Fills an InventoryManager with nodes in the native form, given by their names."""
    for name, node in hosts.items():
        for group in group_names(node, group_by) or ["ungrouped"]:
            inventory.add_host(plain_name(name), inventory.add_group(group))
        inventory.hosts[name].vars = variables({key: each for key, each in node.items() if key != "groups"}, templates)
    inventory.reconcile_inventory()
