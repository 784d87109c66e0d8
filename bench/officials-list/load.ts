// A minimal load generator that sends concurrent requests over persistent connections.
import {connect, type Socket} from 'node:net'

export type LoadResult = {perSecond: number; answers: number; bytes: number}

/**
 * Requests `paths` in turn for `ms` milliseconds over one connection for each of the `cookies`, and counts complete
 * answers. @throws on any status but 200
 */
export function generateLoad(
  port: number,
  paths: string[],
  cookies: readonly string[],
  ms: number,
): Promise<LoadResult> {
  const requestsOf = (cookie: string) =>
    paths.map((path) =>
      Buffer.from(`GET ${path} HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nAccept: text/html\r\nCookie: ${cookie}\r\n\r\n`),
    )
  let answers = 0
  let bytes = 0
  const started = performance.now()
  const until = started + ms
  const one = (cookie: string, at: number) =>
    new Promise<void>((resolve, reject) => {
      const requests = requestsOf(cookie)
      const socket: Socket = connect(port, '127.0.0.1')
      socket.setNoDelay(true)
      let turn = at
      let left = -1
      const send = () => socket.write(requests[turn++ % requests.length] ?? '')
      socket.on('connect', send)
      socket.on('error', reject)
      socket.on('data', (chunk) => {
        if (left < 0) {
          const head = chunk.indexOf('\r\n\r\n')
          const text = chunk.toString('latin1', 0, head)
          if (!text.startsWith('HTTP/1.1 200')) return reject(new Error(text))
          const length = Number(/content-length: (\d+)/i.exec(text)?.[1])
          left = length - (chunk.length - head - 4)
          bytes += length
        } else left -= chunk.length
        if (left > 0) return
        left = -1
        answers += 1
        if (performance.now() < until) send()
        else socket.end(() => resolve())
      })
    })
  return Promise.all(cookies.map(one)).then(() => ({
    perSecond: (answers * 1000) / (performance.now() - started),
    answers,
    bytes: bytes / Math.max(answers, 1),
  }))
}
