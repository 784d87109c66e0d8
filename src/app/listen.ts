// Starts the HTTP server.
//
// Whatever a request or job opens must be closed when it ends, and each wait on a connection needs a time limit.
// Node.js ends the process when it collects a file handle that is still open, so a promise that never settles causes a
// crash later.
// - Open a file in the function that closes it in `finally`.
// - Stream a response as `Readable.from(generator)`. The generator then starts only when the client reads, never for
//   HEAD, and its `finally` runs when the client leaves.
// - Write a ZIP file with `streamZip`. yazl alone loses the errors of its source streams and leaves them open.
// - Run heavy work with `runInWorker`, which ends its thread however the task ends.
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
