"""Restarts the importing script with the Python of Ansible, if that is another one, as after an installation by pipx."""

import importlib.util
import os
import re
import shutil
import subprocess
import sys

if importlib.util.find_spec("ansible") is None:
    version = ""
    if shutil.which("ansible"):
        version = subprocess.run(["ansible", "--version"], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False).stdout
    python = re.search(r"python version = .* \((/.*)\)$", version, re.MULTILINE)
    if python is None or python[1] == sys.executable:
        print(f"{sys.argv[0]}: Ansible cannot be imported; put ansible-core 2.14 or newer on the PATH", file=sys.stderr)
        sys.exit(2)
    os.execv(python[1], [python[1], *sys.argv])
