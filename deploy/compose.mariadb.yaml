# Adds MariaDB to compose.yaml; see COMPOSE_FILE in .env. Each `up` runs db, migrate, grants and mukda in this order.
# The program's own user gets its rights table by table, so that it cannot change the audit trail.
x-database: &database
  DATABASE_URL: mysql://mukda:${DB_PASSWORD:?set it in deploy/.env}@localhost/mukda?socketPath=/run/mysqld/mysqld.sock
  MIGRATION_DATABASE_URL: mysql://mukda_owner:${DB_OWNER_PASSWORD:?set it in deploy/.env}@localhost/mukda?socketPath=/run/mysqld/mysqld.sock

services:
  db:
    image: &mariadb mariadb:10.11
    environment:
      MARIADB_ROOT_PASSWORD: ${DB_ROOT_PASSWORD:?set it in deploy/.env}
      MARIADB_ROOT_HOST: localhost
      MARIADB_AUTO_UPGRADE: "1"
      DB_OWNER_PASSWORD: ${DB_OWNER_PASSWORD:?set it in deploy/.env}
      DB_PASSWORD: ${DB_PASSWORD:?set it in deploy/.env}
    volumes:
      - database:/var/lib/mysql
      - socket:/run/mysqld
      - ./mariadb-users.sh:/docker-entrypoint-initdb.d/mariadb-users.sh:ro
    # Alone there: it is reached only through its socket.
    networks: [database]
    healthcheck:
      test: [CMD, healthcheck.sh, --connect, --innodb_initialized]
      interval: 10s
      start_period: 5m
    restart: unless-stopped
    stop_grace_period: 90s
    logging: {driver: local}

  migrate:
    extends: {file: compose.yaml, service: mukda}
    command: [mukda, migrate]
    environment: *database
    volumes: ["socket:/run/mysqld"]
    healthcheck: {disable: true}
    restart: "no"
    depends_on:
      db: {condition: service_healthy}

  grants:
    image: *mariadb
    user: mysql
    entrypoint: [bash, -o, pipefail, -c, "mariadb -uroot -N < /grants.sql | mariadb -uroot"]
    environment:
      MYSQL_PWD: ${DB_ROOT_PASSWORD:?set it in deploy/.env}
    volumes:
      - socket:/run/mysqld
      - ../docs/mariadb-grants.sql:/grants.sql:ro
    network_mode: none
    depends_on:
      migrate: {condition: service_completed_successfully}

  mukda:
    environment: *database
    volumes: ["socket:/run/mysqld"]
    depends_on:
      db: {condition: service_healthy}
      grants: {condition: service_completed_successfully}

networks:
  database:
    internal: true

volumes:
  database:
  socket:
