"""A WSGI application. With --preload, the master takes locks and runs jobs while it forks."""

from wsgiref.types import StartResponse, WSGIEnvironment

import work

work.repeat(work.take_lock)
work.repeat(work.run_job)


def app(environ: WSGIEnvironment, start_response: StartResponse) -> list[bytes]:
    start_response("200 OK", [("Content-Length", "2")])
    return [b"ok"]
