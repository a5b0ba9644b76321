#!/usr/bin/env bash
# propose-image.sh IMAGE: offers what `isthmus image` changed in this checkout as a pull request. An application has one at a time: a newer
# image takes the place of one that was not merged. GH_TOKEN may write contents and pull requests.
set -euo pipefail
image=$1
tagged=${image%@*}
repository=${tagged%:*}
branch=image/${repository//[^a-z0-9]/-}

if git diff --quiet; then
    echo "The stack files have $image already."
    exit
fi
git -c user.name="$GITHUB_ACTOR" -c user.email="$GITHUB_ACTOR@users.noreply.github.com" commit --quiet --all -m "Run $tagged" -m "$image"
git -c credential.helper= -c 'credential.helper=!gh auth git-credential' push --quiet --force origin "HEAD:refs/heads/$branch"

# Anybody's fork may have a branch of that name.
open=$(gh pr list --head "$branch" --json number,isCrossRepository --jq '.[] | select(.isCrossRepository | not) | .number')
if [ -z "$open" ]; then
    gh pr create --head "$branch" --title "Run a new image of $repository" --body "Merge this to deploy it. Revert it to go back."
fi
