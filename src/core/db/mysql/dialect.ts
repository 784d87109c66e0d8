// Connects Kysely to MySQL or MariaDB.
import {connect} from 'node:net'
import {type Dialect, MysqlDialect, MysqlQueryCompiler, type PrimitiveValueListNode} from 'kysely'
import type {Reader} from '../database.ts'
import type {DatabaseHost, DatabaseServers} from './host.ts'
import {createFailoverPool} from './hosts.ts'
import {parseServerUrl, type ServerUrl} from './url.ts'

type Address = ServerUrl['hosts'][number]

/**
 * Opens a socket with `_host` set, for TLS certificate verification. The driver passes no server name for an IP
 * address, so Node.js checks the certificate against `_host`, or against 'localhost' if that is missing.
 */
const openSocketWithHost = (address: Address) =>
  Object.assign(connect({...address, noDelay: true, keepAlive: true}), {_host: address.host})

/**
 * Creates the connection pools for one database host. The driver is imported lazily, so that the embedded database
 * starts without it.
 */
async function createHost(
  servers: DatabaseServers,
  {login, socketPath, ssl}: ServerUrl,
  address: Address,
): Promise<DatabaseHost> {
  const {createPool} = await import('mysql2')
  const options = {
    ...login,
    ...address,
    ...(ssl && {ssl}),
    ...(socketPath ? {socketPath} : ssl && {stream: () => openSocketWithHost(address)}),
    // Without TLS, MySQL's default sign-in needs the server's public key, which the driver no longer fetches by default.
    // Somebody who could substitute that key could already read all data on such a connection.
    allowPublicKeyRetrieval: true,
    charset: 'UTF8MB4_BIN',
    timezone: 'Z',
    dateStrings: true,
    supportBigNumbers: true,
    connectTimeout: 5000,
    enableKeepAlive: true,
    // The server allows 16,382 prepared statements across all connections.
    maxPreparedStatements: 300,
  }
  const pool = createPool({...options, connectionLimit: 20})
  const spare = createPool({...options, connectionLimit: 1, queueLimit: 2})
  // The driver listens only for a connection's first error, so a second one would end the process. Each statement
  // receives its own error.
  for (const each of [pool, spare]) each.on('connection', (connection) => connection.on('error', () => {}))
  const name = socketPath || `${address.host}:${address.port}`
  return {name, servers, pool, spare, awayUntil: 0, waiting: new Set(), isWatched: false, hasFailed: false}
}

/** The hosts of each database, keyed by the adapter that the database shares with its transactions. */
const serversByAdapter = new WeakMap<object, DatabaseServers>()

type Db = Pick<Reader, 'getExecutor'>

/** Whether the database is a Galera cluster. False until the first connection has been made. */
export const isGaleraCluster = (db: Db): boolean => serversByAdapter.get(db.getExecutor().adapter)?.isCluster === true

/** Whether a cluster has answered no query for a second, as happens while it detects a failed node. */
export function isClusterUnresponsive(db: Db): boolean {
  const servers = serversByAdapter.get(db.getExecutor().adapter)
  return servers?.isCluster === true && Date.now() - servers.answeredAt > 1000
}

/**
 * Compiles an empty `in ()` list to a subquery without rows. SQLite accepts the empty list, but MariaDB and MySQL
 * reject it.
 */
class ServerCompiler extends MysqlQueryCompiler {
  protected override visitPrimitiveValueList(node: PrimitiveValueListNode): void {
    if (node.values.length > 0) super.visitPrimitiveValueList(node)
    else this.append('(select null from dual where false)')
  }
}

export function createMysqlDialect(url: string): Dialect {
  const serverUrl = parseServerUrl(url)
  if (serverUrl.problems.length > 0) throw new Error(serverUrl.problems.join('; '))
  const servers: DatabaseServers = {hosts: [], isCluster: false, answeredAt: 0}
  const dialect = new MysqlDialect({
    async pool() {
      servers.hosts = await Promise.all(serverUrl.hosts.map((host) => createHost(servers, serverUrl, host)))
      return createFailoverPool(servers)
    },
  })
  const adapter = dialect.createAdapter()
  serversByAdapter.set(adapter, servers)
  return Object.assign(dialect, {createAdapter: () => adapter, createQueryCompiler: () => new ServerCompiler()})
}
