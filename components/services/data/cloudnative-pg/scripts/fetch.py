"""Restores the newest base backup of ARCHIVE to WORK/data, and copies the log written since to WORK/wal. Barman's image has no shell."""

import json
import os
import subprocess
import sys
from datetime import datetime, timezone
from pathlib import Path

import boto3

archive, bucket, endpoint = (os.environ[name] for name in ("ARCHIVE", "BUCKET", "ENDPOINT"))
work = Path(os.environ["WORK"])


def barman(command, *arguments):
    place = ["--endpoint-url", endpoint, "--cloud-provider", "aws-s3", f"s3://{bucket}/postgresql/", archive]
    ran = subprocess.run([f"barman-cloud-{command}", *place, *arguments], stdout=subprocess.PIPE, check=False)
    if ran.returncode != 0:
        sys.exit(f"The archive {archive} cannot be read.")
    return ran.stdout


listed = json.loads(barman("backup-list", "--format", "json"))["backups_list"]
backup = max((one for one in listed if one["status"] == "DONE"), key=lambda one: one["backup_id"], default=None)
if backup is None:
    sys.exit(f"The archive {archive} has no complete base backup.")
began = datetime.strptime(backup["backup_id"], "%Y%m%dT%H%M%S").replace(tzinfo=timezone.utc)
age = (datetime.now(timezone.utc) - began).total_seconds()
if age > int(os.environ["RPO_SECONDS"]):
    sys.exit(f"The last base backup in {archive} is {age // 3600:.0f} hours old.")
barman("restore", backup["backup_id"], str(work / "data"))

# Left compressed: most segments of a quiet database are nearly empty, and each would take 16 MiB.
(work / "wal").mkdir()
store = boto3.client("s3", endpoint_url=endpoint)
for page in store.get_paginator("list_objects_v2").paginate(Bucket=bucket, Prefix=f"postgresql/{archive}/wals/"):
    for key in (one["Key"] for one in page.get("Contents", [])):
        name = key.rsplit("/", 1)[1]
        if ".history" in name or name >= backup["begin_wal"]:
            store.download_file(bucket, key, str(work / "wal" / name))
print(f"Fetched the base backup {backup['backup_id']} and the log after it.")
