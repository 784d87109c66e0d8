// The only place that talks to the mail server.
import {createSecureContext, getCACertificates, type SecureContext} from 'node:tls'
import {createTransport} from 'nodemailer'
import type {MailConfig} from '#core'
import type {Content} from './mail.ts'
import {accessToken, forgetToken} from './oauth.ts'
import {type Trouble, troubleOf} from './trouble.ts'

export type SmtpConnection = {
  /** Null when the server accepted the mail. */
  send(mail: Content & {to: string; key: string; date: string}, signal: AbortSignal): Promise<Trouble | null>
  close(): void
}

const contexts = new Map<string, SecureContext>()

/** Made once, because reading all authorities' certificates would hold up the pages at every connection. */
const trusting = (ca: string) =>
  contexts.getOrInsertComputed(ca, () => createSecureContext({ca: [...getCACertificates(), ca]}))

/** Opens a pool of SMTP connections. `patienceMs` is the timeout for a silent server. */
export function openConnection(
  {host, port, tls, auth, oauth, ca, from, site, connections}: MailConfig,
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
    tls: {rejectUnauthorized: true, ...(ca && {secureContext: trusting(ca)})},
    ...(auth && {auth}),
    ...(oauth && {
      auth: {
        type: 'OAuth2',
        user: oauth.user,
        provisionCallback(_: string, renew: boolean, done: (error: Error | null, token?: string, at?: number) => void) {
          if (renew) forgetToken(oauth)
          // The token server must time out before the waiting connection does, or the wrong one is blamed.
          accessToken(oauth, Math.ceil(patienceMs / 2)).then(({value, expires}) => done(null, value, expires), done)
        },
      },
    }),
    connectionTimeout: patienceMs,
    greetingTimeout: patienceMs,
    socketTimeout: patienceMs,
    disableFileAccess: true,
    disableUrlAccess: true,
  })
  const failed = (error: Error) => {
    const trouble = troubleOf(error)
    // A token does not gain a permission that is granted later.
    if (oauth && trouble.why === 'signIn') forgetToken(oauth)
    return trouble
  }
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
        .then(() => null, failed),
    close: () => transport.close({force: true}),
  }
}
