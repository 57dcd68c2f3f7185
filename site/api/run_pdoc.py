"""Use: run_pdoc.py SOURCES FOLDER NAMES. Writes the pages to FOLDER, and their names to NAMES."""

import json
import sys
from pathlib import Path

from pdoc import doc, render

MODULES = [
    "spool",
    "spool.testing",
    "spool.outbox",
    "spool.outbox.sqlalchemy",
    "spool.outbox.django",
    "spool.django",
    "spool.django.testing",
]


def show_inherited_members(module):
    """pdoc would leave out what a class inherits from a private class, such as `Task.id`."""
    for item in module.members.values():
        if isinstance(item, doc.Class):
            item.own_members = [
                member
                for member in item.members.values()
                if member.taken_from[0].partition(".")[0] == "spool"
            ]
            item.inherited_members = {}


def entry_of(item):
    url = item.modulename.replace(".", "/") + ".html"
    if item.qualname:
        url += "#" + item.qualname
    members = []
    for member in getattr(item, "own_members", []):
        if member.name == "__init__":
            members += entry_of(member)["members"]
        elif not member.name.startswith("_") and not isinstance(member, doc.Module):
            members.append(entry_of(member))
    if isinstance(item, doc.Function):
        members = [
            {"name": name, "url": url, "members": []}
            for name, parameter in item.signature.parameters.items()
            if parameter.kind is parameter.KEYWORD_ONLY and not name.startswith("_")
        ]
    return {"name": item.name if item.qualname else item.modulename, "url": url, "members": members}


def main(sources, folder, names):
    sys.path.insert(0, sources)
    render.configure(docformat="google", show_source=False)
    modules = {name: doc.Module.from_name(name) for name in MODULES}
    for module in modules.values():
        show_inherited_members(module)
    pages = {"index.html": render.html_index(modules), "search.js": render.search_index(modules)}
    for name, module in modules.items():
        pages[name.replace(".", "/") + ".html"] = render.html_module(module, modules)
    for name, text in pages.items():
        file = Path(folder, name)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")
    Path(names).write_text(json.dumps([entry_of(module) for module in modules.values()]))


main(*sys.argv[1:])
