"""MkDocs hooks that build the site from the Markdown as it is written for the forge.

The site has the repository's layout, and contains every file that can be reached by links from the README. It therefore
needs no repository URL. Its navigation comes from docs/README.md.
"""

import posixpath
import re
import subprocess
import zipfile
from pathlib import Path

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, InclusionLevel

ROOT = Path(__file__).resolve().parents[2]
LINK = re.compile(r"(?<=\]\()(?!https?:)[^)#\s]+")
CODE_BLOCK = re.compile(r"(^```.*?^```$)", re.MULTILINE | re.DOTALL)
GRPC_PAGE = "docs/reference/grpc-api.md"
GRPC_GENERATOR = "src/test/java/io/baton/cli/reference/GrpcApiPage.java"
UNSEARCHED = "---\nsearch: {exclude: true}\n---\n"


def resolve(page, link):
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), link))


def site_path(path):
    """Returns a file's path in the site, where a source file is wrapped in a page."""
    return path if path.endswith((".md", ".png", ".svg")) else path + ".md"


def read(path):
    return (ROOT / path).read_text(encoding="utf-8")


def on_config(config):
    config.nav = [{"Overview": "README.md"}, {"Contents": "docs/README.md"}]
    for section in read("docs/README.md").split("\n## ")[1:]:
        rows = re.findall(r"^\| \[(.*?)\]\((.*?)\)", section, re.MULTILINE)
        pages = [{title: site_path(resolve("docs/", link))} for title, link in rows]
        config.nav.append({section.splitlines()[0]: pages})
    config.nav.append({"gRPC API": GRPC_PAGE})
    config.nav.append({"Javadoc": "javadoc.md"})


def on_files(files, config):
    for file in [file for file in files if file.src_dir == config.docs_dir]:
        files.remove(file)
    for path, content in [*linked_files(), grpc_page(), *javadoc_files(), ("site.css", read(".github/site/site.css"))]:
        files.append(File.generated(config, path, content=content, inclusion=InclusionLevel.NOT_IN_NAV))


def on_page_markdown(markdown, page, **_):
    """Ranks the guides above the reference and the contributors' pages in search results."""
    if re.match(r"docs/(guides|concepts|operations)/", page.file.src_uri):
        page.meta.setdefault("search", {"boost": 2})


def linked_files():
    """Yields the path and content of each reachable file. MkDocs reports the links to missing ones."""
    pending, seen = ["README.md"], set()
    while pending:
        path = pending.pop()
        if path in seen or not (ROOT / path).is_file():
            continue
        seen.add(path)
        if path.endswith(".md"):
            parts = CODE_BLOCK.split(read(path))
            pending += [resolve(path, link) for prose in parts[::2] for link in LINK.findall(prose)]
            parts[::2] = map(convert, parts[::2])
            yield path, "".join(parts)
        elif site_path(path) == path:
            yield path, (ROOT / path).read_bytes()
        else:
            header = "" if path.startswith("docs/reference/") else UNSEARCHED
            yield site_path(path), f"{header}# {Path(path).name}\n\n````{Path(path).suffix[1:]}\n{read(path)}````\n"


def convert(prose):
    """Converts the forge's Markdown: MkDocs nests lists by four spaces, and has fewer escapes."""
    prose = LINK.sub(lambda link: site_path(link[0]), prose)
    prose = re.sub(r"`[^`\n]+`", lambda code: code[0].replace("\\|", "|"), prose).replace("\\<", "&lt;")
    return re.sub(r"^ {2,3}", "    ", prose, flags=re.MULTILINE)


def grpc_page():
    """Returns the path and content of the gRPC reference, which is generated from the .proto files."""
    page = subprocess.check_output(["java", GRPC_GENERATOR], cwd=ROOT / "client/cli", encoding="utf-8")
    return GRPC_PAGE, convert(page)


def javadoc_files():
    """Yields the contents of the libraries' Javadoc jars, and a page that lists them."""
    jars = sorted(ROOT.glob("client/**/target/baton-*-javadoc.jar"), key=lambda jar: jar.stat().st_mtime)
    newest = {re.sub(r"-\d+\.\d.*", "", jar.name): jar for jar in jars}
    if not newest:
        raise PluginError("there is no Javadoc; first run: mvn -B -Prelease -DskipTests package")
    index = "# Javadoc\n\n"
    for artifact, jar in sorted(newest.items()):
        index += f"- [{artifact}](javadoc/{artifact}/index.html)\n"
        with zipfile.ZipFile(jar) as archive:
            for name in archive.namelist():
                if not name.endswith("/"):
                    # Javadoc's license notices are Markdown, but are not pages of the manual.
                    yield f"javadoc/{artifact}/" + re.sub(r"\.md$", ".txt", name), archive.read(name)
    yield "javadoc.md", index
