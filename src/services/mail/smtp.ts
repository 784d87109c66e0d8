// The only place that talks to the mail server.
import {getCACertificates} from 'node:tls'
import {createTransport} from 'nodemailer'
import type {MailConfig} from '#core'
import type {Content, Why} from './mail.ts'

/** Only the status codes of the server's reply are stored, because its text may quote address and subject. */
export type Trouble = {why: Why; answer: string | null}

export type SmtpConnection = {
  /** Null when the server accepted the mail. */
  send(mail: Content & {to: string; key: string; date: string}, signal: AbortSignal): Promise<Trouble | null>
  close(): void
}

export const connections = 4

/** Opens a pool of SMTP connections. `patienceMs` is the timeout for a silent server. */
export function openConnection(
  {host, port, tls, auth, ca, from, site}: MailConfig,
  patienceMs: number,
): SmtpConnection {
  const transport = createTransport({
    pool: true,
    maxConnections: connections,
    maxRequeues: 1,
    host,
    port,
    name: new URL(site).hostname,
    secure: tls === 'at-once',
    requireTLS: tls === 'demanded',
    ignoreTLS: tls === 'none',
    tls: {rejectUnauthorized: true, ...(ca && {ca: [...getCACertificates(), ca]})},
    ...(auth && {auth}),
    connectionTimeout: patienceMs,
    greetingTimeout: patienceMs,
    socketTimeout: patienceMs,
    disableFileAccess: true,
    disableUrlAccess: true,
  })
  return {
    send: ({to, key, date, subject, text, attachments = [], calendar}, signal) =>
      transport
        .sendMail({
          from,
          to: {name: '', address: to},
          messageId: `<${key}@${from.address.split('@')[1]}>`,
          date: new Date(date),
          subject,
          text,
          // These headers suppress automatic replies.
          headers: {'Auto-Submitted': 'auto-generated', 'X-Auto-Response-Suppress': 'OOF, AutoReply'},
          attachments: attachments.map((it) => ({
            filename: it.name,
            contentType: it.type,
            content: Buffer.from(it.bytes),
          })),
          ...(calendar && {icalEvent: {method: calendar.method, content: calendar.text}}),
          signal,
        })
        .then(() => null, troubleOf),
    close: () => transport.close({force: true}),
  }
}

type SmtpError = Error & {code?: string; command?: string; response?: string; responseCode?: number}

const troubleOf = (error: SmtpError): Trouble => ({
  why: whyOf(error),
  answer: /^\d{3}(?:[ -]\d\.\d{1,3}\.\d{1,3}\b)?/.exec(error.response ?? '')?.[0].replace('-', ' ') ?? null,
})

function whyOf({name, code, command, message, responseCode = 0}: SmtpError): Why {
  if (code === 'EAUTH' || code === 'ENOAUTH' || responseCode === 530) return 'signIn'
  if (code === 'ETIMEDOUT' || name === 'AbortError') return 'silent'
  if (responseCode === 421) return 'down'
  if (code === 'EMESSAGE' || command === 'DATA' || responseCode === 552)
    return responseCode >= 400 && responseCode < 500 ? 'later' : 'content'
  if (command === 'RCPT TO') return responseCode >= 500 ? 'refused' : 'later'
  if (command === 'MAIL FROM') return responseCode >= 500 ? 'sender' : 'down'
  return code === 'ETLS' || /certificate|SSL routines/i.test(message) ? 'tls' : 'down'
}
