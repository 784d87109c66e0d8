// The settings of the mail server. No error message shows `SMTP_URL`, because it contains a password.
import {readFileSync} from 'node:fs'
import {isMailAddress} from '#lib'

export type MailConfig = {
  host: string
  port: number
  /** `at-once`: implicit TLS. `demanded`: STARTTLS is required. `none`: for a server on this machine. */
  tls: 'at-once' | 'demanded' | 'none'
  auth: {user: string; pass: string} | null
  /** The certificates of the office's own certificate authority. */
  ca: string | null
  from: {name: string; address: string}
  /** The base URL of links in mail. */
  site: string
}

type Environment = Record<string, string | undefined>

const wrongs = {
  url:
    'SMTP_URL is not smtp://USER:PASSWORD@HOST:PORT or smtps://…, with nothing after the port and with / ? # % in the ' +
    'password written as %2F %3F %23 %25. Example: SMTP_URL=smtp://mukda:secret@mail.example.go.th:587',
  from: 'is not an address, alone or after a name. Example: MAIL_FROM="Mukda <mukda@example.go.th>"',
  ca: 'is not a PEM file of certificates that this program can read. Example: SMTP_CA=/etc/mukda/office-ca.pem',
  site: 'SMTP_URL needs PUBLIC_URL, for the links in mail. Example: PUBLIC_URL=https://mukda.mukdahan.go.th',
  alone: 'MAIL_FROM and SMTP_CA need SMTP_URL. Example: SMTP_URL=smtp://mukda:secret@mail.example.go.th:587',
  demo: 'SMTP_URL is refused in the demo: its mail is shown on a page and never sent',
}

/** Null where no mail is set up, or where something is wrong, which is added to `wrong`. */
export function readMailConfig(env: Environment, demo: boolean, wrong: string[]): MailConfig | null {
  if (!env.SMTP_URL || demo) {
    if (env.SMTP_URL) wrong.push(wrongs.demo)
    else if (!demo && (env.MAIL_FROM || env.SMTP_CA)) wrong.push(wrongs.alone)
    return null
  }
  const server = serverOf(env.SMTP_URL)
  const from = senderOf(env.MAIL_FROM ?? '')
  const ca = env.SMTP_CA ? certificatesIn(env.SMTP_CA) : null
  const site = env.PUBLIC_URL?.replace(/\/+$/, '')
  if (!server) wrong.push(wrongs.url)
  if (!from) wrong.push(`MAIL_FROM="${env.MAIL_FROM?.includes('://') ? '…' : (env.MAIL_FROM ?? '')}" ${wrongs.from}`)
  if (env.SMTP_CA && !ca) wrong.push(`SMTP_CA="${env.SMTP_CA}" ${wrongs.ca}`)
  if (!site) wrong.push(wrongs.site)
  if (!server || !from || !site) return null
  const here = /^(127\.\d+\.\d+\.\d+|localhost|::1)$/.test(server.host) && !ca
  const {secure, ...rest} = server
  return {...rest, tls: secure ? 'at-once' : here ? 'none' : 'demanded', ca, from, site}
}

function serverOf(text: string) {
  const url = URL.parse(text)
  if (!url?.hostname || !/^smtps?:$/.test(url.protocol) || url.port === '0') return null
  if (url.pathname.length > 1 || url.search || url.hash || Boolean(url.username) !== Boolean(url.password)) return null
  const secure = url.protocol === 'smtps:'
  try {
    const auth = url.username ? {user: decodeURIComponent(url.username), pass: decodeURIComponent(url.password)} : null
    return {host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port || (secure ? 465 : 587)), secure, auth}
  } catch {
    return null
  }
}

function senderOf(text: string): MailConfig['from'] | null {
  const [, name = '', address = text.trim()] = /^"?([^"<>\r\n]*?)"?\s*<([^<>]+)>$/.exec(text.trim()) ?? []
  return isMailAddress(address) ? {name, address} : null
}

function certificatesIn(file: string): string | null {
  try {
    const text = readFileSync(file, 'utf8')
    return new (process.getBuiltinModule('node:crypto').X509Certificate)(text) && text
  } catch {
    return null
  }
}
