# A Tomada node behind Caddy, on Linux. The guide is docs/how-to/server.md.
name: tomada

# The host's network keeps the staff app on loopback, and shows Caddy each client's own address.
services:
  node:
    image: tomada:1.5.0
    # On an empty volume, this waits for the set-up and creates no keys by itself.
    command:
      - start
      - --data=/data
      - --public-url=https://${PUBLIC_HOST:?Set PUBLIC_HOST to the DNS name of this server}
      - --control=127.0.0.1:8081
      - --interface=none
      - --backup-dir=/backups
    network_mode: host
    init: true
    restart: unless-stopped
    stop_grace_period: 2m
    read_only: true
    tmpfs: [/tmp]
    volumes:
      - data:/data
      # Set BACKUP_DIR to a directory on another disk that the user 1654 owns.
      - ${BACKUP_DIR:-backups}:/backups

  caddy:
    image: caddy:2
    environment: [PUBLIC_HOST]
    network_mode: host
    restart: unless-stopped
    volumes:
      - ../proxy/Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data

volumes:
  data:
  backups:
  certificates:
