// Runs the shipped nginx configurations in a private nginx, within a main configuration like Debian's, and reads its logs.
import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {chmodSync, existsSync, readFileSync, writeFileSync} from 'node:fs'
import {createServer} from 'node:http'
import {connect} from 'node:net'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {connect as connectTls} from 'node:tls'
import test, {type ExecutionContext, type TestFn} from 'ava'
import {readText} from '#lib'
import {onceOf} from '../support/database.ts'
import {createTestCertificate} from '../support/databases/servers/certificate.ts'
import {freePort} from '../support/databases/servers/mariadb.ts'
import {tempFolder} from '../support/system/folder.ts'
import {findInstalledProgram} from '../support/system/installed.ts'

const nginx = process.platform === 'linux' ? findInstalledProgram('nginx') : undefined
const withNginx = nginx ? onceOf(test) : (test.serial.skip as unknown as TestFn)
const host = 'mukda.example.go.th'
const {cert, key} = createTestCertificate(host)
const visitorAddress = '127.0.0.77'
const link = '/link/one-time-secret'

/**
 * Builds the main nginx configuration around `site`. The log level is `info`, at which nginx also reports TLS errors
 * and malformed requests.
 */
const mainConfiguration = (
  site: string,
  httpPort: number,
) => `daemon off; pid nginx.pid; error_log error.log info; events {}
http {
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
  access_log access.log;
  ${site}
  server { listen 127.0.0.1:${httpPort} default_server; root missing; }
}`

async function startNginx(t: ExecutionContext, site: string) {
  const folder = tempFolder(t)
  // The folder must be readable by everyone, because the workers run as another user when root starts nginx.
  chmodSync(folder, 0o755)
  const ports = {http: await freePort(), https: await freePort(), mukda: await freePort()}
  const localSite = site
    .replace(/listen \[::\].*|proxy_bind .*/g, '')
    .replace('listen 80', `listen 127.0.0.1:${ports.http}`)
    .replace(/listen \S*443 /, `listen 127.0.0.1:${ports.https} `)
    .replace(/[\d.]+:3000;/g, `127.0.0.1:${ports.mukda};`)
    .replaceAll('/etc/mukda', folder)
  const files = {'cert.pem': cert, 'key.pem': key, 'nginx.conf': mainConfiguration(localSite, ports.http)}
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
  const child = spawn(nginx!, ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'])
  t.teardown(() => void child.kill())
  const stderr = child.stderr.toArray()
  while (!existsSync(join(folder, 'nginx.pid'))) {
    if (child.exitCode !== null) throw new Error((await stderr).join(''))
    await pause(20)
  }
  async function stopAndReadLogs() {
    child.kill('SIGQUIT')
    return [...(await stderr), ...['access.log', 'error.log'].map((name) => readFileSync(join(folder, name)))].join('')
  }
  return {ports, stopAndReadLogs}
}

/** Sends raw text from the visitor's IP address. Returns the HTTP status, or 0 if there is no response. */
async function send(port: number, text: string, useTls = false): Promise<number> {
  const plain = connect({host: '127.0.0.1', port, localAddress: visitorAddress})
  const socket = useTls ? connectTls({socket: plain, servername: host, ca: cert}) : plain
  socket.write(text)
  const [answer] = await once(socket, 'data').catch(() => [])
  socket.destroy()
  return Number(/^HTTP\S+ (\d+)/.exec(String(answer))?.[1] ?? 0)
}

const request = (length = 0, hostName = host) =>
  `POST ${link} HTTP/1.1\r\nHost: ${hostName}\r\nContent-Length: ${length}\r\n\r\n`

/** Sends requests that succeed and requests that fail in each way, and returns everything that nginx has logged. */
async function logsAfterRequests(t: ExecutionContext, site: string): Promise<string> {
  const {ports, stopAndReadLogs} = await startNginx(t, site)
  const mukda = createServer((incoming, response) => incoming.resume().on('end', () => response.end()))
  t.teardown(() => void mukda.close())
  await once(mukda.listen(ports.mukda, '127.0.0.1'), 'listening')
  t.is(await send(ports.https, request(500_000) + 'x'.repeat(500_000), true), 200, 'a body larger than the buffer')
  t.is(await send(ports.https, request(1e9), true), 413)
  t.is(await send(ports.https, request()), 400, 'http on the port for https')
  t.is(await send(ports.https, '\x16\x03\x01\0\x04\x01\0\0\0'), 0, 'a failed TLS handshake')
  t.is(await send(ports.http, request()), site.includes('return 301') ? 301 : 404)
  await send(ports.http, request(1e9))
  t.is(await send(ports.http, request(0, 'another-name.example')), 404)
  t.is(await send(ports.http, `GET ${link} HTTP/1.1\r\n\r\n`), 400, 'no host name')
  await once(mukda.close(), 'close')
  t.is(await send(ports.https, request(), true), 502, 'Mukda is stopped')
  return stopAndReadLogs()
}

for (const file of ['deploy/nginx.conf', 'docs/operating/scale.md'])
  withNginx(
    `with the configuration in ${file}, nginx logs neither one-time links nor visitors' IP addresses`,
    async (t) => {
      const text = readText(file)
      const site = /```nginx\n(.*?)```/s.exec(text)?.[1] ?? text
      const logs = await logsAfterRequests(t, site)
      const defaultLogs = await logsAfterRequests(t, site.replace(/^ *(access|error)_log .*/gm, ''))
      t.regex(logs, /start worker process/)
      for (const secret of [link, visitorAddress]) {
        t.true(defaultLogs.includes(secret))
        t.deepEqual(
          logs.split('\n').filter((line) => line.includes(secret)),
          [],
        )
      }
    },
  )
