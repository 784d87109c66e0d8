// The settings of the mail server. No error message shows `SMTP_URL`, because it contains a password.
import {readFileSync} from 'node:fs'
import {isMailAddress} from '#lib'

export type MailConfig = {
  host: string
  port: number
  /** `at-once`: implicit TLS. `demanded`: STARTTLS is required. `none`: for a server on this machine. */
  tls: 'at-once' | 'demanded' | 'none'
  auth: {user: string; pass: string} | null
  /**
   * OAuth2 credentials. `url` is the token endpoint. Without a `refreshToken`, the client credentials grant is used.
   */
  oauth: {user: string; url: string; id: string; secret: string; refreshToken: string | null} | null
  /**
   * The maximum number of SMTP connections. Like `perMinute`, the limit is shared by all processes that use one
   * database.
   */
  connections: number
  perMinute: number | null
  /** The certificates of the office's own certificate authority. */
  ca: string | null
  from: {name: string; address: string}
  /** The base URL of links in mail. */
  site: string
}

type Environment = Record<string, string | undefined>

const loopback = /^(127\.\d+\.\d+\.\d+|localhost|\[?::1\]?)$/

const errorMessages = {
  url:
    'SMTP_URL is not smtp://USER:PASSWORD@HOST:PORT or smtps://…, with nothing after the port and with / ? # % in the ' +
    'password written as %2F %3F %23 %25. Example: SMTP_URL=smtp://mukda:secret@mail.example.go.th:587',
  from: 'is not an address, alone or after a name. Example: MAIL_FROM="Mukda <mukda@example.go.th>"',
  ca: 'is not a PEM file of certificates that this program can read. Example: SMTP_CA=/etc/mukda/office-ca.pem',
  site: 'SMTP_URL needs PUBLIC_URL, for the links in mail. Example: PUBLIC_URL=https://mukda.mukdahan.go.th',
  tokenUrl: 'SMTP_OAUTH_URL is not an https address. Example: SMTP_OAUTH_URL=https://oauth2.googleapis.com/token',
  client: 'SMTP_OAUTH_CLIENT_ID and SMTP_OAUTH_CLIENT_SECRET are both needed for OAuth2',
  password: 'SMTP_URL takes no password with OAuth2. Example: SMTP_URL=smtp://smtp.office365.com:587',
  alone:
    'MAIL_FROM, SMTP_CA and SMTP_OAUTH_URL need SMTP_URL. Example: SMTP_URL=smtp://mukda:secret@mail.example.go.th:587',
  demo: 'SMTP_URL is refused in the demo: its mail is shown on a page and never sent',
}

/**
 * Reads the mail configuration and appends any error messages to `wrong`. Returns null if mail is not set up or the
 * configuration is unusable.
 */
export function readMailConfig(env: Environment, demo: boolean, wrong: string[]): MailConfig | null {
  if (!env.SMTP_URL || demo) {
    if (env.SMTP_URL) wrong.push(errorMessages.demo)
    else if (!demo && (env.MAIL_FROM || env.SMTP_CA || env.SMTP_OAUTH_URL)) wrong.push(errorMessages.alone)
    return null
  }
  const client = readOauthClient(env, wrong)
  const server = parseSmtpUrl(env.SMTP_URL, client !== null)
  const from = parseSender(env.MAIL_FROM ?? '')
  const ca = env.SMTP_CA ? readCertificateFile(env.SMTP_CA) : null
  const site = env.PUBLIC_URL?.replace(/\/+$/, '')
  if (!server) wrong.push(errorMessages.url)
  if (!from)
    wrong.push(`MAIL_FROM="${env.MAIL_FROM?.includes('://') ? '…' : (env.MAIL_FROM ?? '')}" ${errorMessages.from}`)
  if (env.SMTP_CA && !ca) wrong.push(`SMTP_CA="${env.SMTP_CA}" ${errorMessages.ca}`)
  if (!site) wrong.push(errorMessages.site)
  if (client && server?.auth?.pass) wrong.push(errorMessages.password)
  const connections = readPositiveInteger(env, 'SMTP_CONNECTIONS', 10, wrong) ?? 3
  const perMinute = readPositiveInteger(env, 'SMTP_PER_MINUTE', 1200, wrong)
  if (!server || !from || !site) return null
  const {host, port, secure, auth} = server
  return {
    ...{host, port, ca, from, site, connections},
    tls: secure ? 'at-once' : loopback.test(host) && !ca ? 'none' : 'demanded',
    auth: client ? null : auth,
    oauth: client && {...client, user: auth?.user ?? from.address},
    // Microsoft publishes a limit of 30 messages per minute for Office 365.
    perMinute: perMinute ?? (/\.office365\.com$/i.test(host) ? 30 : null),
  }
}

function readPositiveInteger(env: Environment, name: string, max: number, wrong: string[]): number | null {
  const text = env[name]
  if (!text) return null
  if (!/^[1-9]\d*$/.test(text) || Number(text) > max)
    wrong.push(`${name}="${text}" is not a whole number from 1 to ${max}. Example: ${name}=3`)
  return Number(text)
}

function readOauthClient(env: Environment, wrong: string[]) {
  const {SMTP_OAUTH_URL: url = '', SMTP_OAUTH_CLIENT_ID: id = '', SMTP_OAUTH_CLIENT_SECRET: secret = ''} = env
  const refreshToken = env.SMTP_OAUTH_REFRESH_TOKEN || null
  if (!(url || id || secret || refreshToken)) return null
  const {protocol, hostname = ''} = URL.parse(url) ?? {}
  if (protocol !== 'https:' && !(protocol === 'http:' && loopback.test(hostname))) wrong.push(errorMessages.tokenUrl)
  if (!id || !secret) wrong.push(errorMessages.client)
  return {url, id, secret, refreshToken}
}

function parseSmtpUrl(text: string, hasOauth: boolean) {
  const url = URL.parse(text)
  if (!url?.hostname || !/^smtps?:$/.test(url.protocol) || url.port === '0') return null
  if (url.pathname.length > 1 || url.search || url.hash) return null
  if (!hasOauth && Boolean(url.username) !== Boolean(url.password)) return null
  const secure = url.protocol === 'smtps:'
  try {
    const auth = url.username ? {user: decodeURIComponent(url.username), pass: decodeURIComponent(url.password)} : null
    return {host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port || (secure ? 465 : 587)), secure, auth}
  } catch {
    return null
  }
}

function parseSender(text: string): MailConfig['from'] | null {
  const [, name = '', address = text.trim()] = /^"?([^"<>\r\n]*?)"?\s*<([^<>]+)>$/.exec(text.trim()) ?? []
  return isMailAddress(address) ? {name, address} : null
}

function readCertificateFile(file: string): string | null {
  try {
    const text = readFileSync(file, 'utf8')
    return new (process.getBuiltinModule('node:crypto').X509Certificate)(text) && text
  } catch {
    return null
  }
}
