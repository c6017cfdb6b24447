"""The access to those parts of Ansible that have no public interface. A version in which they differ is refused before any task."""

import functools
import inspect
from typing import Any, Callable

from tree_inventory import Refusal


def unsupported(difference: str) -> Refusal:
    from ansible.release import __version__
    return Refusal(f"ansible-core {__version__} {difference}, so no task has run; use a version that docs/guides/ansible-driver.md names")


def require(owner: type, *names: str) -> None:
    """Refuses a version in which a class neither has these members, nor sets them in a constructor."""
    constructors = [inspect.unwrap(vars(each)["__init__"]) for each in owner.__mro__ if "__init__" in vars(each)]
    assigned = {name for each in constructors if inspect.isfunction(each) for name in each.__code__.co_names}
    for name in names:
        if not hasattr(owner, name) and name not in assigned:
            raise unsupported(f"lacks {owner.__name__}.{name}")


def around(owner: type, method: str, wrapper: Callable[..., Any], *parameters: str) -> None:
    """Replaces a method by a function that gets the original first. The method must have the named parameters, in this order."""
    original: Any = getattr(owner, method, None)
    if original is None:
        raise unsupported(f"lacks {owner.__name__}.{method}")
    if tuple(name for name in inspect.signature(original).parameters if name in parameters) != parameters:
        raise unsupported(f"has other parameters for {owner.__name__}.{method}")

    @functools.wraps(original)
    def replacement(self: Any, *args: Any, **named: Any) -> Any:
        return wrapper(functools.partial(original, self), self, *args, **named)

    setattr(owner, method, replacement)
