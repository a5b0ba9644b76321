# What ran on the Pi 5 before there was a cluster: the input of `npx isthmus import compose`.
name: pi
services:
  homeassistant:
    image: ghcr.io/home-assistant/home-assistant:2026.7.4
    devices: [/dev/ttyUSB0]
    ports: ["8123:8123"]
    volumes: [./home-assistant:/config]
  immich-server:
    image: ghcr.io/immich-app/immich-server:${IMMICH_VERSION:-v2.6.3}
    environment: ["DB_PASSWORD=${DB_PASSWORD:-change-me}"]
    ports: ["2283:2283"]
    volumes: [/mnt/hd1/Library:/data]
    depends_on: [database, redis]
  immich-machine-learning:
    image: ghcr.io/immich-app/immich-machine-learning:${IMMICH_VERSION:-v2.6.3}
  database:
    image: ghcr.io/immich-app/postgres:14-vectorchord0.4.3-pgvectors0.2.0
    environment: [POSTGRES_DB=immich, "POSTGRES_PASSWORD=${DB_PASSWORD:-change-me}"]
    volumes: [./postgres:/var/lib/postgresql/data]
  redis:
    image: valkey/valkey:9
  pihole:
    image: pihole/pihole:2026.07.2
    environment: { FTLCONF_dns_upstreams: 9.9.9.9 }
    ports: ["53:53", "53:53/udp", "8080:80"]
    volumes: [./pihole:/etc/pihole]
  proxy:
    image: jc21/nginx-proxy-manager:2.15.1
    ports: ["80-81:80-81", "443:443"]
    volumes: [./proxy/data:/data, ./proxy/letsencrypt:/etc/letsencrypt]
  filebrowser:
    image: filebrowser/filebrowser
    ports: ["8081:80"]
    volumes: [/mnt/hd1/Files:/srv]
  beszel:
    image: henrygd/beszel:0.18.8
    ports: ["8090:8090"]
    volumes: [beszel:/beszel_data]
  beszel-agent:
    image: henrygd/beszel-agent:0.18.8
    network_mode: host
volumes:
  beszel:
