import {once} from 'node:events'
import {readFileSync} from 'node:fs'
import type {RequestListener, Server} from 'node:http'
import type {AddressInfo} from 'node:net'
import type {Config} from '#core'

// A normal import of `node:http` would also load fetch and WebSocket, which take 8 MB and are not used here.
const {createServer} = process.getBuiltinModule('node:http')

/**
 * Longer than the default five minutes, which is too short to upload a 25 MB recording over a slow phone connection.
 */
const requestTimeout = 20 * 60_000

/**
 * A connection on which nothing moves for this long is closed. Otherwise a client that stops reading would keep its
 * download in memory for ever.
 */
const idleTimeout = 20 * 60_000

export async function startHttpServer({tls, port, host}: Config, handler: RequestListener): Promise<Server> {
  const server = tls
    ? process
        .getBuiltinModule('node:https')
        .createServer({cert: readFileSync(tls.cert), key: readFileSync(tls.key), requestTimeout}, handler)
    : createServer({requestTimeout}, handler)
  server.timeout = idleTimeout
  await once(server.listen(port, host), 'listening')
  return server
}

export function getServerUrl({publicUrl, tls, host}: Config, server: Server): string {
  const {port} = server.address() as AddressInfo
  return publicUrl ?? `${tls ? 'https' : 'http'}://${host.includes(':') ? `[${host}]` : host}:${port}`
}
