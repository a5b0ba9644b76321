#!/usr/bin/env bash
# The store and the databases of config/fixtures/valid/backed-up-application, all with TLS. Owners have no rights beyond their database.
set -euo pipefail
for folder in /usr/lib/postgresql/*/bin; do ln -sfn "$folder" /tmp/bin; done
cd /tmp
install -D -m 600 /tls/tls.key certs/private.key
install -m 600 /tls/tls.crt certs/public.crt
MINIO_ROOT_USER=storeKey MINIO_ROOT_PASSWORD=storeSecret MINIO_UPDATE=off MINIO_BROWSER=off minio server --certs-dir certs /store &

initdb --no-sync --auth-local=trust --auth-host=scram-sha-256 --encoding=UTF8 pg
echo "hostssl all all all scram-sha-256" >>pg/pg_hba.conf
pg_ctl start -D pg -o "-k /tmp -h 0.0.0.0 -c fsync=off -c ssl=on -c ssl_cert_file=/tmp/certs/public.crt -c ssl_key_file=/tmp/certs/private.key"
psql -c "CREATE USER photos PASSWORD 'photosPassword'"

mariadb-install-db --no-defaults --datadir=/tmp/my --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve
mariadbd --no-defaults --datadir=/tmp/my --skip-name-resolve --require-secure-transport --ssl-cert=/tmp/certs/public.crt --ssl-key=/tmp/certs/private.key &
until mariadb -u root -e "GRANT ALL ON visits.* TO visits@'%' IDENTIFIED BY 'visitsPassword'"; do sleep 0.2; done
until mc mb --ignore-existing store/backups; do sleep 0.2; done
echo "all are serving"
wait
