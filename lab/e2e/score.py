"""Scores a trial from its journal. The rules are in README.md, and TrialReplayTest repeats those of `judge`."""

import json
import re
import shutil
import statistics

STATUSES = ["ok", "warning", "critical", "unknown"]  # by exit status
# Any member can show these when another one has the fault.
CONSEQUENCES = "no-leader|leader-flapping|writes-stalled"
# Any fault can cause these on its own member.
SYMPTOMS = CONSEQUENCES + "|unresponsive|raft-stuck|follower-lagging|slow-requests|overload|requests-fail|apply-backlog|higher-term"
# A controller gives up a request for its lease after so many seconds.
LEASE_TIMEOUT = 5
OUTAGE = 30
# For how many seconds harm justifies a page.
PAGE_WITHIN = 60


def claims(document):
    """Returns the member and the cause of each warning in the JSON of check, of explain, or of a sidecar."""
    state = document.get("watch") or document.get("summary") or document
    found = [(each["member"], each["cause"]) for each in state.get("findings", []) if each["severity"] != "info"]
    found += [(each["member"], each["cause"]) for each in document.get("blames", [])]
    for each in earlier(document):
        if each["cause"]:
            found.append((each["member"], each["cause"]))
        if harm(each) == "no-quorum":
            found.append(("cluster", "no-quorum"))
    return found


def earlier(document):
    """Returns the incidents and counts that check warns of beside its findings."""
    past = document.get("earlier") or {}
    ended = [each for each in past.get("incidents", []) if each["status_afterward"] == "warning"]
    return past.get("ongoing", []) + ended + [each for each in past.get("counts", []) if each["status"] == "warning"]


def harm(each):
    return (each.get("harm") or each).get("kind")


def status(answer):
    if answer["exit"] is None:
        return (answer["json"] or {}).get("status", "no answer")
    return STATUSES[answer["exit"]] if answer["exit"] in range(4) else "no answer"


def judge(answer):
    """Returns which of the status, the member, the cause and the culprit are wrong."""
    expected, found = answer["expected"], claims(answer["json"] or {})
    wrong = [] if status(answer) in expected["status"] else ["status"]
    if not expected["members"]:
        return wrong
    causes = [cause for member, cause in found if member in expected["members"]]
    innocent = [member for member, cause in found if member not in expected["members"] + ["cluster"] and not re.fullmatch(CONSEQUENCES, cause)]
    if innocent or (expected["named"] and not causes):
        wrong.append("member")
    if (any(not re.fullmatch(f"{expected['causes']}|{SYMPTOMS}", cause) for cause in causes)
            or (expected["named"] and not any(re.fullmatch(expected["causes"], cause) for cause in causes))):
        wrong.append("cause")
    if expected["culprit"] and expected["culprit"] not in answer["text"]:
        wrong.append("culprit")
    return wrong


def headline(answer):
    return " ".join(answer["text"].split("\n\n")[0].split())[:150] or status(answer)


def advises_itself(answer):
    command = re.sub(r" --(since|from)=\S+", "", answer["command"])
    return any(line.strip() == command for line in answer["text"].partition("\nNext ")[2].splitlines() if line)


def minutes(seconds):
    return f"{round(seconds) // 60}m{round(seconds) % 60:02}s"


class Score:
    def __init__(self, directory):
        self.directory = directory
        self.journal = json.loads((directory / "journal.json").read_text())
        self.broken = self.journal.get("broken")
        self.flaws = []  # Each has a kind, the name of a screen, and a text.
        if self.broken:
            return
        self.answers = sorted(self.journal["answers"], key=lambda answer: (answer["round"] == "after", answer["name"]))
        self.writes = self.journal["writes"]
        self.failed = [write for write in self.writes if write["error"]]
        succeeded = sorted(write["time"] + write["took"] for write in self.writes if not write["error"])
        times = [self.journal["start"], *succeeded, self.journal["end"]]
        self.longest_gap = max(later - earlier for earlier, later in zip(times, times[1:]))
        first = {}
        for each in self.journal["notifications"]:
            first.setdefault(json.dumps(each["labels"], sort_keys=True), each)
        self.notifications = list(first.values())
        self.judge_answers()
        self.judge_notifications()
        self.judge_steps()

    def judge_answers(self):
        rounds = {}
        for answer in self.answers:
            if wrong := judge(answer):
                named = ", ".join(dict.fromkeys(" ".join(claim) for claim in claims(answer["json"] or {})))
                self.flaws.append((", ".join(wrong), answer["name"], headline(answer) + (f" [{named}]" if named else "")))
            if not self.failed and any(harm(each) == "failed-requests" for each in earlier(answer["json"] or {})):
                self.flaws.append(("overstated", answer["name"], "reports failed requests, but no write failed"))
            if answer["source"] != "explain" and self.replay_differs(answer):
                self.flaws.append(("replay", answer["name"], "the replay fails, or has another status"))
            if advises_itself(answer):
                self.flaws.append(("step", answer["name"], "advises the command that was just run"))
            # explain judges the past, so it may differ from check.
            if answer["source"] != "explain" and answer["expected"]["members"] and status(answer) != "unknown":
                rounds.setdefault(answer["round"], {})[answer["source"]] = status(answer)
        for name, statuses in rounds.items():
            if len(set(statuses.values())) > 1:
                self.flaws.append(("disagreement", name, ", ".join(" ".join(each) for each in statuses.items())))

    def replay_differs(self, answer):
        return (self.directory / f"{answer['name']}.trace.xz").exists() and (answer["json"] or {}).get("status", "unknown") != status(answer)

    def judge_notifications(self):
        fault = self.journal["kind"] == "fault"
        harm = [write for write in self.writes if write["error"] or write["took"] >= LEASE_TIMEOUT]
        for each in self.notifications:
            if not fault:
                problem = "there was no fault"
            elif each["time"] < self.journal["began"]:
                problem = "the fault had not begun"
            elif each["labels"].get("member", "cluster") not in self.journal["members"] + ["cluster"]:
                problem = "that member had no fault"
            elif each["receiver"] == "pager" and not any(0 <= each["time"] - write["time"] <= PAGE_WITHIN + write["took"] for write in harm):
                problem = f"no write failed or took {LEASE_TIMEOUT}s"
            else:
                continue
            self.flaws.append(("needless " + self.kind(each), each["labels"]["alertname"], problem))
        if fault and self.journal["chart"]:
            if self.longest_gap >= OUTAGE and not self.delays("page"):
                self.flaws.append(("missed", "page", f"no write succeeded for {self.longest_gap:.0f}s"))
            elif not self.notifications:
                self.flaws.append(("missed", "ticket", "nobody was notified of the fault"))

    def judge_steps(self):
        for each in self.journal["pasted"]:
            commands = re.findall(r"^[\w-]+# (.*)", each["text"], re.MULTILINE)
            screens = " ".join(" ".join(re.findall(r"^    (.*)", each["text"], re.MULTILINE)).split())
            if not commands:
                self.flaws.append(("step", each["name"], "no command was printed"))
            elif failure := re.search(r"^! (.*)", each["text"], re.MULTILINE):
                self.flaws.append(("step", each["name"], f"{failure[1]}: {commands[-1]}"))
            if each["cause"] and not re.search(each["cause"], screens):
                self.flaws.append(("not reached", each["name"], f"no screen matches {each['cause']}"))

    @staticmethod
    def kind(notification):
        return "page" if notification["receiver"] == "pager" else "ticket"

    def delays(self, kind):
        return [each["time"] - self.journal["began"] for each in self.notifications if self.kind(each) == kind]

    def details(self):
        lines = [f"== {self.directory.name} ({minutes(self.journal['took'])})"]
        if self.broken:
            return f"{lines[0]}\nBROKEN  {self.broken}\n"
        lines += [f"{self.kind(each)} after {each['time'] - self.journal['began']:.0f}s: {each['labels']['alertname']}, "
                  f"{each['annotations'].get('summary')}" for each in self.notifications]
        lines += [f"FLAW  {kind}: {name}: {text}" for kind, name, text in self.flaws]
        return "\n".join(lines + ([] if self.flaws else ["no flaws"])) + "\n"

    def row(self):
        if self.broken:
            return [self.directory.name, "BROKEN"]

        def right(answers):
            return f"{sum(not judge(answer) for answer in answers)}/{len(answers)}" if answers else "-"

        def first(kind):
            return f"{min(self.delays(kind)):.0f}s" if self.delays(kind) else "-"

        checks = [answer for answer in self.answers if answer["source"].startswith("plugin")]
        pasted = [each["name"] for each in self.journal["pasted"]]
        flawed = {name for _, name, _ in self.flaws}
        return [self.directory.name, len(self.flaws), f"{len(self.failed)}/{len(self.writes)}",
                f"{max((write['took'] for write in self.writes), default=0):.1f}s", first("page"), first("ticket"), right(checks),
                right([answer for answer in self.answers if answer["source"] == "explain"]),
                right([answer for answer in self.answers if answer["source"].startswith("cp-")]),
                f"{len(set(pasted) - flawed)}/{len(pasted)}" if pasted else "-",
                f"{statistics.median(answer['took'] for answer in checks):.1f}s", f"{self.journal['pressure']:.0%}"]

    def record(self, recordings):
        """Saves the recordings with their truth, and marks what is wrong in them as known."""
        if self.broken:
            return
        target = recordings / self.directory.name
        shutil.rmtree(target, ignore_errors=True)
        target.mkdir(parents=True)
        lines, outcomes = [], set()
        for answer in self.answers:
            trace = self.directory / f"{answer['name']}.trace.xz"
            # Of the repeated runs, only one is kept for each outcome.
            outcome = (re.sub(r"\d+", "", answer["round"]), answer["source"], status(answer))
            # A run that ended with an error cannot be replayed.
            if trace.exists() and answer["json"] and outcome not in outcomes:
                outcomes.add(outcome)
                shutil.copy(trace, target)
                lines.append(json.dumps({"recording": trace.name, "known": judge(answer), **answer["expected"],
                                         "symptoms": SYMPTOMS, "consequences": CONSEQUENCES}) + "\n")
        (target / "truth.jsonl").write_text("".join(lines))


def table(scores):
    rows = [["trial", "flaws", "failed", "slowest", "page", "ticket", "check", "explain", "pods", "steps", "check took", "CPU pressure"]]
    rows += [[str(cell) for cell in score.row()] for score in scores]
    widths = [max(len(row[column]) for row in rows if column < len(row)) for column in range(len(rows[0]))]
    lines = ["  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip() for row in rows]
    passed = sum(not score.broken and not score.flaws for score in scores)
    return "\n".join(lines + ["", f"{passed} of {len(scores)} trials had no flaw. They took {minutes(sum(score.journal['took'] for score in scores))}."])
