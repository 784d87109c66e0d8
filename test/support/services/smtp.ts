// A real mail server with TLS and a password, for one test:
//   const smtp = await withMail(t, parts, client.url)
//   await giveAddress(parts, accountId, 'somchai@example.go.th')
//   const [mail] = await smtp.deliver()

import type {AddressInfo, Socket} from 'node:net'
import type {ExecutionContext} from 'ava'
import {type ParsedMail, simpleParser} from 'mailparser'
import {SMTPServer, type SMTPServerOptions} from 'smtp-server'
import type {Deps, MailConfig} from '#core'
import {sendDue} from '#services/mail'
import {certificate} from '../servers/certificate.ts'

/** `rcpt` is the address that the server was given; `links` are those of the text. */
export type Received = ParsedMail & {rcpt: string; links: string[]; secure: boolean}

export const answer = (responseCode: number, text: string) => Object.assign(new Error(text), {responseCode})

async function smtpServer(t: Pick<ExecutionContext, 'teardown'>, options: SMTPServerOptions = {}) {
  const smtp = {
    received: [] as Received[],
    /** `down` drops connections, `hang` never greets, `hang-after-data` takes a mail and never says so. */
    mode: 'up' as 'up' | 'down' | 'hang' | 'hang-after-data',
    /** Addresses with the code they are answered with: 550 for good, 450 for now. */
    refuse: new Map<string, number>(),
    connections: 0,
  }
  const server = new SMTPServer({
    ...certificate(),
    disableReverseLookup: true,
    closeTimeout: 1,
    onConnect: (_session, done) => (smtp.mode === 'hang' ? undefined : done()),
    onAuth: ({username, password}, _session, done) =>
      username === 'mukda' && password === 'p@ss word' ? done(null, {user: username}) : done(answer(535, 'No')),
    onRcptTo({address: path}, _session, done) {
      const code = smtp.refuse.get(path)
      done(code ? answer(code, `<${path}> is not taken`) : null)
    },
    async onData(stream, {envelope, secure}, done) {
      const mail = await simpleParser(stream, {skipTextToHtml: true}).catch(() => null)
      if (!mail) return done(answer(451, 'Broken off'))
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

/** Sets mail up for these parts. Links in mail begin with `site`. */
export async function withMail(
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
    ca: certificate().cert,
    from: {name: 'มุกดา', address: 'mukda@example.go.th'},
    site,
  }
  deps.config.mail = config
  return Object.assign(smtp, {
    config,
    /** Sends what is due, as the program does every second, and returns what arrived by it. */
    async deliver(): Promise<Received[]> {
      const before = smtp.received.length
      await sendDue(deps, smtp.mode.startsWith('hang') ? {patienceMs: 1500} : {})
      return smtp.received.slice(before)
    },
  })
}

/** As if the person had confirmed it. */
export async function giveAddress(deps: Deps, accountId: string, address: string): Promise<void> {
  await deps.db.deleteFrom('mailAddress').where('accountId', '=', accountId).execute()
  await deps.db.insertInto('mailAddress').values({accountId, address, confirmedAt: deps.clock.now()}).execute()
}

/** Moves the clock of these parts on, to where mail that was put off is due. */
export function minutesLater(deps: Deps, minutes: number): void {
  const {now} = deps.clock
  deps.clock.now = () => new Date(Date.parse(now()) + minutes * 60_000).toISOString()
}
