// Connects Kysely to MySQL or MariaDB.
import {type Dialect, MysqlDialect} from 'kysely'
import type {Pool} from 'mysql2'
import {poolOver} from './dialect-server-hosts.ts'

type ServerUrl = {
  user: string
  password: string
  hosts: {host: string; port: number}[]
  database: string
  socketPath?: string
}

/** Reads `mysql://user:pass@host1:3306,host2:3306/name?socketPath=`. `new URL` would refuse several hosts. */
function parseServerUrl(url: string): ServerUrl {
  const match = /^mysql:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^/]*)\/([^?]+)(?:\?(.*))?$/.exec(url)
  if (!match) throw new Error('DATABASE_URL is not mysql://USER:PASSWORD@HOST:PORT/NAME')
  const [, user = '', password = '', hosts = '', database = '', query = ''] = match
  const socketPath = new URLSearchParams(query).get('socketPath')
  return {
    user: decodeURIComponent(user),
    password: decodeURIComponent(password),
    database: decodeURIComponent(database),
    hosts: hosts.split(',').map((each) => {
      const [host = '', port] = each.split(/:(?=\d+$)/)
      return {host: host || '127.0.0.1', port: Number(port ?? 3306)}
    }),
    ...(socketPath ? {socketPath} : {}),
  }
}

const modes = 'STRICT_ALL_TABLES,NO_ZERO_DATE,NO_ZERO_IN_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION'

/** The driver is loaded only here, so that the embedded database starts without it. */
async function poolAt(serverUrl: ServerUrl, host: {host: string; port: number}): Promise<Pool> {
  const {createPool} = await import('mysql2')
  const pool = createPool({
    ...(serverUrl.socketPath ? {socketPath: serverUrl.socketPath} : host),
    user: serverUrl.user,
    password: serverUrl.password,
    database: serverUrl.database,
    charset: 'UTF8MB4_BIN',
    timezone: 'Z',
    dateStrings: true,
    supportBigNumbers: true,
    connectionLimit: 20,
    connectTimeout: 5000,
    enableKeepAlive: true,
    // the server allows 16,382 in all
    maxPreparedStatements: 300,
  })
  pool.on('connection', (connection) => {
    // a transaction that waits for a lock fails after ten seconds
    connection.query(`set session sql_mode='${modes}', time_zone='+00:00', innodb_lock_wait_timeout=10`)
    connection.query('set session transaction isolation level read committed')
  })
  return pool
}

export function serverDialect(url: string): Dialect {
  const serverUrl = parseServerUrl(url)
  const pools = () => Promise.all(serverUrl.hosts.map((host) => poolAt(serverUrl, host)))
  return new MysqlDialect({pool: async () => poolOver(await pools())})
}
