import test from 'ava'
import {ConfigError, readConfig} from '#core'

const good = {
  SMTP_URL: 'smtp://mukda:s3cret%2F@mail.example.go.th',
  MAIL_FROM: 'สำนักงานจังหวัด <mukda@example.go.th>',
  PUBLIC_URL: 'https://mukda.example.go.th/',
}

test('TLS is required for every SMTP server except a loopback address', (t) => {
  t.deepEqual(readConfig(good).mail, {
    host: 'mail.example.go.th',
    port: 587,
    tls: 'demanded',
    auth: {user: 'mukda', pass: 's3cret/'},
    oauth: null,
    connections: 3,
    perMinute: null,
    ca: null,
    from: {name: 'สำนักงานจังหวัด', address: 'mukda@example.go.th'},
    site: 'https://mukda.example.go.th',
  })
  const tlsOf = (SMTP_URL: string) => readConfig({...good, SMTP_URL}).mail?.tls
  const urls = ['smtps://mail.example', 'smtp://127.0.0.1:25', 'smtp://[::1]', 'smtp://127.0.0.1.example']
  t.deepEqual(urls.map(tlsOf), ['at-once', 'none', 'none', 'demanded'])
  t.is(readConfig({}).mail, null)
})

test('all invalid mail settings are reported together at startup, without showing the password', (t) => {
  const wrongOf = (env: Record<string, string>, demo = false) =>
    t.throws(() => readConfig(env, {demo}), {instanceOf: ConfigError}).wrong
  const urls = [
    'http://u:s3cret@h',
    'smtp://u:s3cret/x@h',
    'smtp://u:s3cret%@h',
    'smtp://u:s3cret@h?ignoreTLS=true',
    's3cret',
  ]
  for (const SMTP_URL of urls) {
    const wrong = wrongOf({SMTP_URL, MAIL_FROM: 'mukda', SMTP_CA: 'package.json'})
    t.deepEqual(
      wrong.map((line) => /^\w+/.exec(line)?.[0]),
      ['SMTP_URL', 'MAIL_FROM', 'SMTP_CA', 'SMTP_URL'],
    )
    t.notRegex(wrong.join(), /s3cret/)
  }
  t.regex(wrongOf({MAIL_FROM: good.MAIL_FROM}).join(), /need SMTP_URL/)
  t.regex(wrongOf({SMTP_URL: good.SMTP_URL}, true).join(), /refused in the demo/)
})

test('OAuth2 requires https, complete client credentials and no SMTP password, and sending limits must be in range', (t) => {
  const env = {
    ...good,
    SMTP_URL: 'smtp://smtp.office365.com',
    SMTP_OAUTH_URL: 'https://login.example/token',
    SMTP_OAUTH_CLIENT_ID: 'id',
    SMTP_OAUTH_CLIENT_SECRET: 's3cret',
  }
  t.like(readConfig(env).mail, {perMinute: 30, oauth: {user: 'mukda@example.go.th', refreshToken: null}})
  const own = {SMTP_URL: 'smtp://a%40b.example@h', SMTP_PER_MINUTE: '20', SMTP_CONNECTIONS: '1'}
  t.like(readConfig({...env, ...own}).mail, {perMinute: 20, connections: 1, auth: null, oauth: {user: 'a@b.example'}})
  const wrongs = {
    SMTP_URL: good.SMTP_URL,
    SMTP_OAUTH_URL: 'http://login.example/s3cret',
    SMTP_OAUTH_CLIENT_ID: '',
    SMTP_PER_MINUTE: '0',
    SMTP_CONNECTIONS: '11',
  }
  for (const [name, value] of Object.entries(wrongs)) {
    const wrong = t.throws(() => readConfig({...env, [name]: value}), {instanceOf: ConfigError}).wrong.join()
    t.true(wrong.startsWith(name) && !wrong.includes('s3cret'), wrong)
  }
})
