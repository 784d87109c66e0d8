import {writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test from 'ava'
import {ConfigError, readConfig, redactDatabaseUrl} from '#core'
import {parseServerUrl} from '#core/db/mysql/url.ts'
import {loopbackCertificate} from '../../support/databases/servers/certificate.ts'
import {tempFolder} from '../../support/system/folder.ts'

const url = 'mysql://mukda:geheim@127.0.0.1/mukda'
const sslOf = (options: string) => parseServerUrl(`${url}?${options}`).ssl
const verified = {rejectUnauthorized: true, verifyIdentity: true}

function warningsOf(env: Record<string, string>): string {
  const lines: string[] = []
  readConfig(env, {warn: (line) => lines.push(line)})
  return lines.join('\n')
}

test('every URL option that enables TLS also verifies the certificate and the host name', (t) => {
  const spellings = `ssl ssl=true ssl=1 SSL=TRUE tls=true useSSL=true ssl={} ssl={"rejectUnauthorized":false}
    ssl-mode=PREFERRED ssl-mode=REQUIRED ssl_mode=VERIFY_CA sslMode=VERIFY_IDENTITY sslmode=verify-full sslaccept=strict`
  for (const options of spellings.split(/\s+/)) t.deepEqual(sslOf(options), verified, options)
  for (const options of ['', 'ssl=false', 'ssl-mode=DISABLED']) t.is(sslOf(options), null, options)
})

test('a custom certificate authority can be given as a file or as text, and enables TLS', (t) => {
  const {cert: ca} = loopbackCertificate()
  const file = join(tempFolder(t), 'ca.pem')
  writeFileSync(file, ca)
  const inJson = [file, ca, [ca]].map((ca) => `ssl=${encodeURIComponent(JSON.stringify({ca}))}`)
  for (const options of [`ssl-ca=${file}`, `sslrootcert=${file}`, ...inJson])
    t.deepEqual(sslOf(options), {...verified, ca}, options)
})

test('invalid TLS options fail at startup, and are reported for both database URLs without their values', (t) => {
  const cert = `ssl-cert=${encodeURIComponent(loopbackCertificate().cert)}`
  const files = ['ssl-ca=geheim.pem', 'ssl-ca=package.json', 'ssl-ca=', cert, `${cert}&ssl-key=package.json`]
  for (const options of ['ssl=geheim', 'ssl={geheim', 'ssl=false&ssl-mode=REQUIRED', ...files]) {
    const env = {DATABASE_URL: `${url}?${options}`, MIGRATION_DATABASE_URL: `${url}?${options}`}
    const {message} = t.throws(() => readConfig(env), {instanceOf: ConfigError}, options)
    t.regex(message, /^DATABASE_URL: .*\nMIGRATION_DATABASE_URL: /)
    t.notRegex(message, /geheim/)
  }
})

test('warnings name unknown URL options without their values, and report when only one database URL uses TLS', (t) => {
  t.is(
    warningsOf({DATABASE_URL: `${url}?password=geheim&ssl-mod=REQUIRED&key:geheim`}),
    'DATABASE_URL has options that are ignored: password, ssl-mod, key…. The connection does not use TLS',
  )
  t.regex(warningsOf({DATABASE_URL: `${url}?ssl={"rejectUnauthorized":false}`}), /ssl\.rejectUnauthorized.*verifies/)
  const DATABASE_URL = `${url}?ssl={"rejectUnauthorized":true}`
  t.regex(warningsOf({DATABASE_URL, MIGRATION_DATABASE_URL: url}), /^MIGRATION_DATABASE_URL does not use TLS/)
  t.is(warningsOf({DATABASE_URL, MIGRATION_DATABASE_URL: `${url}?socketPath=socket`}), '')
})

test('no part of a password is parsed as a host or shown in the redacted URL', (t) => {
  const typed = 'mysql://mukda:ge@he?im@127.0.0.1,[::1]:3307/mukda?password=ge@heim'
  t.like(parseServerUrl(typed), {login: {password: 'ge@he?im'}, hosts: [{host: '127.0.0.1'}, {host: '::1'}]})
  t.is(redactDatabaseUrl(typed), 'mysql://127.0.0.1,[::1]:3307/mukda')
  t.throws(() => readConfig({DATABASE_URL: url.replace('geheim', '100%')}), {message: /as %25$/})
})
