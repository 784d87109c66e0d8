#!/bin/sh
# MariaDB's image runs this once, on an empty volume. It makes the database and the two users of docs/operating/install.md.
MYSQL_PWD=$MARIADB_ROOT_PASSWORD mariadb -uroot <<END
CREATE DATABASE mukda CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
CREATE USER mukda_owner@localhost IDENTIFIED BY '$DB_OWNER_PASSWORD';
CREATE USER mukda@localhost IDENTIFIED BY '$DB_PASSWORD';
GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP, INDEX, REFERENCES, TRIGGER
  ON mukda.* TO mukda_owner@localhost;
END
