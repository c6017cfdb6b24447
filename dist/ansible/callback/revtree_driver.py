"""The callback plugin of the driver, which passes Ansible's events to the HostRun of this process."""

from typing import Any

from ansible.plugins.callback import CallbackBase
from host_run import HostRun


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = "revtree_driver"

    def v2_playbook_on_play_start(self, play: Any) -> None:
        HostRun.report(HostRun.play_starts, play)

    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        HostRun.report(HostRun.task_starts, host, task)

    def v2_runner_item_on_failed(self, result: Any) -> None:
        HostRun.report(HostRun.item_fails, result)

    def v2_runner_on_ok(self, result: Any) -> None:
        HostRun.report(HostRun.task_ends, result, "ok")

    def v2_runner_on_skipped(self, result: Any) -> None:
        HostRun.report(HostRun.task_ends, result, "skipped")

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        HostRun.report(HostRun.task_ends, result, "ignored" if ignore_errors else "failed")

    def v2_runner_on_unreachable(self, result: Any) -> None:
        HostRun.report(HostRun.task_ends, result, "unreachable")
