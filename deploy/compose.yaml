# Mukda on the embedded database, behind https. The steps are in docs/operating/docker.md, the settings in .env beside this file.
name: mukda

services:
  mukda:
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    env_file: .env
    environment:
      HOST: 0.0.0.0
      PORT: "3000"
      TLS_CERT: ""
      TLS_KEY: ""
      DATA_DIR: /var/lib/mukda
      SECRET_FILE: /var/lib/mukda-keys/secret
      BACKUP_DIR: /mnt/backup/mukda
      TRUSTED_PROXIES: ${NETWORK_PREFIX:-172.30.49}.2
      # It stands in .env, but is not for Mukda.
      DB_ROOT_PASSWORD: ""
    volumes:
      - data:/var/lib/mukda
      - keys:/var/lib/mukda-keys
      - ${BACKUP_DIR:?set it in deploy/.env to a folder that user 1000 owns}:/mnt/backup/mukda
    # Reaps the processes that LibreOffice leaves behind.
    init: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    stop_grace_period: 90s
    # Unlike the default driver, this one rotates its files.
    logging: {driver: local}

  proxy:
    image: caddy:2
    environment:
      PUBLIC_URL: ${PUBLIC_URL:?set it in deploy/.env to the https address that people type}
      CERTIFICATE: ${CERTIFICATE:?choose one of its three lines in deploy/.env}
    ports: ["80:80", "443:443", "443:443/udp"]
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - ./certs:/certs:ro
      - certificates:/data
    networks:
      default:
        # Mukda takes a visitor's address only from here.
        ipv4_address: ${NETWORK_PREFIX:-172.30.49}.2
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    logging: {driver: local}

networks:
  default:
    ipam:
      config:
        - subnet: ${NETWORK_PREFIX:-172.30.49}.0/24
          gateway: ${NETWORK_PREFIX:-172.30.49}.1
          # No other container may be given the proxy's address.
          ip_range: ${NETWORK_PREFIX:-172.30.49}.128/25

volumes:
  data:
  keys:
  certificates:
    # The same after a restore under another project name.
    name: mukda_certificates
