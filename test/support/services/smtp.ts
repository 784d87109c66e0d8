// A local SMTP server with TLS and a password, for one test:
// const smtp = await startTestMailServer(t, deps, client.url)
// await setConfirmedEmail(deps, accountId, 'somchai@example.go.th')
// const [mail] = await smtp.deliver()

import type {AddressInfo, Socket} from 'node:net'
import type {ExecutionContext} from 'ava'
import {type ParsedMail, simpleParser} from 'mailparser'
import {SMTPServer, type SMTPServerOptions} from 'smtp-server'
import type {Deps, MailConfig} from '#core'
import {sendDueMail} from '#services/mail'
import {loopbackCertificate} from '../databases/servers/certificate.ts'

/** An email that the test server received. `rcpt` is the envelope recipient, and `links` are the URLs in its text. */
export type ReceivedMail = ParsedMail & {rcpt: string; links: string[]; secure: boolean}

export const smtpErrorResponse = (responseCode: number, text: string) => Object.assign(new Error(text), {responseCode})

async function smtpServer(t: Pick<ExecutionContext, 'teardown'>, options: SMTPServerOptions = {}) {
  const smtp = {
    received: [] as ReceivedMail[],
    /**
     * The server's behaviour: `down` drops connections, `hang` never sends a greeting, and `hang-after-data` receives
     * an email but never acknowledges it.
     */
    mode: 'up' as 'up' | 'down' | 'hang' | 'hang-after-data',
    /** Recipients to reject, with the SMTP code: 550 for a permanent and 450 for a temporary failure. */
    refuse: new Map<string, number>(),
    connections: 0,
  }
  const server = new SMTPServer({
    ...loopbackCertificate(),
    disableReverseLookup: true,
    closeTimeout: 1,
    onConnect: (_session, done) => (smtp.mode === 'hang' ? undefined : done()),
    onAuth: ({username, password}, _session, done) =>
      username === 'mukda' && password === 'p@ss word'
        ? done(null, {user: username})
        : done(smtpErrorResponse(535, 'No')),
    onRcptTo({address: path}, _session, done) {
      const code = smtp.refuse.get(path)
      done(code ? smtpErrorResponse(code, `<${path}> is not taken`) : null)
    },
    async onData(stream, {envelope, secure}, done) {
      const mail = await simpleParser(stream, {skipTextToHtml: true}).catch(() => null)
      if (!mail) return done(smtpErrorResponse(451, 'Broken off'))
      const links = mail.text?.match(/https?:\/\/\S+/g) ?? []
      smtp.received.push({...mail, rcpt: envelope.rcptTo.map(({address}) => address).join(), links, secure})
      if (smtp.mode !== 'hang-after-data') done()
    },
    ...options,
  })
  server.on('error', () => {})
  server.server.on('connection', (socket: Socket) => {
    smtp.connections += 1
    if (smtp.mode === 'down') socket.destroy()
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => new Promise<void>((resolve) => server.close(resolve)))
  return Object.assign(smtp, {port: (server.server.address() as AddressInfo).port})
}

/** Starts a test SMTP server and configures `deps` to use it. Links in emails begin with `site`. */
export async function startTestMailServer(
  t: Pick<ExecutionContext, 'teardown'>,
  deps: Deps,
  site = 'https://mukda.example.go.th',
  options: SMTPServerOptions = {},
) {
  const smtp = await smtpServer(t, options)
  const config: MailConfig = {
    host: '127.0.0.1',
    port: smtp.port,
    tls: options.secure ? 'at-once' : 'demanded',
    auth: {user: 'mukda', pass: 'p@ss word'},
    oauth: null,
    connections: 3,
    perMinute: null,
    ca: loopbackCertificate().cert,
    from: {name: 'มุกดา', address: 'mukda@example.go.th'},
    site,
  }
  deps.config.mail = config
  return Object.assign(smtp, {
    config,
    /** Sends the emails that are due, as Mukda does every second, and returns those that the server received. */
    async deliver(): Promise<ReceivedMail[]> {
      const before = smtp.received.length
      await sendDueMail(deps, smtp.mode.startsWith('hang') ? {connectMs: 1500, replyMs: 1500} : {})
      return smtp.received.slice(before)
    },
  })
}

/** Stores an account's email address as already confirmed. */
export async function setConfirmedEmail(deps: Deps, accountId: string, address: string): Promise<void> {
  await deps.db.deleteFrom('mailAddress').where('accountId', '=', accountId).execute()
  await deps.db.insertInto('mailAddress').values({accountId, address, confirmedAt: deps.clock.now()}).execute()
}

/** Advances the clock of `deps`, for example until a deferred email is due. */
export function advanceClockMinutes(deps: Deps, minutes: number): void {
  const {now} = deps.clock
  deps.clock.now = () => new Date(Date.parse(now()) + minutes * 60_000).toISOString()
}
