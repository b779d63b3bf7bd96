"""Serves plain role hooks with Flask or Django, and records their credentials."""
import sys

framework, port = sys.argv[1:]


def record(role, headers):
    with open(framework + ".hooks", "a") as hooks:
        hooks.write(f"{role} {headers.get('Authorization')}\n")
    return ""


if framework == "flask":
    import flask

    app = flask.Flask(__name__)
    app.add_url_rule("/<role>", "hook", lambda role: record(role, flask.request.headers), methods=["POST"])
    app.run(port=int(port))
else:
    from django import conf, http, urls
    from django.core.management import execute_from_command_line
    from django.views.decorators.csrf import csrf_exempt

    conf.settings.configure(
        ROOT_URLCONF=__name__,
        SECRET_KEY="test",
        ALLOWED_HOSTS=["127.0.0.1"],
        MIDDLEWARE=["django.middleware.csrf.CsrfViewMiddleware"],
    )
    hook = csrf_exempt(lambda request, role: http.HttpResponse(record(role, request.headers)))
    urlpatterns = [urls.path("<role>", hook)]
    execute_from_command_line(["manage", "runserver", "--noreload", port])
