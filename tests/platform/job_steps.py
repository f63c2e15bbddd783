"""Prints the steps of a workflow's job as calls of the shell functions of tests/platform/run_job.

Usage: job_steps.py WORKFLOW JOB [EXPRESSION=VALUE...]

Syntax that is not emulated is an error, so that no part of a job is left out unnoticed.
"""
import re
import shlex
import sys
from pathlib import Path

import yaml

JOB_KEYS = {"container", "env", "permissions", "runs-on", "steps", "strategy", "timeout-minutes"}
STEP_KEYS = {"env", "id", "if", "name", "run", "uses", "with"}


def reject_keys(keys):
    if keys:
        sys.exit(f"These keys are not emulated: {', '.join(sorted(keys))}")


def evaluate(expression, values):
    if expression not in values:
        sys.exit(f"The job needs a value: add the argument {expression}=VALUE")
    return values[expression]


def expand(text, values):
    return re.sub(r"\$\{\{\s*(.*?)\s*\}\}", lambda match: evaluate(match[1], values), str(text))


def holds(condition, values):
    comparison = re.fullmatch(r"([\w.]+) == '([^']*)'", condition)
    if not comparison:
        sys.exit(f"This condition is not emulated: {condition}")
    return evaluate(comparison[1], values) == comparison[2]


def call_of(step, job_environment, values):
    if "run" in step:
        environment = job_environment | step.get("env", {})
        words = ["run_step", step["run"], *(f"{name}={value}" for name, value in environment.items())]
    else:
        action = step["uses"].partition("@")[0]
        words = ["use_action", action, step.get("with", {}).get("path", "")]
    return shlex.join(expand(word, values) for word in words)


def main():
    path, job_name, *assignments = sys.argv[1:]
    values = dict(assignment.split("=", 1) for assignment in assignments)
    workflow = yaml.safe_load(Path(path).read_text("utf-8"))
    job = workflow["jobs"].get(job_name, {})
    if job.get("container") != "debian:12":
        sys.exit(f"{path} has no job {job_name} that runs in the container debian:12")
    reject_keys(workflow.keys() & {"defaults"})
    reject_keys(job.keys() - JOB_KEYS)
    environment = workflow.get("env", {}) | job.get("env", {})
    for step in job["steps"]:
        reject_keys(step.keys() - STEP_KEYS)
        if "if" not in step or holds(step["if"], values):
            print(call_of(step, environment, values))


main()
