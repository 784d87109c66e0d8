// The only place that talks to the mail server.
import {createSecureContext, getCACertificates, type SecureContext} from 'node:tls'
import type {MailConfig} from '#core'
import type {MailContent, MailFailureReason} from './mail.ts'
import {clearCachedMailToken, getMailAccessToken, MailTokenError} from './oauth.ts'

export type SmtpConnection = {
  /** Sends one email. Returns null if the server accepted it, and otherwise the failure. */
  send(mail: MailContent & {to: string; key: string; date: string}, signal: AbortSignal): Promise<MailFailure | null>
  close(): void
}

const contexts = new Map<string, SecureContext>()

/**
 * Returns a TLS context that also trusts `ca`. Cached, because loading all CA certificates for every connection would
 * block page requests.
 */
const getSecureContext = (ca: string) =>
  contexts.getOrInsertComputed(ca, () => createSecureContext({ca: [...getCACertificates(), ca]}))

/**
 * Opens a pool of SMTP connections. `connectMs` limits the wait for a connection and its greeting, and `replyMs` the
 * wait for each later reply.
 */
export async function openSmtpConnection(
  {host, port, tls, auth, oauth, ca, from, site, connections}: MailConfig,
  {connectMs, replyMs}: {connectMs: number; replyMs: number},
): Promise<SmtpConnection> {
  const {createTransport} = await import('nodemailer')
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
    tls: {rejectUnauthorized: true, ...(ca && {secureContext: getSecureContext(ca)})},
    ...(auth && {auth}),
    ...(oauth && {
      auth: {
        type: 'OAuth2',
        user: oauth.user,
        provisionCallback(_: string, renew: boolean, done: (error: Error | null, token?: string, at?: number) => void) {
          if (renew) clearCachedMailToken(oauth)
          // The token request must time out before the SMTP connection does, or the failure would be attributed to the
          // mail server.
          getMailAccessToken(oauth, Math.ceil(connectMs / 2)).then(
            ({value, expires}) => done(null, value, expires),
            done,
          )
        },
      },
    }),
    connectionTimeout: connectMs,
    greetingTimeout: connectMs,
    socketTimeout: replyMs,
    disableFileAccess: true,
    disableUrlAccess: true,
  })
  const failed = (error: Error) => {
    const failure = classifySmtpError(error)
    // After a rejected sign-in, discard the cached OAuth token. If an administrator then grants the missing permission,
    // only a new token will include it.
    if (oauth && failure.why === 'signIn') clearCachedMailToken(oauth)
    return failure
  }
  return {
    send: ({to, key, date, subject, text, replyTo, attachments = [], calendar}, signal) =>
      transport
        .sendMail({
          from,
          to: {name: '', address: to},
          messageId: `<${key}@${from.address.split('@')[1]}>`,
          date: new Date(date),
          subject,
          text,
          ...(replyTo && {replyTo: {name: '', address: replyTo}}),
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

/**
 * A delivery failure. `answer` holds only the status codes of the server's reply, because the reply's text may quote
 * the address and subject.
 */
export type MailFailure = {why: MailFailureReason; answer: string | null}

type SmtpError = Error & {code?: string; command?: string; response?: string; responseCode?: number}

/**
 * Maps SMTP replies to failure reasons; the first match wins. The enhanced status code (RFC 3463) takes precedence over
 * the failed command, because servers may reject a sender only after the recipient or the body. The reply's text is
 * matched if the code is vague (Microsoft's 5.2.0) or missing.
 */
const replies: [RegExp, MailFailureReason][] = [
  [/^(421|432) 4\.(3\.2|4\.[25]|7\.\d+)\b|^4.*(submission rate|too much mail)/i, 'busy'],
  [/^530|^\d+ 5\.7\.(8|57|139)\b/, 'signIn'],
  [/^\d+ 5\.(4\.5|1\.90|2\.251)\b|Submission\.Exception:\w*QuotaExceeded/, 'quota'],
  [/^\d+ 5\.(1\.[78]|2\.25[2-5]|7\.60)\b|^5.*(SendAsDenied|OutboundSpam|sender address rejected)/i, 'sender'],
  // Google answers 552 5.7.0 for a forbidden attachment.
  [/^\d+ 5\.(2\.3|3\.4|6\.\d+)\b|^552 5\.7\.0\b/, 'content'],
  [/^\d+ 5\.1\.(1|2|3|6|10)\b/, 'refused'],
  [/^\d+ 5\.2\.2\b/, 'later'],
  [/^\d+ 5\.7\.|relay(ing)? (access )?(denied|not permitted)|unable to relay/i, 'policy'],
]

function classifySmtpError(error: SmtpError): MailFailure {
  if (error instanceof MailTokenError) return {why: 'token', answer: error.answer}
  const reply = (error.response ?? '').replace(/^(\d{3})-/, '$1 ')
  const why = replies.find(([pattern]) => pattern.test(reply))?.[1]
  // A policy rejection before the RCPT TO command cannot be about this recipient or message, which the server has not
  // seen yet. It affects all outgoing email.
  const isEarly = why === 'policy' && error.command !== 'RCPT TO' && error.command !== 'DATA'
  return {
    why: why && !isEarly ? why : classifyByCommand(error),
    answer: /^\d{3}(?: \d\.\d{1,3}\.\d{1,3}\b)?/.exec(reply)?.[0] ?? null,
  }
}

function classifyByCommand({name, code, command, message, responseCode = 0}: SmtpError): MailFailureReason {
  if (code === 'EAUTH' || code === 'ENOAUTH') return 'signIn'
  if (code === 'ETIMEDOUT' || name === 'AbortError') return 'silent'
  if (responseCode === 421) return 'down'
  if (code === 'EMESSAGE' || command === 'DATA' || responseCode === 552)
    return responseCode >= 400 && responseCode < 500 ? 'later' : 'content'
  if (command === 'RCPT TO') return responseCode >= 500 ? 'refused' : 'later'
  if (command === 'MAIL FROM') return responseCode >= 500 ? 'sender' : 'down'
  return code === 'ETLS' || /certificate|SSL routines/i.test(message) ? 'tls' : 'down'
}
