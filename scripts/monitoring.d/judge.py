"""What scripts/monitoring asks of pages and of Prometheus. The first argument names a function.

PROMETHEUS is its address, PATIENCE the seconds for which a condition is waited for, and JUDGED a file that says which
alerts were last found right, and when.
"""
import json
import os
import re
import ssl
import sys
import time
import urllib.error
import urllib.parse
import urllib.request

from prometheus_client.openmetrics import parser

# A busy machine may bring these about. They have to be pending for ten minutes, longer than a run takes.
OF_THE_MACHINE = ("BatonSlowDisk", "BatonSlowRenewals")


def fail(why):
    sys.exit("FAILED  " + why)


def fetch(request, context=None):
    """Never through a proxy: everything is on this machine."""
    handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context)
    try:
        return urllib.request.build_opener(*handlers).open(request, timeout=60)
    except urllib.error.HTTPError as refusal:
        return refusal


def scrape(address, keys):
    if not keys:
        return fetch(f"http://{address}/metrics")
    context = ssl.create_default_context(cafile=f"{keys}/ca.crt")
    context.load_cert_chain(f"{keys}/tls.crt", f"{keys}/tls.key")
    return fetch(f"https://{address}/metrics", context)


def ask(path, **parameters):
    query = urllib.parse.urlencode(parameters)
    answer = json.load(fetch(f"{os.environ['PROMETHEUS']}/api/v1/{path}?{query}"))
    if answer["status"] != "success":
        fail(f"{parameters}: {answer['error']}")
    return answer["data"]


def now(query):
    return ask("query", query=query)["result"]


def wait_for(look):
    """look() says what is amiss, or nothing."""
    deadline = time.monotonic() + int(os.environ["PATIENCE"])
    while amiss := look():
        if time.monotonic() > deadline:
            fail("waited in vain: " + amiss)
        time.sleep(1)


def finds(*queries):
    wait_for(lambda: next((query for query in queries if not now(query)), None))


def label(name, query):
    wait_for(lambda: None if len(now(query)) == 1 else "one result of " + query)
    print(now(query)[0]["metric"][name])


def status(expected, address, keys=None):
    answer = scrape(address, keys)
    text = answer.read().decode()
    if answer.status != int(expected) or ("baton_" in text) != (answer.status == 200):
        fail(f"{address} answers {keys or 'anybody'} with {answer.status}, not {expected}: {text[:200]}")


def page(address, keys):
    answer = scrape(address, keys)
    if not answer.headers["Content-Type"].startswith("application/openmetrics-text; version=1.0.0"):
        fail(f"{address} answers with {answer.status}, {answer.headers['Content-Type']}")
    families = list(parser.text_string_to_metric_families(answer.read().decode()))
    if not any(family.name == "baton_build" and family.type == "info" for family in families):
        fail(f"{address} does not say what it is")
    series = sum(len(family.samples) for family in families)
    print(f"ok  {address} is valid OpenMetrics: {len(families)} families, {series} series")


def alert_name(labels):
    about = labels.get("group") or labels.get("instance")
    return labels["alertname"] + (f"/{about}" if about else "")


def alerts_now(state):
    return {alert_name(alert["labels"]) for alert in ask("alerts")["alerts"] if alert["state"] == state}


def alerts(what, *expected):
    """Just these come to fire, and no other is on its way. One with a ? in front may have ended by then.

    What fired when the step began has to end. No other may fire meanwhile, however shortly.
    """
    wanted = {name for name in expected if not name.startswith("?")}
    allowed = {name.lstrip("?") for name in expected}
    memory = os.environ["JUDGED"]
    since, before = json.load(open(memory)) if os.path.exists(memory) else (time.time() - 3600, [])

    def look():
        firing = alerts_now("firing")
        pending = {name for name in alerts_now("pending") if not name.startswith(OF_THE_MACHINE)}
        fired = now(f'count_over_time(ALERTS{{alertstate="firing"}}[{int(time.time() - since) + 1}s])')
        wrong = {alert_name(series["metric"]) for series in fired} - allowed - set(before)
        if wrong:
            fail(f"{what}: {sorted(wrong)} fired")
        if pending or not wanted <= firing <= allowed:
            return f"{what}: {sorted(wanted)}, but {sorted(firing)} fire and {sorted(pending)} are pending"

    begun = time.monotonic()
    wait_for(look)
    with open(memory, "w") as file:
        json.dump([time.time(), sorted(allowed)], file)
    firing = ", ".join(sorted(alerts_now("firing"))) or "no alert"
    print(f"ok  {what}: {firing} (after {time.monotonic() - begun:.0f} s)")


def phases(file):
    """The histograms hold the one failover of that history."""
    (record,) = [event["handover"] for event in json.load(open(file))["events"]]
    millis = {
        phase: int(record[f"{phase}AtMillis"]) - int(record["detectedAtMillis"])
        for phase in ("decided", "freed", "granted", "active")
    }
    millis["silent"] = int(record["silentMillis"])
    millis["total"] = millis["silent"] + millis["active"]
    for phase, took in millis.items():
        finds(
            f'sum(baton_failover_seconds_count{{phase="{phase}"}}) == 1',
            f'round(1000 * sum(baton_failover_seconds_sum{{phase="{phase}"}})) == {took}',
        )
    print(f"ok  the failover's phases are those of baton history: {millis}")


def dashboard(file):
    """With the values that Grafana would put in. A series of nothing but NaN is no data."""
    board = json.load(open(file))
    values = {"$cluster": "prod", "$group": ".*", "$__rate_interval": "1m", "$__range": "1h"}

    def filled(query):
        return re.sub(r"\$\w+", lambda variable: values[variable.group()], query)

    for variable in board["templating"]["list"]:
        if variable["type"] == "query":
            series, name = re.fullmatch(r"label_values\((.*), (\w+)\)", variable["query"]).groups()
            if not ask(f"label/{name}/values", **{"match[]": filled(series)}):
                fail(f"the variable {variable['name']} has no value")
    targets = [(panel, target) for panel in board["panels"] for target in panel.get("targets", [])]
    for panel, target in targets:
        end = time.time()
        start = end if target.get("instant") else end - 3600
        found = ask("query_range", query=filled(target["expr"]), start=start, end=end, step=5)["result"]
        if not any(value != "NaN" for series in found for _, value in series["values"]):
            fail(f"the panel {panel['title']} finds nothing by {target['expr']}")
        for name in re.findall(r"{{(\w+)}}", target["legendFormat"]):
            if not all(name in series["metric"] for series in found):
                fail(f"the legend of the panel {panel['title']} lacks {name}")
    print(f"ok  all {len(targets)} queries of the dashboard find data")


def names(rules, manual):
    """Rules ask only for what was read, and the manual names just that."""

    def families(names):
        return {re.sub(r"(?<=_seconds)_(bucket|count|sum|max)$", "", name) for name in names}

    def named_in(file):
        return families(re.findall(r"\bbaton_[a-z_]*[a-z]\b", open(file).read()))

    read = families(name for name in ask("label/__name__/values") if name.startswith("baton_"))
    if unknown := (named_in(rules) | named_in(manual)) - read:
        fail(f"nobody shows {sorted(unknown)}")
    if untold := read - named_in(manual):
        fail(f"{manual} lacks {sorted(untold)}")
    print(f"ok  the manual names the {len(read)} metrics that were read, and the rules use no other")


globals()[sys.argv[1]](*sys.argv[2:])
