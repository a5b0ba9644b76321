#!/usr/bin/env bash
# Refuses jobs on your own runner that the protected branch does not define: a pull request may bring a workflow of its own that asks for any
# runner. Copy it to a place that only root can write, and name it in the runner's ACTIONS_RUNNER_HOOK_JOB_STARTED. The runner gives it nothing
# that a workflow sets: https://github.com/actions/runner/blob/main/src/Runner.Worker/JobHookProvider.cs
set -euo pipefail

workflow=${GITHUB_WORKFLOW_REF#"$GITHUB_REPOSITORY/.github/workflows/"}
case $GITHUB_REF_PROTECTED:$workflow in
true:deploy.yml@"$GITHUB_REF" | true:drift.yml@"$GITHUB_REF" | true:update-os.yml@"$GITHUB_REF" | true:operations.yml@"$GITHUB_REF") ;;
*)
    echo "This runner takes deploy.yml, drift.yml, update-os.yml and operations.yml of a protected branch, and not $GITHUB_WORKFLOW_REF." >&2
    exit 1
    ;;
esac
