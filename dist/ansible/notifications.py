"""The handlers that a task can notify, as far as that is known before it runs. Ansible tells it only afterwards."""

import functools
import re
from collections import Counter
from typing import Any, Callable

from tree_inventory import TEMPLATE


def handlers_of(play: Any) -> dict[str, Any]:
    """Returns the handlers of a running play by their labels. A meta task, such as reset_connection, leaves no work for a later run."""
    handlers = {}
    counts: Counter[str] = Counter()
    for handler in {id(each): each for block in play.handlers for each in block.block}.values():
        if is_handler(handler) and handler.action.rpartition(".")[2] != "meta":
            # The name as it is written: an evaluated one may be derived from a secret.
            written = handler.get_ds() or {}
            label = f"{handler._role.get_name()} : " if handler._role else ""
            label += str(written.get("name") or f"{handler.action} for {written.get('listen')}")
            counts[label] += 1
            handlers[label if counts[label] == 1 else f"{label} #{counts[label]}"] = handler
    return handlers


def is_handler(task: Any) -> bool:
    from ansible.playbook.handler import Handler
    return isinstance(task, Handler)


def evaluator(play: Any, host: Any, task: Any) -> Callable[[Any], Any]:
    """Returns a function that evaluates a text. One that needs the item of a loop, or the task's result, stays as it is."""
    from ansible.errors import AnsibleError
    from ansible.template import Templar

    @functools.cache
    def templar() -> Any:
        return Templar(play.get_loader(), variables=play.get_variable_manager().get_vars(play=play, host=host, task=task))

    def evaluate(text: Any) -> Any:
        try:
            return templar().template(text) if isinstance(text, str) and TEMPLATE.search(text) else text
        except AnsibleError:
            return text

    return evaluate


def texts(value: Any) -> list[Any]:
    return [text for each in value for text in texts(each)] if isinstance(value, (list, tuple)) else [value] if value else []


def may_equal(one: str, other: str) -> bool:
    """Returns whether two texts can be equal once their templates are evaluated."""
    pieces = [re.split(r"(?s)\{[{%#].*[}%#]\}", text) for text in (one, other)]
    if len(pieces[0]) == len(pieces[1]) == 1:
        return one == other
    starts, ends = (sorted((each[index] for each in pieces), key=len) for index in (0, -1))
    fits = starts[1].startswith(starts[0]) and ends[1].endswith(ends[0])
    return fits and all(len(each[0]) >= len(starts[1]) and len(each[0]) >= len(ends[1]) for each in pieces if len(each) == 1)


def notifiable(play: Any, host: Any, task: Any) -> dict[str, Any]:
    """Returns the handlers that a task notifies if it changes something, or more if a template has no value yet."""
    # A loop can give a variable another value than it has now.
    evaluate = (lambda text: text) if task.loop or task.loop_with else evaluator(play, host, task)
    notifications = [str(each) for written in texts(task.notify) for each in texts(evaluate(written))]
    found = []
    for notification in notifications:
        is_taken = False
        # Ansible takes the first handler of a name in the last block that has one.
        for handler in (each for block in reversed(play.handlers) for each in block.block if is_handler(each)):
            name = str(evaluator(play, None, handler)(handler.name) or "")
            role = handler._role
            prefixes = ["", *(f"{role.get_name(include_role_fqcn=each)} : " for each in (False, True) if role)]
            is_named = bool(name) and not is_taken and any(may_equal(notification, prefix + name) for prefix in prefixes)
            is_taken |= is_named and not TEMPLATE.search(notification + name)
            if is_named or any(may_equal(notification, prefix + topic) for topic in texts(handler.listen) for prefix in prefixes):
                found.append(handler)
    return {label: handler for label, handler in handlers_of(play).items() if any(handler is each for each in found)}
