"""The promises of docs/reference/python.md, against the local cluster that ALTHING_TARGET names. LocalClusterTest runs this."""

import array
import contextlib
import hashlib
import io
import json
import os
import socket
import ssl
import tempfile
import threading
import time
import unittest
import urllib.error
import urllib.request
import uuid
import warnings
from collections import OrderedDict
from decimal import Decimal
from enum import Enum
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from types import SimpleNamespace

import althing
from althing import _client, _download, _errors, _examples, _files, _labels, _records, _values, _watch

HOME = Path(os.environ["ALTHING_TARGET"]).parent
ENDPOINTS = json.loads((HOME / "endpoints.json").read_text())
TOKENS = json.loads((HOME / "tokens.json").read_text())
AUTHORITIES = HOME / ENDPOINTS["authorities"]
APPROVER = althing.Client(token=TOKENS["approver-1"])
US = ENDPOINTS["regions"][0]
MODELS = Path(__file__).resolve().parents[3] / "gateway/src/test/resources/outside/models"
CLASSIFIER = MODELS / "sklearn-default/model.onnx"
# like NumPy's arrays, those of the standard library are no lists and have tolist()
ROWS = [array.array("f", [0.06, -0.56, -0.02, 0.42]), array.array("f", [2.15, -1.42, 3.1, 0.83])]
EXAMPLES = {"inputs": ROWS, "outputs": array.array("l", [0, 2])}


def http(url, body, headers, method=None):
    """Status and body of a request that does not go through the client."""
    trust = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    trust.check_hostname = False
    trust.load_verify_locations(AUTHORITIES)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
    try:
        answer = opener.open(urllib.request.Request(url, body, {"Content-Type": "application/json", **headers}, method=method))
    except urllib.error.HTTPError as refusal:
        answer = refusal
    with answer:
        return answer.status, answer.read()


def within(numbers, content):
    """Nested protobuf fields."""
    for number in reversed(numbers):
        content = bytes([number << 3 | 2, len(content)]) + content
    return content


class LosesAnswers(BaseHTTPRequestHandler):
    """A proxy that passes a change on to the node and then breaks the connection."""

    def do_POST(self):
        headers = {name: self.headers[name] for name in ("Authorization", "Idempotency-Key")}
        http(US["api"] + self.path, self.rfile.read(int(self.headers["Content-Length"])), headers)


class LimitsRate(BaseHTTPRequestHandler):
    asked = 0

    def do_POST(self):
        LimitsRate.asked += 1
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(429)
        self.send_header("Retry-After", "60")
        self.end_headers()

    do_GET = do_POST


class AllowsOneRequest(BaseHTTPRequestHandler):
    """A rate limit without a burst, as nginx answers it: one request passes after each refusal, which a pause follows."""

    open = False
    passed = []

    def do_PUT(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        passes, AllowsOneRequest.open = AllowsOneRequest.open, not AllowsOneRequest.open
        self.passed.extend([self.command] if passes else [])
        head = f"{201 if self.command == 'PUT' else 404} -\r\nAlthing-Region: r0" if passes else "503 -"
        self.wfile.write(f'HTTP/1.0 {head}\r\n\r\n{{"size": 1}}'.encode())

    do_HEAD = do_GET = do_PUT


class InMaintenance(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.wfile.write(b'HTTP/1.0 200 OK\r\n\r\n{"back": "soon"}')

    do_GET = do_POST


class GivesUp(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.wfile.write(b'HTTP/1.0 503 Busy\r\n\r\n{"error": "upstream reset"}')


class SendsNotice(BaseHTTPRequestHandler):
    """A proxy that drops the node's header and answers only changes."""

    body = b'{"status": "maintenance"}'

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: application/json\r\n\r\n" + self.body)


class CutsAnswers(SendsNotice):
    body = b'{"name": "m'


class RollsBackPartly(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.wfile.write(b"HTTP/1.0 200 OK\r\nAlthing-Region: us-east\r\n\r\n")
        self.wfile.write(b'{"version": "v2", "regions": ["us-east"], "remaining": ["eu-west"],')
        self.wfile.write(b'"displaced": [{"rollout": "R", "version": "v3", "regions": ["us-east"]}]}')

    do_GET = do_POST


class Unconfirming(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        items = [{"region": "us-east", "confirmed": True}, {"region": "eu-west", "confirmed": False}]
        self.wfile.write(b"HTTP/1.0 200 OK\r\nAlthing-Region: us-east\r\n\r\n")
        self.wfile.write(json.dumps({"version": "v2", "regions": ["eu-west", "us-east"], "items": items}).encode())

    do_GET = do_POST


UNCONFIRMED = {"rule": "unconfirmed", "brief": "us has not confirmed yet"}


class Frozen(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        rollout = {"id": "R", "model": "pay", "version": "v2", "state": "running", "why": ""}
        whole = {"rollout": rollout, "waits": {"us-east": {"rule": "frozen", "detail": "frozen for the sale"}}}
        self.wfile.write(b"HTTP/1.0 200 OK\r\nAlthing-Region: us-east\r\n\r\n")
        self.wfile.write(json.dumps(whole if self.command == "GET" else rollout).encode())

    do_GET = do_POST


class Alarming(BaseHTTPRequestHandler):
    """A node with an alarm, and with two pages of models."""

    told = None

    def do_POST(self):
        Alarming.told = (self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.do_GET()

    def do_GET(self):
        second = "pageToken=a%3D" in self.path
        models = {"items": [{"name": "second" if second else "first", "owner": "", "description": ""}], "nextPageToken": "" if second else "a="}
        alarms = {"items": [{"model": "pay", "version": "v1", "region": "eu-west", "metric": "drift", "basis": ""}]}
        self.wfile.write(b"HTTP/1.0 200 OK\r\nAlthing-Region: us-east\r\n\r\n" + json.dumps(alarms if "alarms" in self.path else models).encode())


class LosesQuorum(BaseHTTPRequestHandler):
    """A node whose rollout mirrors requests, and is aborted after three reads without a quorum."""

    asked = 0

    def do_GET(self):
        LosesQuorum.asked += 1
        rollout = {"id": "R", "model": "pay", "version": "v2", "state": "running" if self.asked == 1 else "aborted", "why": ""}
        part = {"region": "us-east", "phase": "canary", "weightBasisPoints": 500}
        status, body = 200, {"rollout": rollout, "parts": [part], "waits": {}, "mirrors": ["us-east"]}
        body["outcome"] = "pending" if self.asked == 1 else "failed"
        if 1 < self.asked < 5:
            status, body = 503, {"type": "https://althing.io/problems/no-quorum", "status": 503, "detail": "no quorum"}
        self.wfile.write(f"HTTP/1.0 {status} -\r\nAlthing-Region: us-east\r\n\r\n{json.dumps(body)}".encode())


class ClientTest(unittest.TestCase):
    def setUp(self):
        self.client = althing.Client()
        self.model = "m-" + uuid.uuid4().hex
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def client_of(self, *apis, authorities=AUTHORITIES, patience=0):
        regions = [{"region": f"r{place}", "api": api} for place, api in enumerate(apis)]
        (self.folder / "endpoints.json").write_text(json.dumps({"regions": regions, "authorities": str(authorities)}))
        return althing.Client(self.folder, token=TOKENS["operator"], patience=patience)

    def test_each_node_of_a_region_is_asked(self):
        client = self.client_of(US["api"], self.nobody())
        file = self.folder / "endpoints.json"
        file.write_text(file.read_text().replace('"r1"', '"r0"'))
        client.create_model(self.model)
        self.assertRaises(althing.AlreadyExists, self.client.create_model, self.model)

    def test_a_second_upload_goes_to_no_other_region(self):
        lost = self.nobody()
        client = self.client_of(US["api"], lost)
        with self.assertRaises(althing.Unavailable):
            client._api.upload(_files.File("model", "bin", b"weights"), only=f"r1 at {lost}")

    def test_an_address_that_is_no_text_names_its_file(self):
        self.assertRaisesRegex(althing.InvalidInput, "endpoints.json", self.client_of, 7701)

    def test_a_metric_that_an_enum_names_is_stored_under_its_value(self):
        names = Enum("Names", {"AUC": "auc"})
        self.assertEqual({"auc": "0.93"}, althing._values.texts({names.AUC: 0.93}))

    def test_a_parameter_that_is_an_enum_of_texts_is_stored_as_its_text(self):
        optimizers = Enum("Optimizers", {"ADAM": "adam"}, type=str)
        self.assertEqual({"optimizer": "adam"}, _values.texts({"optimizer": optimizers.ADAM}))

    def test_a_refusal_cannot_command_a_terminal(self):
        self.assertEqual("on hold: ?[2J", str(_errors.refusal({"type": "not-now", "status": 409, "detail": "on hold: \x1b[2J"})))

    def test_a_file_may_be_saved_by_powershell(self):
        self.client_of(US["api"])
        (self.folder / "tokens.json").write_text(json.dumps(TOKENS), encoding="utf-16")
        self.assertRaises(althing.NotFound, althing.Client(self.folder).version, self.model, "v1")

    def test_a_token_file_may_be_empty_while_it_is_replaced(self):
        self.client_of(US["api"])
        (self.folder / "tokens.json").write_text(json.dumps(TOKENS))
        client = althing.Client(self.folder)
        client.create_model(self.model)
        (self.folder / "tokens.json").write_text("")
        self.assertRaises(althing.NotFound, client.version, self.model, "v1")

    def test_an_unknown_name_in_a_request_is_not_found(self):
        self.client.create_model(self.model)
        with self.assertRaises(althing.NotFound):
            self.client.register(self.model, "v2", CLASSIFIER, examples=EXAMPLES, lineage={"parent": "v1"})

    def test_a_proxy_in_maintenance_is_not_taken_for_a_node(self):
        proxy = self.proxy(InMaintenance)
        self.assertRaises(althing.Unavailable, self.client_of(proxy).create_model, self.model)
        self.client_of(proxy, US["api"]).create_model(self.model)
        self.assertRaises(althing.AlreadyExists, self.client.create_model, self.model)

    def test_labels_may_have_passed_a_proxy_that_gives_up(self):
        self.assertRaises(althing.OutcomeUnknown, self.client.send_labels, self.model, {"r1": 1}, to=self.proxy(GivesUp), token="t")

    def test_labels_that_meet_a_rate_limit_can_be_sent_again(self):
        self.addCleanup(setattr, LimitsRate, "asked", 0)
        self.assertRaises(althing.Unavailable, self.client.send_labels, self.model, {"r1": 1}, to=self.proxy(LimitsRate), token="t")

    def test_an_agents_address_may_have_its_path_and_needs_its_scheme(self):
        self.assertEqual(0, sum(self.client.send_labels(self.model, {}, to=US["operations"] + "/v1/feedback").values()))
        self.assertRaisesRegex(althing.InvalidInput, "http://agent:7703", self.client.send_labels, self.model, {}, to="agent:7703")

    def test_a_notice_has_changed_nothing_but_a_cut_answer_may_have(self):
        self.assertRaises(althing.Unavailable, self.client_of(self.proxy(SendsNotice)).create_model, self.model)
        self.assertRaises(althing.OutcomeUnknown, self.client_of(self.proxy(CutsAnswers)).create_model, self.model)

    def test_a_region_that_asks_for_a_pause_is_asked_again_only_at_the_end_of_the_patience(self):
        client = self.client_of(self.proxy(LimitsRate), patience=1.2)
        self.assertRaises(althing.Unavailable, client.create_model, self.model)
        self.assertLessEqual(LimitsRate.asked, 2)

    def test_a_single_label_without_an_id_gets_a_warning(self):
        self.assertWarnsRegex(UserWarning, "requestId", _labels._items, {"request_id": "8", "label": 0})

    def test_a_series_with_the_index_unit_has_labels_by_user(self):
        class Series(dict):
            index = SimpleNamespace(name="unit")

        labels = Series(ann=1)
        self.assertEqual([{"unit": "ann", "label": 1}], _labels._items(labels))

    def test_a_tables_index_is_left_out_if_a_column_names_the_request(self):
        rows = [{"requestId": "r-1", "label": 1}]
        table = SimpleNamespace(index=SimpleNamespace(name="unit"), columns=list(rows[0]), to_dict=lambda form: rows)
        self.assertEqual(rows, _labels._items(table))

    def test_a_tables_index_of_requests_is_not_left_out_for_a_column_of_users(self):
        rows = [{"requestId": "r-1", "unit": "ann", "label": 1}]
        table = SimpleNamespace(index=SimpleNamespace(name="requestId"), columns=["unit", "label"], to_dict=None)
        table.reset_index = lambda levels: SimpleNamespace(to_dict=lambda form: rows)
        self.assertEqual(rows, _labels._items(table))

    def test_an_index_of_several_levels_gives_its_ids_and_nothing_else(self):
        index = SimpleNamespace(name=None, names=["day", "requestId"], nlevels=2)
        table = SimpleNamespace(index=index, columns=["label"], to_dict=None)
        table.reset_index = lambda levels: SimpleNamespace(to_dict=lambda form: [dict.fromkeys([*levels, "label"], 1)])
        series = SimpleNamespace(index=index, to_frame=lambda name: table)
        for labels in (table, series):
            self.assertEqual([{"requestId": 1, "label": 1}], _labels._items(labels))

    def test_labels_that_only_another_level_of_the_index_tells_apart_are_refused(self):
        table = SimpleNamespace(index=SimpleNamespace(names=["unit", "day"]), columns=["label"], to_dict=None)
        table.reset_index = lambda levels: SimpleNamespace(to_dict=lambda form: [dict.fromkeys([*levels, "label"], 1)] * 2)
        with self.assertRaisesRegex(althing.InvalidInput, "same unit"):
            _labels._items(table)
        table.index.names = ["model", "requestId"]
        self.assertIn("model", _labels._items(table)[0])

    def test_the_schema_of_a_file_for_another_server_is_checked(self):
        good = {"name": "x", "datatype": "FP32", "shape": [-1, 4]}
        for inputs, words in (([{**good, "datatype": "float32"}], "FP32"), ([good, good], "twice"), ([{**good, "shape": None}], "shape")):
            with self.assertWarnsRegex(UserWarning, words):
                _files.of_model(b"weights", "keras", {"inputs": inputs, "outputs": [good]})
        for wrong, words in (({"shape": (None, 4)}, "write -1"), ({"fill": float("nan")}, '"NaN"')):
            with self.assertRaisesRegex(althing.InvalidInput, words):
                _files.of_model(b"weights", "keras", {"inputs": [{**good, **wrong}], "outputs": [good]})
        with self.assertWarnsRegex(UserWarning, "git lfs pull"):
            _files.of_model(b"version https://git-lfs.github.com/spec/v1", "keras", {"inputs": [good], "outputs": [good]})

    def test_a_table_of_integers_and_floats_keeps_large_ids(self):
        row = [2**62 + 1, 3.0]
        table = SimpleNamespace(dtypes=[SimpleNamespace(kind="i"), SimpleNamespace(kind="f")])
        table.to_numpy = lambda dtype=float: SimpleNamespace(tolist=lambda: [row if dtype is object else list(map(float, row))])
        self.assertEqual([row], _values.plain(table))

    def test_a_table_whose_columns_name_tensors_gives_each_its_column(self):
        class Table:
            columns = ("low", "high")

            def __getitem__(self, column):
                return [len(column)]

        schema = {"outputs": [{"name": "low"}, {"name": "high"}]}
        self.assertEqual({"low": [3], "high": [4]}, _examples._by_name("outputs", Table(), schema))
        Table.columns = ("high",)
        self.assertEqual({"high": [4]}, _examples._by_name("outputs", Table(), schema))
        self.assertEqual({"high": [4]}, _examples._by_name("inputs", Table(), {"inputs": [{"name": "high"}]}))
        Table.columns = ("low", "high", "target")
        with self.assertRaisesRegex(althing.InvalidInput, "the examples have the inputs .*'target'"):
            _examples._by_name("inputs", Table(), {"inputs": schema["outputs"]})

    def test_examples_keep_their_tolerance_and_batch(self):
        tensors = [{"name": "x", "datatype": "FP32", "shape": [-1]}]
        schema, rows = {"inputs": tensors, "outputs": tensors}, {"inputs": [0], "outputs": [0]}
        with _examples.as_file(rows | {"tolerance": 0.1, "batch": 4}, schema, schema).open() as file:
            written = json.load(file)
        self.assertEqual((0.1, 4), (written["tolerance"], written["batch"]))
        for wrong in ({"tolerance": -1}, {"tolerance": "0.1"}, {"batch": 0}, {"tolerence": 0.1}):
            self.assertRaises(althing.InvalidInput, _examples.as_file, rows | wrong, schema, schema)

    def test_a_whole_test_set_as_examples_gets_a_warning(self):
        tensors = [{"name": "x", "datatype": "FP32", "shape": [-1]}]
        with self.assertWarnsRegex(UserWarning, "all 6000 examples"):
            _examples.as_file({"inputs": [0] * 6000, "outputs": [0] * 6000}, {"inputs": tensors, "outputs": tensors}, None)

    def test_a_rollback_advises_a_stop_only_where_the_version_remains(self):
        with self.assertRaisesRegex(althing.VersionKept, "model stop pay --regions eu-west --reason") as kept, warnings.catch_warnings(action="ignore"):
            self.client_of(self.proxy(RollsBackPartly)).rollback("pay", reason="harm")
        self.assertEqual((["eu-west"], ["us-east"]), (kept.exception.regions, kept.exception.result.regions))

    def test_a_region_that_does_not_confirm_fails_a_rollback_and_a_stop(self):
        client = self.client_of(self.proxy(Unconfirming))
        for change in (client.rollback, client.stop):
            with self.assertRaisesRegex(althing.Unconfirmed, "eu-west did not confirm") as late:
                change("pay", reason="harm", timeout=0)
            self.assertEqual(["eu-west"], late.exception.regions)
        client.stop("pay", reason="harm", regions=["us-east"], timeout=0)

    def test_a_warning_after_a_change_raises_nothing_where_warnings_are_errors(self):
        with warnings.catch_warnings(), contextlib.redirect_stderr(io.StringIO()) as said:
            warnings.simplefilter("error")
            self.assertRaises(althing.VersionKept, self.client_of(self.proxy(RollsBackPartly)).rollback, "pay", reason="harm")
        self.assertIn("ends rollout R", said.getvalue())

    def test_a_rollback_names_the_rollout_of_another_version_that_it_ends(self):
        with self.assertWarnsRegex(UserWarning, "ends rollout R of v3 in us-east"), self.assertRaises(althing.VersionKept):
            self.client_of(self.proxy(RollsBackPartly)).rollback("pay", reason="harm")

    def test_row_numbers_are_taken_for_ids_only_with_a_warning(self):
        class Series(dict):
            index = SimpleNamespace(name=None, inferred_type="integer")

        self.assertWarnsRegex(UserWarning, "set_index", _labels._items, Series({0: 1}))

    def test_a_dict_whose_keys_are_attributes_is_no_table(self):
        for lookup in (dict.get, dict.__getitem__):
            config = type("Config", (dict,), {"__getattr__": lookup})
            self.assertEqual({"adam": "{'lr': 0.1}"}, _values.texts(config(adam=config(lr=0.1))))
            self.assertEqual({"auc": "0.9"}, _values.metrics(config(auc=0.9)))
            self.assertEqual([{"requestId": "r-1", "label": 1}], _labels._items(config({"r-1": 1})))

    def test_rows_are_not_taken_for_pairs_of_name_and_value(self):
        for rows in ([{"acc": 0.9, "f1": 0.8}], SimpleNamespace(to_dicts=list)):
            self.assertRaises(althing.InvalidInput, _values.metrics, rows)

    def test_a_start_names_the_freeze_that_holds_it(self):
        with self.assertWarnsRegex(UserWarning, "frozen for the sale"):
            self.client_of(self.proxy(Frozen)).start_rollout("pay", "v2", regions=["us-east"])

    def test_a_watch_names_copies_and_outlasts_a_lost_quorum(self):
        self.addCleanup(setattr, _client, "_OUTAGE_SECONDS", _client._OUTAGE_SECONDS)
        _client._OUTAGE_SECONDS = 3 * _client._POLL_SECONDS
        told = []
        self.assertRaises(althing.RolloutFailed, self.client_of(self.proxy(LosesQuorum)).watch, "R", progress=told.append)
        self.assertIn("  us-east: canary with copies of 5 %", told)

    def test_a_watch_whose_time_ends_after_a_regions_rollback_has_failed(self):
        for phase, error in (("canary", althing.TimedOut), ("rolled-back", althing.RolloutFailed)):
            head = {"id": "R", "model": "pay", "version": "v2", "state": "running", "why": ""}
            part = {"region": "us", "phase": phase, "why": "harm", "weightBasisPoints": 0}
            self.client.rollout = lambda _: _records.rollout_of({"rollout": head, "parts": [part], "waits": {}, "outcome": "pending"})
            self.assertRaises(error, self.client.watch, "R", timeout=0, progress=len)

    def test_a_watch_whose_time_ends_in_an_outage_names_it(self):
        client = self.client_of(US["api"])
        self.assertRaises(althing.Refused, client.version, self.model, "v1")
        self.client_of(self.nobody())
        with self.assertRaisesRegex(althing.TimedOut, "unknown.*once a region answers") as late:
            client.watch("R", timeout=0, progress=None)
        self.assertIsInstance(late.exception.__cause__, althing.Unavailable)

    def test_a_watch_behind_a_rate_limit_does_not_blame_the_quorum(self):
        self.addCleanup(setattr, LimitsRate, "asked", 0)
        client, told = self.client_of(self.proxy(LimitsRate), patience=0), []
        client._api.node = "a region that has answered"
        self.assertRaises(althing.TimedOut, client.watch, "R", timeout=0, progress=told.append)
        self.assertRegex("".join(told), "^a rate limit")

    def test_the_reason_of_a_pause_is_told_once(self):
        head = {"id": "R", "model": "pay", "version": "v2", "state": "paused", "why": "few users"}
        part = {"region": "us", "phase": "canary", "why": "", "weightBasisPoints": 500}
        waits = {"us": {"rule": "not-running", "detail": "the rollout is paused: few users. An abort undoes it", "brief": "the rollout is paused. An abort undoes it"}}
        told = str(_records.rollout_of({"rollout": head, "parts": [part], "waits": waits}))
        self.assertEqual(1, told.count("few users"))
        self.assertIn("the rollout is paused. An abort undoes it", told)

    def test_a_countdown_is_no_news(self):
        head = {"id": "R", "model": "pay", "version": "v2", "state": "running", "why": ""}
        part = {"region": "us", "phase": "canary", "why": "", "weightBasisPoints": 500}
        told, known = [], []
        for left in (9, 8):
            waits = {"us": {"rule": "pause", "detail": f"pauses {left} s more", "brief": "pauses"}}
            known = _watch.tell(told.append, _watch.lines(_records.rollout_of({"rollout": head, "parts": [part], "waits": waits}), {}, 0), known)
        self.assertEqual(["  us: canary at 5 % (pauses 9 s more)"], told[1:])

    def test_a_region_that_has_not_confirmed_its_rollback_says_so(self):
        part = {"region": "us", "phase": "rolled-back", "why": "harm", "weightBasisPoints": 0}
        whole = {"waits": {"us": {"rule": "unconfirmed", "detail": "us may still serve it"}}}
        self.assertEqual("us may still serve it; harm", _records._part(part, whole).why)

    def test_only_a_lasting_wait_for_a_confirmation_advises_leaving_the_region(self):
        head = {"id": "R", "model": "pay", "version": "v2", "state": "running", "why": ""}
        part = {"region": "us", "phase": "canary", "why": "", "weightBasisPoints": 500}
        detail = "us has not confirmed yet; if its agent stays away, go on without us: althing rollback pay v2"
        rollout = _records.rollout_of({"rollout": head, "parts": [part], "waits": {"us": {**UNCONFIRMED, "detail": detail}}})
        seen = {}
        told = [_watch.lines(rollout, seen, second)[-1].text for second in (0, 14, 15)]
        self.assertEqual(["  us: canary at 5 % (us has not confirmed yet)"] * 2 + [f"  us: canary at 5 % ({detail})"], told)
        self.assertEqual("  us: canary at 5 % (loading v2)", _watch.lines(rollout, seen, 15, lambda region: region == "us")[-1].text)

        part.update(phase="rolled-back", why="harm")
        detail = "us has not confirmed yet; if its agent stays away, that delays the end: althing region absent us --reason TEXT"
        rollout = _records.rollout_of({"rollout": head, "parts": [part], "waits": {"us": {**UNCONFIRMED, "detail": detail}}})
        self.assertEqual("  us: rolled-back (us has not confirmed yet; harm)", _watch.lines(rollout, seen, 16)[-1].text)

    def test_a_timeout_in_a_short_wait_for_a_confirmation_advises_nothing(self):
        head = {"id": "R", "model": "pay", "version": "v2", "state": "running", "why": ""}
        part = {"region": "us", "phase": "canary", "why": "", "weightBasisPoints": 500}
        detail = "us has not confirmed yet; if its agent stays away, go on without us: althing rollback pay v2"
        rollout = _records.rollout_of({"rollout": head, "parts": [part], "waits": {"us": {**UNCONFIRMED, "detail": detail}}})
        rollout.raw["outcome"] = "pending"
        self.client.rollout = lambda _: rollout
        with self.assertRaises(althing.TimedOut) as raised:
            self.client.watch("R", timeout=0, progress=None)
        self.assertTrue(str(raised.exception).endswith("us: canary at 5 % (us has not confirmed yet)"), raised.exception)

    def test_a_failure_advises_no_step_against_a_region_that_is_about_to_confirm(self):
        head = {"id": "R", "model": "pay", "version": "v2", "state": "monitoring", "why": ""}
        part = {"region": "us", "phase": "rolled-back", "why": "harm", "weightBasisPoints": 0}
        detail = "us has not confirmed yet; if its agent stays away, that delays the end: althing region absent us --reason TEXT"
        whole = {"rollout": head, "parts": [part], "waits": {"us": {**UNCONFIRMED, "detail": detail}}, "outcome": "failed"}
        self.client.rollout = lambda _: _records.rollout_of(whole)
        self.assertRaisesRegex(althing.RolloutFailed, "not confirmed yet; harm", self.client.watch, "R", progress=None)

    def test_a_version_that_yaml_has_read_as_a_float_gets_a_warning(self):
        with self.assertWarnsRegex(UserWarning, "2.1 is a float"):
            self.assertRaises(althing.Refused, self.client.version, self.model, 2.10)
        with self.assertWarnsRegex(UserWarning, "2.1 is a float") as warned:
            self.assertEqual("2.1", _client._lineage(self.model, {"parent": 2.10})["parent"])
        self.assertEqual(__file__, warned.filename)
        self.assertWarnsRegex(UserWarning, "2.1 is a float", _client._lineage, self.model, {"run": 2.10})

    def test_an_empty_cell_is_no_name_key_or_reason(self):
        gap = float("nan")
        self.assertRaisesRegex(althing.InvalidInput, "is no name", self.client.rollback, self.model, gap, reason="harm")
        self.assertRaisesRegex(althing.InvalidInput, "key is nan", self.client.rollback, self.model, reason="harm", key=gap)
        self.assertRaisesRegex(althing.InvalidInput, "reason has a NaN", self.client.start_rollout, self.model, "v1", reason=gap)

    def test_no_other_files_are_rolled_out_than_those_of_the_version_given(self):
        self.client.create_model(self.model)
        ours = self.client.register(self.model, "e9", CLASSIFIER, examples=EXAMPLES)
        pending = {**ours.raw, "ready": False, "artifacts": [{"digest": "another"}]}
        self.assertRaisesRegex(althing.AlthingError, "other files", self.client.start_rollout, self.model, _records.version_of(pending))
        self.assertRaisesRegex(althing.AlthingError, "other files", self.client.version, self.model, _records.version_of(pending))

    def test_a_rollbacks_reason_may_be_the_output_of_a_process(self):
        self.assertEqual("harm \ufffd", _values.urgent_reason(b"harm \xff\n"))
        self.assertEqual("(no output)", _values.urgent_reason(b"\n"))

    def test_empty_cells_are_no_lineage(self):
        cells = {"run": float("nan"), "code": type("NAType", (), {})(), "parent": None, "datasets": float("nan")}
        self.assertEqual({"parameters": {}}, _client._lineage(self.model, cells))

    def test_a_large_file_is_sent_to_a_node_once(self):
        file = _files.File("weights", "other", os.urandom(1 << 20))
        blocks, sent = file.blocks, []
        file.blocks = lambda: sent.append(file.name) or blocks()
        self.client._api.upload(file)
        self.client._api.upload(file)
        self.assertEqual(["weights"], sent)

    def test_a_large_file_is_not_sent_with_a_token_that_may_not_upload(self):
        file = _files.File("weights", "other", os.urandom(1 << 20))
        file.blocks = lambda: self.fail("sent")
        self.assertRaises(althing.NotPermitted, althing.Client(token=TOKENS["viewer"])._api.upload, file)

    def test_a_large_file_passes_a_rate_limit_without_a_burst(self):
        client = self.client_of(self.proxy(AllowsOneRequest), patience=5)
        client._api.upload(_files.File("weights", "other", bytes(1 << 20)))
        self.assertEqual(["HEAD", "GET", "PUT"], AllowsOneRequest.passed)

    def test_a_set_may_be_a_key_within_a_parameter(self):
        self.assertEqual(_values.texts({"costs": {frozenset([2, 1]): 3}}), {"costs": "{'[1, 2]': 3}"})

    def test_a_name_may_come_from_an_enum(self):
        names = Enum("Names", {"MODEL": self.model, "VERSION": "e1"}, type=str)
        self.client.create_model(Enum("Plain", {"MODEL": self.model}).MODEL)
        version = self.client.register(names.MODEL, names.VERSION, CLASSIFIER, examples=EXAMPLES, lineage={"trainer": names.VERSION}, wait=False)
        self.assertEqual(("e1", "e1"), (version.version, version.lineage["trainer"]))

    def test_examples_that_no_region_can_send_are_refused(self):
        for shape, rows, cause in (([], [1], "scalar input"), ([-1, -1], [[]], "is empty"), ([-1, 2], [[1, [2, 3]]], "different lengths"),
                                   ([-1, 2, 2], [[[1, [2]], [3, 4]]], "different lengths")):
            schema = {side: [{"name": "x", "datatype": "FP32", "shape": shape}] for side in ("inputs", "outputs")}
            with self.assertRaisesRegex(althing.InvalidInput, cause):
                _examples.as_file({"inputs": rows, "outputs": [1]}, schema, schema)

    def proxy(self, handler=LosesAnswers):
        server = HTTPServer(("127.0.0.1", 0), handler)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

    def nobody(self):
        bound = socket.socket()
        self.addCleanup(bound.close)
        bound.bind(("127.0.0.1", 0))
        return f"https://127.0.0.1:{bound.getsockname()[1]}"

    def test_a_version_goes_from_its_file_to_users_and_gets_labels(self):
        self.client.create_model(self.model)
        lineage = {"trainer": "none", "parameters": {"depth": 3}}
        version = self.client.register(self.model, "v1", CLASSIFIER, examples=EXAMPLES, metrics={"auc": 0.5}, lineage=lineage)
        self.assertTrue(version.ready)
        self.assertEqual(({"auc": "0.5"}, {"depth": "3"}), (version.metrics, version.lineage["parameters"]))

        self.assertRaises(althing.InvalidInput, self.client.start_rollout, "another", version)
        self.assertEqual("v1", self.client.version(self.model, version).version)
        self.assertEqual([f"{self.model}:v1"], _client._lineage("ensemble", {"components": [version]})["components"])
        self.assertEqual(["a:1", "b:2"], _client._lineage("ensemble", {"features": [b"b:2\n", "a:1\n"]})["features"])
        rollout = self.client.start_rollout(self.model, version, regions=[US["region"]])
        told = []
        self.assertRaises(althing.TimedOut, self.client.watch, rollout, timeout=0, progress=told.append)
        self.assertIn("althing rollout approve " + rollout.id, "".join(told))
        with self.assertRaises(althing.NotNow) as second:
            self.client.start_rollout(self.model, "v1")
        self.assertTrue(second.exception.rule)
        self.assertEqual([rollout.id], [each.id for each in self.client.rollouts(self.model, active=True)])
        self.assertRaises(althing.NotPermitted, self.client.approve, rollout)
        APPROVER.approve(rollout, comment="looks right")
        self.assertEqual("succeeded", self.client.watch(rollout.id, timeout=90, progress=None).state)
        served = self.client.serving(self.model)[US["region"]]
        self.assertEqual(("v1", None, 0, True), (served.stable, served.canary, served.percent, served.confirmed))

        request = b'{"id": "r-1", "inputs": [{"name": "X", "datatype": "FP32", "shape": [1, 4], "data": [1, 1, 1, 1]}]}'
        self.assertEqual(200, http(f"{US['gateway']}/v2/models/{self.model}/infer", request, {})[0])
        statuses = self.client.send_labels(self.model, {"r-1": 1, "r-2": 0}, to=US["region"])
        self.assertEqual((1, 1), (statuses["joined"], statuses["unknown"]))
        statuses = self.client.send_labels(self.model, {"requestId": "r-1", "label": 1}, to=US["region"])
        self.assertEqual((1, 0), (statuses["duplicate"], statuses["unknown"]))
        with self.assertRaisesRegex(althing.NotPermitted, "ALTHING_OPERATIONS_TOKEN"):
            self.client.send_labels(self.model, {"r-1": 1}, to=US["operations"], token=TOKENS["operator"])

        self.client.register(self.model, 2, CLASSIFIER.read_bytes(), examples=EXAMPLES, timeout=None)
        rollout = self.client.start_rollout(self.model, 2, regions=[US["region"]])
        APPROVER.approve(rollout)
        self.assertEqual("2", self.client.rollback(self.model, 2, reason="a \x1b[2Jdoubt", timeout=60).version)
        with self.assertRaisesRegex(althing.RolloutFailed, r"a \?\[2Jdoubt"):
            self.client.watch(rollout, timeout=90, progress=None)

    def test_references_and_language_models_are_listed_rejected_and_downloaded(self):
        self.assertRaises(althing.NotFound, self.client.versions, self.model)
        self.client.create_model(self.model, owner="ann")
        self.assertEqual(([], {}), (self.client.versions(self.model), self.client.serving(self.model)))
        self.assertTrue(self.client.register_reference(self.model, "v1", "team/llm:7").ready)
        weights = self.folder / "small.gguf"
        weights.write_bytes(os.urandom(600_000))
        self.client.register(self.model, "v2", weights)
        self.assertEqual(["v2", "v1"], [each.version for each in self.client.versions(self.model)])
        self.assertEqual(["ann"], [each.owner for each in self.client.models() if each.name == self.model])

        rollout = self.client.start_rollout(self.model, "v1")
        self.assertEqual("aborted", APPROVER.reject(rollout, comment="not today").state)
        self.assertEqual([], self.client.rollouts(self.model, active=True))
        later = self.client.abort(self.client.start_rollout(self.model, "v2"))
        self.assertEqual([later.id, rollout.id], [each.id for each in self.client.rollouts()][:2])

        copy = self.client.download(self.model, "v2", self.folder / "new/copy")
        (copy / weights.name).write_bytes(b"damaged")
        self.client.download(self.model, "v2", copy)
        self.assertEqual({weights.name: weights.read_bytes()}, {each.name: each.read_bytes() for each in copy.iterdir()})
        self.assertRaisesRegex(althing.InvalidInput, "team/llm:7", self.client.download, self.model, "v1", copy)

    def test_a_download_takes_no_wrong_bytes_and_leaves_no_folder(self):
        def version(name):
            artifact = {"name": name, "size": 5, "digest": hashlib.sha256(b"right").hexdigest()}
            return SimpleNamespace(raw={"artifacts": [artifact]})

        api = self.client_of(self.proxy(InMaintenance), US["api"])._api
        with self.assertRaisesRegex(althing.Unavailable, "(?s)damaged.*does not hold it"):
            _download.files(api, version("weights"), self.folder / "copy")
        self.assertEqual([], list((self.folder / "copy").iterdir()))
        for name in ("../weights", str(self.folder / "weights"), "..\\weights"):
            self.assertRaisesRegex(althing.InvalidInput, "leads out", _download.files, api, version(name), self.folder / "copy")

    def test_a_list_has_all_its_pages_and_an_accepted_alarm_leaves_the_others(self):
        client = self.client_of(self.proxy(Alarming))
        self.assertEqual(["first", "second"], [each.name for each in client.models()])
        self.assertEqual(([], ["drift"]), (client.alarms("other"), [each.metric for each in client.alarms("pay")]))
        self.assertEqual(1, len(client.accept_alarms("pay", reason="a new market", regions="eu-west", metric="latency")))
        self.assertEqual(("/v1/models/pay/alarms/accept", {"reason": "a new market", "regions": ["eu-west"], "metric": "latency"}), Alarming.told)
        self.assertRaises(althing.NotFound, self.client.accept_alarms, self.model, reason="a new market", regions="us-east", metric="drift")

    def test_no_reason_overrides_a_quarantine(self):
        self.client.create_model(self.model)
        self.client.register(self.model, "v1", CLASSIFIER, examples=EXAMPLES)
        self.client.start_rollout(self.model, "v1", regions=[US["region"]])
        self.client.rollback(self.model, "v1", reason="leaks")
        with self.assertRaisesRegex(althing.NotNow, "quarantined.*leaks.*despite_quarantine=True"):
            self.client.start_rollout(self.model, "v1", regions=[US["region"]], reason="weekly")
        self.assertRaises(althing.InvalidInput, self.client.start_rollout, self.model, "v1", reason="weekly", despite_quarantine="false")
        again = self.client.start_rollout(self.model, "v1", regions=[US["region"]], reason="no leak", despite_quarantine=True)
        self.assertEqual("aborted", self.client.abort(again, reason="it leaks").state)

    def test_a_fix_gets_all_users_at_once_after_its_approval(self):
        self.client.create_model(self.model)
        for version in ("v1", "v2"):
            self.client.register(self.model, version, CLASSIFIER, examples=EXAMPLES)
        first = self.client.start_rollout(self.model, "v1", regions=[US["region"]], reason="a fix", urgent=True)
        self.assertTrue(first.raw["urgency"]["granted"])
        APPROVER.approve(first)
        self.client.watch(first, timeout=90, progress=None)
        second = self.client.start_rollout(self.model, "v2", regions=[US["region"]])
        APPROVER.approve(second)
        while self.client.rollout(second).regions[US["region"]].phase == "waiting":
            time.sleep(0.1)
        self.assertFalse(self.client.promote(second, reason="a fix", full=True).raw["urgency"]["granted"])
        APPROVER.approve(second)
        self.assertEqual("succeeded", self.client.watch(second, timeout=90, progress=None).state)
        self.client.stop(self.model, reason="enough", timeout=60)

    def test_labels_may_be_a_table_that_gives_its_rows_as_polars_does(self):
        table = SimpleNamespace(columns=["requestId", "label"], to_dicts=lambda: [{"requestId": "r-1", "label": 1}])
        self.assertEqual(1, self.client.send_labels(self.model, table, to=US["region"])["unknown"])
        del table.to_dicts
        self.assertRaises(althing.InvalidInput, self.client.send_labels, self.model, table, to=US["region"])

    def test_labels_may_have_the_types_of_a_database(self):
        labels = {uuid.UUID(int=1): Decimal(1), uuid.UUID(int=2): Decimal("0.5")}
        self.assertEqual(2, self.client.send_labels(self.model, labels, to=US["region"])["unknown"])

    def test_a_missing_label_is_named_with_its_request(self):
        with self.assertRaisesRegex(althing.Refused, r"labels\[1\] \(r-2\) has NaN.* 1 of 3 items.*dropna"):
            self.client.send_labels(self.model, {"r-1": 1, "r-2": float("nan"), "r-3": 0}, to=US["region"])

    def test_a_label_cannot_name_another_model(self):
        with self.assertRaisesRegex(althing.InvalidInput, "another model"):
            self.client.send_labels("iris", [{"model": "logreg", "requestId": "1", "label": 1}], to=US["region"])

    def test_a_librarys_numbers_are_plain_within_a_parameter(self):
        self.assertEqual(_values.texts({"weights": {0: (SimpleNamespace(tolist=lambda: 1.5),)}}), {"weights": "{0: (1.5,)}"})

    def test_parameters_are_the_same_in_every_run(self):
        texts = _values.texts({"score": within, "words": {"b", "a"}})
        self.assertEqual(texts, {"score": "<function within>", "words": "['a', 'b']"})

    def test_refusals_have_their_kinds(self):
        self.assertRaises(althing.NotFound, self.client.register, self.model, "v1", CLASSIFIER, examples=EXAMPLES)
        self.assertRaises(althing.NotPermitted, althing.Client(token=TOKENS["viewer"]).create_model, self.model)
        self.assertRaises(althing.InvalidInput, althing.Client(token="").create_model, self.model)
        self.client.create_model(self.model)
        with self.assertWarnsRegex(UserWarning, "keeps its owner"):
            self.client.create_model(self.model, owner="another team", if_missing=True)
        with self.assertWarnsRegex(UserWarning, "keeps its description"):
            self.client.create_model(self.model, description="another text", if_missing=True)
        self.assertRaises(althing.AlreadyExists, self.client.create_model, self.model)

    def test_a_model_that_is_gone_does_not_exist_by_an_old_key(self):
        self.client.create_model(self.model)
        self.client.create_model(self.model, if_missing=True, key=self.model)
        headers = {"Authorization": "Bearer " + TOKENS["operator"], "If-Match": "*"}
        self.assertLess(http(f"{US['api']}/v1/models/{self.model}", None, headers, "DELETE")[0], 300)
        self.assertRaises(althing.NotFound, self.client.create_model, self.model, if_missing=True, key=self.model)

    def test_a_refusal_says_that_a_chosen_key_repeats_it(self):
        with self.assertRaisesRegex(althing.NotFound, "try again with another"):
            self.client.start_rollout(self.model, "v1", key=self.model)

    def test_a_key_may_be_a_uuid(self):
        key = uuid.uuid4()
        self.client.create_model(self.model, key=key)
        self.client.create_model(self.model, key=str(key))

    def test_the_schema_is_the_one_that_the_command_line_registers(self):
        self.client.create_model(self.model)
        with self.assertWarnsRegex(UserWarning, "without examples"):
            version = self.client.register(self.model, "v1", CLASSIFIER, wait=False)
        self.assertEqual([[-1], [-1, 3]], [output["shape"] for output in version.schema["outputs"]])

    def test_a_buffer_is_registered_whole(self):
        self.client.create_model(self.model)
        buffer = io.BytesIO()
        buffer.write(Path(CLASSIFIER).read_bytes())
        with self.assertWarnsRegex(UserWarning, "without examples"):
            version = self.client.register(self.model, "v1", buffer, wait=False)
        self.assertEqual(2, len(version.schema["outputs"]))

    def test_an_open_file_and_half_a_schema_are_refused_with_their_remedies(self):
        with open(CLASSIFIER, "rb") as file:
            self.assertRaisesRegex(althing.InvalidInput, "give its path", self.client.register, self.model, "v1", file)
        half = {"outputs": [{"name": "label", "datatype": "INT64", "shape": [-1]}]}
        with self.assertRaisesRegex(althing.InvalidInput, "needs inputs and outputs"):
            self.client.register(self.model, "v1", CLASSIFIER, schema=half, examples=EXAMPLES)

    def test_a_rollback_is_not_refused_for_a_reason_that_is_a_long_exception(self):
        self.client.create_model(self.model)
        for text in ("x" * 5000, "\U0001f600" * 700, "x" + "\U0001f600" * 700, "file \udcff.csv", "nul \0, \x1b[31m\r\n\u202e"):
            with self.assertRaises(althing.Refused) as refusal:
                self.client.rollback(self.model, reason=ValueError(text))
            self.assertNotEqual("reason", refusal.exception.field, ascii(text[:20]))
        self.assertRegex(_values.urgent_reason(ValueError("x" * 5000 + "end")), r"^ValueError: x+ \.\.\. x+end$")

    def test_a_parameter_may_be_a_class_of_arrays_or_have_a_dtype(self):
        self.client.create_model(self.model)
        parameters = {"dtype": array.array, "encoder": SimpleNamespace(dtype="float32")}
        lineage = {"parameters": parameters}
        version = self.client.register(self.model, "v1", CLASSIFIER, examples=EXAMPLES, lineage=lineage, wait=False)
        self.assertEqual({name: str(value) for name, value in parameters.items()}, version.lineage["parameters"])

    def test_a_parameter_that_is_a_kind_of_dict_is_written_like_a_dict(self):
        self.assertEqual("{'b': 1}", str(_values._builtin(OrderedDict(b=1))))

    def test_a_limited_token_is_told_the_argument_and_not_the_commands_option(self):
        refused = _errors.refusal({"type": "not-permitted", "status": 403, "detail": "To do it in yours, add --regions eu,us"})
        self.assertEqual("To do it in yours, add regions=['eu', 'us']", str(refused))

    def test_examples_have_whole_numbers_for_integers_and_correct_an_outputs_dimensions(self):
        schema = {side: [{"name": "x", "datatype": "INT64", "shape": [-1]}] for side in ("inputs", "outputs")}
        file = _examples.as_file({"inputs": [1.0], "outputs": [[0, 1, 1]]}, schema, schema)
        self.assertIn(b'"inputs":{"x":[1]}', file.open().read())
        self.assertEqual(schema["outputs"][0]["shape"], [-1, 3])
        self.assertRaises(althing.InvalidInput, _examples.as_file, {"inputs": [1.5], "outputs": [0]}, schema, schema)

    def test_a_squeezed_output_has_rows_only_if_the_batch_is_open(self):
        for batch, declared, answers, expected in (1, [4], ROWS, [4]), (1, [], [1, 2], []), (-1, [], [1, 2], [-1]):
            sides = ("inputs", [batch, 4]), ("outputs", declared)
            schema = {side: [{"name": "x", "datatype": "FP32", "shape": shape}] for side, shape in sides}
            _examples.as_file({"inputs": ROWS, "outputs": answers}, schema, schema)
            self.assertEqual(schema["outputs"][0]["shape"], expected)

    def test_a_commit_is_taken_as_git_prints_it_and_a_repeat_with_another_says_what_must_be_equal(self):
        self.client.create_model(self.model)
        usual = {"examples": EXAMPLES, "wait": False, "key": "register-42"}
        version = self.client.register(self.model, "v1", CLASSIFIER, lineage={"code": b"4f2a9c1\n", "run": "run-42\n"}, **usual)
        self.assertEqual((version.lineage["code"], version.lineage["run"]), ("4f2a9c1", "run-42"))
        with self.assertRaisesRegex(althing.Refused, "other files, examples, metrics or lineage"):
            self.client.register(self.model, "v1", CLASSIFIER, **usual)

    def test_a_parameter_that_is_too_long_is_named(self):
        self.client.create_model(self.model)
        lineage = {"parameters": {"vocabulary": "x" * 5000, "alpha": 1, "penalty": "l2"}}
        with self.assertRaisesRegex(althing.Refused, "vocabulary"):
            self.client.register(self.model, "v1", CLASSIFIER, examples=EXAMPLES, lineage=lineage)

    def test_probabilities_in_place_of_classes_are_refused(self):
        with self.assertRaisesRegex(althing.InvalidInput, "answers classes"):
            self.client.register(self.model, "v1", CLASSIFIER, examples={"inputs": ROWS, "outputs": [0.2, 0.9]})

    def test_a_given_width_must_be_that_of_the_examples_or_of_the_file(self):
        schema = _files.declared(CLASSIFIER)
        output = schema["outputs"][1]
        examples = {"inputs": ROWS, "outputs": {output["name"]: [[0.1] * 7] * 2}}
        self.assertWarnsRegex(UserWarning, "not refused", _examples.as_file, examples, schema, schema)
        output["shape"] = [-1, 9]
        with self.assertRaisesRegex(althing.InvalidInput, "true width"):
            self.client.register(self.model, "v1", CLASSIFIER, examples=examples, schema=schema)

    def test_booleans_in_numeric_inputs_are_sent_as_numbers(self):
        self.client.create_model(self.model)
        files = []
        for version, row in enumerate([[0.5, True, False, 2], [0.5, 1, 0, 2]]):
            examples = {"inputs": [row], "outputs": [0]}
            files.append(self.client.register(self.model, version, CLASSIFIER, examples=examples, wait=False).raw["artifacts"])
        self.assertEqual(*files)

    def test_wrong_files_and_examples_are_refused_before_anything_is_sent(self):
        register = self.client_of(self.nobody()).register
        with self.assertRaisesRegex(althing.InvalidInput, "no ONNX model"):
            register("m", "v1", CLASSIFIER.read_bytes()[:30])
        with self.assertRaisesRegex(althing.InvalidInput, "the model has .*output_probability"):
            register("m", "v1", CLASSIFIER, examples={"inputs": ROWS, "outputs": {"label": ROWS}})
        with self.assertRaisesRegex(althing.InvalidInput, "numbers of rows"):
            register("m", "v1", CLASSIFIER, examples={"inputs": ROWS, "outputs": ROWS[:1]})

    def test_weights_are_sent_unless_a_link_leads_to_them(self):
        weights = MODELS / "torch-weights-beside/model.onnx.data"
        self.client.create_model(self.model)
        with self.assertWarns(UserWarning):
            version = self.client.register(self.model, "v1", weights.with_name("model.onnx"), wait=False)
        self.assertEqual(["model.onnx", "model.onnx.data"], [file["name"] for file in version.raw["artifacts"]])

        (self.folder / "model.onnx").write_bytes(weights.with_name("model.onnx").read_bytes())
        (self.folder / weights.name).symlink_to(weights)
        self.assertRaises(althing.InvalidInput, self.client.register, self.model, "v2", self.folder / "model.onnx")

    def test_weights_of_a_constant_or_a_branch_are_found(self):
        place = within([1], b"location") + within([2], b"apart.data")
        # from the graph by node and attribute to a tensor, or to another graph's initializer
        for path in ([7, 1, 5, 5, 13], [7, 1, 5, 6, 5, 13]):
            with self.assertRaisesRegex(althing.InvalidInput, "keeps weights in 'apart.data'"):
                graph = within(path[1:], place) + within([11], b"") + within([12], b"")
                self.client.register(self.model, "v1", within(path[:1], graph), schema={"inputs": [], "outputs": []})

    def test_weights_may_be_named_from_the_current_folder(self):
        place = within([5, 13], within([1], b"location") + within([2], b"./w.bin"))
        (self.folder / "m.onnx").write_bytes(within([7], place + within([11], b"") + within([12], b"")))
        (self.folder / "w.bin").write_bytes(b"1")
        files, _ = _files.of_model(self.folder / "m.onnx", "onnx", {"inputs": [], "outputs": []})
        self.assertEqual(["m.onnx", "w.bin"], [file.name for file in files])

    def test_weights_that_regions_would_take_for_a_model_are_refused(self):
        place = within([5, 13], within([1], b"location") + within([2], b"w.onnx"))
        (self.folder / "m.onnx").write_bytes(within([7], place + within([11], b"") + within([12], b"")))
        (self.folder / "w.onnx").write_bytes(b"1")
        with self.assertRaisesRegex(althing.InvalidInput, "second model"):
            _files.of_model(self.folder / "m.onnx", "onnx", {"inputs": [], "outputs": []})

    def test_an_undeclared_shape_is_not_taken_for_a_scalar(self):
        scalar = within([1], b"scalar") + within([2, 1], b"\x08\x01" + within([2], b""))
        undeclared = within([1], b"open") + within([2, 1], b"\x08\x01")
        for given, taken, remedy in ((scalar, undeclared, "give schema="), (undeclared, scalar, "export the model")):
            with self.assertRaisesRegex(althing.InvalidInput, f"no shape for 'open'; .*{remedy}"):
                self.client.register(self.model, "v1", within([7], within([11], given) + within([12], taken)))

    def test_odd_paths_and_addresses_are_invalid_input(self):
        for path in ("~$model.onnx", "m" * 300):
            self.assertRaises(althing.InvalidInput, self.client.register, self.model, "v1", path)
            self.assertRaises(althing.InvalidInput, althing.Client, path)
        own = self.nobody()
        for address in (own.replace("//", "// "), own + "/a b", own + "/ä"):
            self.assertRaises(althing.InvalidInput, self.client.send_labels, self.model, {"r-1": 1}, to=address)

    def test_a_change_whose_answer_is_lost_takes_effect_once_at_the_next_region(self):
        self.client_of(self.nobody(), self.proxy(), US["api"]).create_model(self.model)
        self.assertRaises(althing.AlreadyExists, self.client.create_model, self.model)

    def test_a_change_without_any_answer_may_have_taken_effect_and_can_be_repeated(self):
        with self.assertRaisesRegex(althing.OutcomeUnknown, "may have taken effect") as lost:
            self.client_of(self.proxy()).create_model(self.model)
        self.client.create_model(self.model, key=lost.exception.key)
        self.assertRaises(althing.AlreadyExists, self.client.create_model, self.model)

    def test_a_repetition_that_reaches_nobody_leaves_the_outcome_unknown(self):
        file = self.folder / "failing.json"
        file.write_text(json.dumps({"regions": [{**US, "api": self.proxy()}]}))
        client = althing.Client(file, token=TOKENS["operator"], patience=0)
        self.assertRaises(althing.OutcomeUnknown, client.create_model, self.model, key=self.model)
        file.write_text(json.dumps({"regions": [{**US, "api": self.nobody()}]}))
        self.assertRaises(althing.OutcomeUnknown, client.create_model, self.model, key=self.model)
        self.assertRaises(althing.OutcomeUnknown, client.rollback, self.model, reason="bad", key=self.model)

    def test_examples_that_cannot_fit_the_model_are_refused(self):
        for inputs, outputs, words in [
            (ROWS, [[0.2, 0.8]] * 2, "answers classes"),
            (ROWS, [{0: 1}] * 2, "holds a dict"),
            (ROWS, [{Decimal(0): 1}] * 2, "give its values as a list"),
            ([row[1:] for row in ROWS], [0, 1], "the model reads"),
        ]:
            with self.assertRaisesRegex(althing.InvalidInput, words):
                self.client.register(self.model, "v1", CLASSIFIER, examples={"inputs": inputs, "outputs": outputs})

    def test_a_datatype_of_numpy_is_refused_before_the_name_is_used(self):
        with self.assertRaisesRegex(althing.InvalidInput, "FP32"):
            self.client.register(self.model, "v1", CLASSIFIER, schema={"inputs": [{"name": "x", "datatype": "float32"}]})

    def test_examples_for_which_callers_would_get_no_answer_are_refused(self):
        with self.assertRaisesRegex(althing.InvalidInput, "1 of 2 examples hold NaN"):
            self.client.register(self.model, "v1", CLASSIFIER, examples={"inputs": ROWS, "outputs": [0, float("nan")]})

    def test_an_input_that_no_region_can_read_is_refused_before_the_name_is_used(self):
        for cell in (float("inf"), "-Infinity", "NaN", 1e300):
            with self.assertRaisesRegex(althing.InvalidInput, "no number of FP32"):
                self.client.register(self.model, "v1", CLASSIFIER, examples={"inputs": [[cell, *ROWS[0][1:]]], "outputs": [0]})

    def test_names_of_classes_are_refused_where_the_model_answers_numbers(self):
        with self.assertRaisesRegex(althing.InvalidInput, "the model answers numbers"):
            self.client.register(self.model, "v1", CLASSIFIER, examples={"inputs": ROWS, "outputs": ["cat", "dog"]})

    def test_a_metric_needs_a_name(self):
        self.assertRaisesRegex(althing.InvalidInput, "no name", _values.metrics, {"": 1})

    def test_the_blanks_of_a_csv_file_are_no_part_of_a_metric(self):
        self.assertEqual(_values.metrics({"acc": 0.9, " f1": " 0.8"}), {"acc": "0.9", "f1": "0.8"})

    def test_an_array_of_one_number_is_a_metric_and_a_longer_one_gets_a_warning(self):
        with self.assertWarnsRegex(UserWarning, r"metrics \['folds'\]"):
            found = _values.metrics({"auc": array.array("d", [0.97]), "folds": [1, 2]})
        self.assertEqual({"auc": "0.97", "folds": "[1, 2]"}, found)

    def test_progress_is_printed_in_any_encoding(self):
        with contextlib.redirect_stdout(io.TextIOWrapper(io.BytesIO(), "ascii")) as out:
            _client._print("f\xeate")
        self.assertIn(rb"f\xeate", out.buffer.getvalue())

    def test_an_empty_target_is_not_the_default_cluster(self):
        self.assertRaises(althing.InvalidInput, althing.Client, "")

    def test_a_change_that_reached_nobody_has_changed_nothing(self):
        start = time.monotonic()
        with self.assertRaisesRegex(althing.Unavailable, "(?s)nothing was changed.*nobody listens"):
            self.client_of(self.nobody(), patience=0.25).create_model(self.model)
        self.assertGreaterEqual(time.monotonic() - start, 0.25)

    def test_a_client_follows_a_replaced_machine(self):
        file = self.folder / "moving.json"
        file.write_text(json.dumps({"regions": [{**US, "api": self.nobody()}]}))
        client = althing.Client(file, token=TOKENS["operator"])
        file.write_text(json.dumps({"regions": [US], "authorities": str(AUTHORITIES)}))
        client.create_model(self.model)
        file.write_text("")
        self.assertRaises(althing.AlreadyExists, client.create_model, self.model)

    def test_a_node_is_not_trusted_without_its_authority(self):
        of_another_node = HOME / ENDPOINTS["regions"][1]["region"] / "tls/node.pem"
        with self.assertRaisesRegex(althing.Unavailable, "not trusted"):
            self.client_of(US["api"], authorities=of_another_node).create_model(self.model)


if __name__ == "__main__":
    unittest.main()
