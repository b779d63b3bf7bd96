"""Checks of /metrics endpoints and of Prometheus, for scripts/monitoring. The first argument names the function to run.

Environment variables: PROMETHEUS is the server's URL, STEP_TIMEOUT is the number of seconds to wait for a condition,
and ALERT_STATE_FILE stores the time of the last successful alert check and the alerts that it allowed.
"""
import json
import os
import re
import ssl
import subprocess
import sys
import time
import urllib.error
import urllib.parse
import urllib.request

from prometheus_client.openmetrics import parser

# A busy machine may make these alerts pending. They fire only after ten minutes, which is longer than a run.
LOAD_DEPENDENT_ALERTS = ("BatonSlowDisk", "BatonSlowRenewals")


def fail(why):
    sys.exit("FAILED  " + why)


def fetch(request, context=None):
    """Sends a request without a proxy, because all servers are local. Returns HTTP errors as responses."""
    handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
    try:
        return urllib.request.build_opener(*handlers).open(request, timeout=60)
    except urllib.error.HTTPError as error_response:
        return error_response


def scrape(address, keys, accept="*/*"):
    url = f"{'https' if keys else 'http'}://{address}/metrics"
    request = urllib.request.Request(url, headers={"Accept": accept})
    if not keys:
        return fetch(request)
    context = ssl.create_default_context(cafile=f"{keys}/ca.crt")
    context.load_cert_chain(f"{keys}/tls.crt", f"{keys}/tls.key")
    return fetch(request, context)


def call_api(path, **parameters):
    query = urllib.parse.urlencode(parameters)
    response = json.load(fetch(f"{os.environ['PROMETHEUS']}/api/v1/{path}?{query}"))
    if response["status"] != "success":
        fail(f"{parameters}: {response['error']}")
    return response["data"]


def instant_query(query):
    return call_api("query", query=query)["result"]


def wait_for(check):
    """Polls check() until it returns nothing. Until then, it returns a description of the unmet condition."""
    deadline = time.monotonic() + int(os.environ["STEP_TIMEOUT"])
    while unmet := check():
        if time.monotonic() > deadline:
            fail("timed out waiting for " + unmet)
        time.sleep(1)


def has_data(*queries):
    wait_for(lambda: next((query for query in queries if not instant_query(query)), None))


def label(name, query):
    wait_for(lambda: None if len(instant_query(query)) == 1 else "one result of " + query)
    print(instant_query(query)[0]["metric"][name])


def status(expected, address, keys=None):
    response = scrape(address, keys)
    text = response.read().decode()
    if response.status != int(expected) or ("baton_" in text) != (response.status == 200):
        fail(f"{address} returned {response.status} for {keys or 'an anonymous client'}, expected {expected}: {text[:200]}")


def lint(address, keys):
    """Checks the default format. promtool objects to the names of two of Micrometer's standard metrics."""
    result = subprocess.run(["promtool", "check", "metrics"], input=scrape(address, keys).read(), capture_output=True)
    for line in result.stderr.decode().splitlines():
        if not line.startswith(("process_cpu_time_ns_total ", "system_cpu_count ")):
            fail(f"promtool rejects the metrics of {address}: {line}")


def openmetrics(address, keys):
    lint(address, keys)
    response = scrape(address, keys, "application/openmetrics-text")
    if not response.headers["Content-Type"].startswith("application/openmetrics-text; version=1.0.0"):
        fail(f"{address} did not return OpenMetrics: {response.status}, {response.headers['Content-Type']}")
    families = list(parser.text_string_to_metric_families(response.read().decode()))
    if not any(family.name == "baton_build" and family.type == "info" for family in families):
        fail(f"{address} does not export the info metric baton_build")
    series = sum(len(family.samples) for family in families)
    print(f"ok  {address} is valid OpenMetrics: {len(families)} families, {series} series")


def alert_name(labels):
    about = labels.get("group") or labels.get("instance")
    return labels["alertname"] + (f"/{about}" if about else "")


def alerts_now(state):
    return {alert_name(alert["labels"]) for alert in call_api("alerts")["alerts"] if alert["state"] == state}


def alerts(what, *expected):
    """Waits until exactly the expected alerts fire. An alert prefixed with ? is optional, and one with ~ is pending.

    Other alerts that were firing at the start of the step must resolve. No further alert may fire, even briefly.
    """
    wanted = {name for name in expected if not name.startswith(("?", "~"))}
    wanted_pending = {name[1:] for name in expected if name.startswith("~")}
    allowed = {name.lstrip("?") for name in expected if not name.startswith("~")}
    state_file = os.environ["ALERT_STATE_FILE"]
    since, before = json.load(open(state_file)) if os.path.exists(state_file) else (time.time() - 3600, [])

    def check():
        firing = alerts_now("firing")
        pending = {name for name in alerts_now("pending") if not name.startswith(LOAD_DEPENDENT_ALERTS)}
        fired = instant_query(f'count_over_time(ALERTS{{alertstate="firing"}}[{int(time.time() - since) + 1}s])')
        wrong = {alert_name(series["metric"]) for series in fired} - allowed - set(before)
        if wrong:
            fail(f"{what}: unexpected alerts fired: {sorted(wrong)}")
        if pending != wanted_pending or not wanted <= firing <= allowed:
            return f"alerts {sorted(expected)} ({what}); firing: {sorted(firing)}, pending: {sorted(pending)}"

    begun = time.monotonic()
    wait_for(check)
    with open(state_file, "w") as file:
        json.dump([time.time(), sorted(allowed)], file)
    firing = ", ".join(sorted(alerts_now("firing"))) or "no alert"
    print(f"ok  {what}: {firing} (after {time.monotonic() - begun:.0f} s)")


def phases(file):
    """Checks that the failover histograms match the only handover in the history file."""
    (record,) = [event["handover"] for event in json.load(open(file))["events"]]
    millis = {
        phase: int(record[f"{phase}AtMillis"]) - int(record["detectedAtMillis"])
        for phase in ("decided", "freed", "granted", "active")
    }
    millis["silent"] = int(record["silentMillis"])
    millis["total"] = millis["silent"] + millis["active"]
    for phase, took in millis.items():
        has_data(
            f'sum(baton_failover_seconds_count{{phase="{phase}"}}) == 1',
            f'round(1000 * sum(baton_failover_seconds_sum{{phase="{phase}"}})) == {took}',
        )
    print(f"ok  the failover's phases match baton history: {millis}")


def dashboard(file):
    """Checks that each dashboard query returns data other than NaN, with variables substituted as Grafana would."""
    board = json.load(open(file))
    values = {"$cluster": "prod", "$group": ".*", "$__rate_interval": "1m", "$__range": "1h"}

    def filled(query):
        return re.sub(r"\$\w+", lambda variable: values[variable.group()], query)

    for variable in board["templating"]["list"]:
        if variable["type"] == "query":
            series, name = re.fullmatch(r"label_values\((.*), (\w+)\)", variable["query"]).groups()
            if not call_api(f"label/{name}/values", **{"match[]": filled(series)}):
                fail(f"the variable {variable['name']} has no value")
    targets = [(panel, target) for panel in board["panels"] for target in panel.get("targets", [])]
    for panel, target in targets:
        end = time.time()
        start = end if target.get("instant") else end - 3600
        found = call_api("query_range", query=filled(target["expr"]), start=start, end=end, step=5)["result"]
        if not any(value != "NaN" for series in found for _, value in series["values"]):
            fail(f"the panel {panel['title']} returns no data for {target['expr']}")
        for name in re.findall(r"{{(\w+)}}", target["legendFormat"]):
            if not all(name in series["metric"] for series in found):
                fail(f"the legend of the panel {panel['title']} lacks {name}")
    print(f"ok  all {len(targets)} queries of the dashboard return data")


def names(rules, manual, saved_metrics):
    """Checks that the rules use only scraped metrics, and that the manual documents exactly the scraped metrics."""

    def families(names):
        return {re.sub(r"(?<=_seconds)_(bucket|count|sum|max)$", "", name) for name in names}

    def named_in(file):
        # This trial runs no proxy and no Kubernetes router.
        return families(re.findall(r"\bbaton_(?!proxy_|lb_)[a-z_]*[a-z]\b", open(file).read()))

    read = families(name for name in call_api("label/__name__/values") if name.startswith("baton_"))
    read |= families(re.findall(r"^baton_\w+", open(saved_metrics).read(), re.MULTILINE))
    if unknown := (named_in(rules) | named_in(manual)) - read:
        fail(f"the rules or the manual use metrics that no process exports: {sorted(unknown)}")
    if undocumented := read - named_in(manual):
        fail(f"{manual} does not document {sorted(undocumented)}")
    print(f"ok  the manual documents all {len(read)} scraped metrics, and the rules use no others")


globals()[sys.argv[1]](*sys.argv[2:])
