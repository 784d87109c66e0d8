// Connects Kysely to MySQL or MariaDB.
import {type Dialect, MysqlDialect} from 'kysely'
import type {Reader} from './database.ts'
import type {Host, Servers} from './dialect-server-host.ts'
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

/** The driver is loaded only here, so that the embedded database starts without it. */
async function hostAt(servers: Servers, serverUrl: ServerUrl, host: {host: string; port: number}): Promise<Host> {
  const {createPool} = await import('mysql2')
  const options = {
    ...(serverUrl.socketPath ? {socketPath: serverUrl.socketPath} : host),
    user: serverUrl.user,
    password: serverUrl.password,
    database: serverUrl.database,
    charset: 'UTF8MB4_BIN',
    timezone: 'Z',
    dateStrings: true,
    supportBigNumbers: true,
    connectTimeout: 5000,
    enableKeepAlive: true,
    // the server allows 16,382 in all
    maxPreparedStatements: 300,
  }
  const pool = createPool({...options, connectionLimit: 20})
  const spare = createPool({...options, connectionLimit: 1, queueLimit: 2})
  return {servers, pool, spare, awayUntil: 0, waiting: new Set(), isWatched: false, hasFailed: false}
}

/** By the adapter, which a database shares with its transactions. */
const known = new WeakMap<object, Servers>()

type Db = Pick<Reader, 'getExecutor'>

/** Whether the database is a Galera cluster. It is known from the first connection on. */
export const inCluster = (db: Db): boolean => known.get(db.getExecutor().adapter)?.isCluster === true

/** Whether a cluster has answered nothing for a second, as while it finds out that a node has failed. */
export function isClusterSilent(db: Db): boolean {
  const servers = known.get(db.getExecutor().adapter)
  return servers?.isCluster === true && Date.now() - servers.answeredAt > 1000
}

export function serverDialect(url: string): Dialect {
  const serverUrl = parseServerUrl(url)
  const servers: Servers = {hosts: [], isCluster: false, answeredAt: 0}
  const dialect = new MysqlDialect({
    async pool() {
      servers.hosts = await Promise.all(serverUrl.hosts.map((host) => hostAt(servers, serverUrl, host)))
      return poolOver(servers)
    },
  })
  const adapter = dialect.createAdapter()
  known.set(adapter, servers)
  return Object.assign(dialect, {createAdapter: () => adapter})
}
