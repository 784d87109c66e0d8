import {once} from 'node:events'
import {type AddressInfo, connect} from 'node:net'
import {Readable} from 'node:stream'
import test from 'ava'
import Koa from 'koa'
import {startHttpServer} from '#app/listen.ts'
import {readConfig} from '#core'

test('a download is closed when its client stays connected but has stopped reading', async (t) => {
  t.timeout(60_000, 'the download is still open')
  const closed = Promise.withResolvers<void>()
  function* endlessContent() {
    try {
      for (;;) yield Buffer.alloc(65_536)
    } finally {
      closed.resolve()
    }
  }
  const app = new Koa().use((ctx) => {
    ctx.body = Readable.from(endlessContent())
  })
  app.silent = true
  const server = await startHttpServer(readConfig({HOST: '127.0.0.1', PORT: '0'}), app.callback())
  t.teardown(() => void server.close().closeAllConnections())
  // The server's own limit is shortened from minutes to a fraction of a second.
  server.timeout /= 4000
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => {})
  t.teardown(() => void client.destroy())
  client.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n')
  const [[request]] = await Promise.all([once(server, 'request'), closed.promise])
  t.deepEqual({server: request.socket.destroyed, client: client.destroyed}, {server: true, client: false})
})
