import {once} from 'node:events'
import {readFileSync} from 'node:fs'
import type {RequestListener, Server} from 'node:http'
import type {AddressInfo} from 'node:net'
import type {Config} from '#core'

// importing it would load fetch and WebSocket too: 8 MB that nothing here uses
const {createServer} = process.getBuiltinModule('node:http')

/** On a slow phone line a recording of 25 MB takes longer than the usual five minutes. */
const requestTimeout = 20 * 60_000

export async function listen({tls, port, host}: Config, answer: RequestListener): Promise<Server> {
  const server = tls
    ? process
        .getBuiltinModule('node:https')
        .createServer({cert: readFileSync(tls.cert), key: readFileSync(tls.key), requestTimeout}, answer)
    : createServer({requestTimeout}, answer)
  await once(server.listen(port, host), 'listening')
  return server
}

export function urlOf({publicUrl, tls, host}: Config, server: Server): string {
  const {port} = server.address() as AddressInfo
  return publicUrl ?? `${tls ? 'https' : 'http'}://${host.includes(':') ? `[${host}]` : host}:${port}`
}
