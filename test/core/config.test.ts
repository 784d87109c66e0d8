import {resolve} from 'node:path'
import test from 'ava'
import {ConfigError, readConfig} from '#core'

const wrongOf = (env: Record<string, string>, demo = false): string[] => {
  try {
    readConfig(env, {demo})
  } catch (error) {
    if (error instanceof ConfigError) return error.wrong
    throw error
  }
  return []
}

test('without any settings, the server listens on localhost and uses the embedded database', (t) => {
  const config = readConfig({})
  t.like(config, {port: 3000, host: '127.0.0.1', publicUrl: null, dataDir: resolve('data'), demo: false, tls: null})
  t.is(config.databaseUrl, `sqlite:${resolve('data/mukda.db')}`)
  t.is(config.secretFile, resolve('data/secret'))
})

test('all invalid settings are reported together, each with its name and an example', (t) => {
  const wrong = wrongOf({PORT: 'ninety', DATABASE_URL: 'postgres://x', LOG_LEVEL: 'loud', PUBLIC_URL: 'mukda'})
  t.is(wrong.length, 4)
  for (const [at, name] of ['DATABASE_URL', 'PORT', 'PUBLIC_URL', 'LOG_LEVEL'].entries()) {
    t.true(wrong[at]?.startsWith(`${name}=`), wrong[at])
    t.regex(wrong[at] ?? '', /Example: /)
  }
})

test('listening beyond localhost requires HTTPS, through a certificate or a trusted proxy', (t) => {
  t.regex(wrongOf({HOST: '0.0.0.0'})[0] ?? '', /PUBLIC_URL=https/)
  t.regex(wrongOf({HOST: '0.0.0.0', PUBLIC_URL: 'https://m.example'})[0] ?? '', /TLS_CERT|TRUSTED_PROXIES/)
  t.deepEqual(wrongOf({HOST: '0.0.0.0', PUBLIC_URL: 'https://m.example', TRUSTED_PROXIES: '127.0.0.1'}), [])
  t.deepEqual(wrongOf({HOST: '::', PUBLIC_URL: 'https://m.example', TLS_CERT: 'c', TLS_KEY: 'k'}), [])
  t.regex(wrongOf({TLS_CERT: 'c'})[0] ?? '', /go together/)
})

test('the demo may listen only on localhost, and TODAY is allowed only in the demo', (t) => {
  t.is(wrongOf({PUBLIC_URL: 'https://m.example'}, true).length, 1)
  t.regex(wrongOf({HOST: '192.168.1.5'}, true)[0] ?? '', /demo/)
  t.is(wrongOf({TODAY: '2027-01-15'}).length, 1)
  t.deepEqual(wrongOf({TODAY: '2027-01-15'}, true), [])
})

test('an invalid DATABASE_URL is not quoted in the error, because it may contain a password', (t) => {
  for (const url of ['mysql://mukda:geheim@127.0.0.1', 'postgres://a:geheim@b/c', 'mysql:/x:geheim@y/z'])
    t.false(wrongOf({DATABASE_URL: url}).join().includes('geheim'), url)
})

test('by default only the embedded database is backed up, and the demo never writes to the configured backup folder', (t) => {
  const backupDir = (env: Record<string, string>, demo = false) => readConfig(env, {demo}).backupDir
  t.is(backupDir({}), resolve('data/backups'))
  t.is(backupDir({BACKUP_DIR: 'safe'}), resolve('safe'))
  t.is(backupDir({BACKUP_DIR: 'off'}), null)
  t.is(backupDir({DATABASE_URL: 'mysql://mukda@localhost/mukda'}), null)
  t.is(backupDir({}, true), null)
  t.is(backupDir({BACKUP_DIR: 'safe'}, true), resolve('safe/demo'))
})
