import {writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {inspect} from 'node:util'
import test from 'ava'
import {sql} from 'kysely'
import {openDatabase} from '#core'
import {onServer} from '../../support/database.ts'
import {createTestCertificate} from '../../support/databases/servers/certificate.ts'
import {isMysqlTestRun, startTestDatabaseServer} from '../../support/databases/servers/mariadb.ts'
import {tempFolder} from '../../support/system/folder.ts'

async function cipherOf(url: string): Promise<string> {
  const db = openDatabase(url).withoutPlugins()
  const query = sql<{Value: string}>`show session status like 'Ssl_cipher'`
  return (await query.execute(db).finally(() => db.destroy())).rows[0]?.Value ?? ''
}

onServer(test)(
  'a TLS connection to the database succeeds only with the right certificate authority and host name',
  async (t) => {
    const folder = tempFolder(t)
    const file = (name: string, content: string) => {
      writeFileSync(join(folder, name), content)
      return join(folder, name)
    }
    const authority = createTestCertificate('authority')
    const issue = (name: string, host: string) => {
      const {cert, key} = createTestCertificate(host, authority)
      return [`ssl-cert=${file(`${name}.pem`, cert)}`, `ssl-key=${file(`${name}.key`, key)}`]
    }
    const ca = `ssl-ca=${file('ca.pem', authority.cert)}`
    const settings = [ca, ...issue('server', '127.0.0.1'), 'require-secure-transport=ON']
    const server = await startTestDatabaseServer(settings.map((setting) => `--${setting}`))
    t.teardown(server.stop)
    const admin = openDatabase(`${server.address}/mysql?socketPath=${server.socket}`)
    t.teardown(() => admin.destroy())
    await sql`create user clerk@localhost identified by 'geheim'`.execute(admin)
    const urlOf = (hosts: string, options: string) =>
      `mysql://clerk:geheim@${hosts.split(',').map((host) => `${host}:${server.port}`)}/information_schema?${options}`
    const accepts = async (hosts: string, options: string) =>
      t.regex(await cipherOf(urlOf(hosts, options)), /AES|CHACHA/)
    const refuses = async (hosts: string, options: string, message: RegExp) =>
      t.notRegex(inspect(await t.throwsAsync(cipherOf(urlOf(hosts, options)), {message})), /geheim/)

    await accepts('127.0.0.1', ca)
    await accepts('localhost,127.0.0.1', ca)
    await refuses('127.0.0.1', '', /at 127\.0\.0\.1:\d+.*ssl=true/)
    await refuses('127.0.0.1', 'ssl=true', /certificate.*ssl-ca=FILE/)
    await refuses('127.0.0.1', `ssl-ca=${file('other.pem', createTestCertificate('authority').cert)}`, /certificate/)
    await refuses('localhost', ca, /does not match/)

    issue('server', 'localhost')
    await sql.raw(isMysqlTestRun ? 'alter instance reload tls' : 'flush ssl').execute(admin)
    await accepts('localhost', ca)
    await refuses('127.0.0.1', ca, /does not match/)

    await sql`alter user clerk@localhost require x509`.execute(admin)
    await refuses('localhost', ca, /Access denied/)
    await accepts('localhost', [ca, ...issue('client', 'clerk')].join('&'))
  },
)

onServer(test)(
  'a TLS connection does not fall back to plain text when the server has no trusted certificate',
  async (t) => {
    const url = `${process.env.TEST_DATABASE_SERVER}/mysql`
    t.is(await cipherOf(url), '')
    await t.throwsAsync(cipherOf(`${url}?ssl-mode=PREFERRED`), {message: /^no connection.*certificate/})
  },
)
