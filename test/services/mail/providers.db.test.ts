// Tests against local mock servers that respond as Microsoft 365, Google and Postfix do.
import {createServer} from 'node:http'
import type {AddressInfo} from 'node:net'
import {text} from 'node:stream/consumers'
import test, {type ExecutionContext} from 'ava'
import type {SMTPServerOptions} from 'smtp-server'
import {transact} from '#core'
import {checkMailDelivery, queueMail, sendDueMail} from '#services/mail'
import {acquireMailLease} from '#services/mail/lease.store.ts'
import {testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'
import {advanceClockMinutes, smtpErrorResponse, startTestMailServer} from '../../support/services/smtp.ts'

const once = onceOf(test)

async function office(t: ExecutionContext, options: SMTPServerOptions = {}) {
  const deps = await testDeps(t)
  const now = deps.clock.now()
  deps.clock.now = () => now
  const smtp = await startTestMailServer(t, deps, undefined, options)
  const {caller} = await createTestPerson(deps)
  const queue = (count = 1) =>
    transact(deps, caller, async (tx) => {
      for (let at = 0; at < count; at++)
        await queueMail(tx, deps, {to: {address: `n${at}@example.go.th`}, subject: 'ก', text: 'ข'})
    })
  const unsent = () =>
    deps.db.selectFrom('mail').select(['state', 'why', 'answer']).where('state', '!=', 'sent').execute()
  return {deps, smtp, queue, unsent}
}

const refusals = [
  ['DATA', 550, '5.4.5 Daily user sending limit exceeded', 'waiting', 'quota'],
  ['DATA', 554, '5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException', 'waiting', 'quota'],
  ['DATA', 554, '5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException', 'waiting', 'quota'],
  ['DATA', 550, '5.2.252 Sender throttled due to continuous send as denied errors', 'waiting', 'sender'],
  ['DATA', 432, '4.3.2 Concurrent connections limit exceeded', 'waiting', 'busy'],
  ['RCPT', 554, '5.7.1 Relay access denied', 'waiting', 'policy'],
  ['RCPT', 550, 'relay not permitted', 'waiting', 'policy'],
  ['DATA', 552, '5.7.0 Our system detected an illegal attachment on your message', 'failed', 'content'],
  ['DATA', 550, '5.1.1 User unknown', 'failed', 'refused'],
] as const

for (const [command, code, words, state, why] of refusals)
  once(`after the SMTP response ${code} ${words} the email's status is ${state}`, async (t) => {
    const {deps, smtp, queue, unsent} = await office(t, {
      onRcptTo: (_to, _session, done) => done(command === 'RCPT' ? smtpErrorResponse(code, words) : null),
      onData: (stream, _session, done) => void stream.resume().on('end', () => done(smtpErrorResponse(code, words))),
    })
    await queue()
    await smtp.deliver()
    t.like(await unsent(), [{state, why}])
    t.like(await checkMailDelivery(deps), {ok: false, ...(state === 'waiting' && {message: {values: {why}}})})
  })

once(
  'emails that the server refuses to relay do not block others, and are sent once relaying is allowed',
  async (t) => {
    let relays = false
    const {deps, smtp, queue} = await office(t, {
      onRcptTo: ({address}, _session, done) =>
        done(relays || address.startsWith('n5') ? null : smtpErrorResponse(554, '5.7.1 No')),
    })
    await queue(6)
    t.is((await smtp.deliver()).length, 1)
    relays = true
    advanceClockMinutes(deps, 1)
    t.is((await smtp.deliver()).length, 5)
  },
)

test('a rate-limited server gets its full quota of emails each minute, and is not contacted in between', async (t) => {
  let left = 0
  const limit = smtpErrorResponse(
    421,
    '4.4.2 Message submission rate for this client has exceeded the configured limit',
  )
  const {deps, smtp, queue} = await office(t, {onMailFrom: (_from, _session, done) => done(left-- > 0 ? null : limit)})
  await queue(20)
  for (let minute = 0; minute < 4; minute++) {
    left = 5
    t.is(await sendDueMail(deps), 5)
    const {connections} = smtp
    await sendDueMail({...deps})
    t.is(smtp.connections, connections)
    advanceClockMinutes(deps, 1)
  }
  t.true((await checkMailDelivery(deps)).ok)
})

test('the configured sending rate applies across processes, and waiting for it does not delay a shutdown', async (t) => {
  const closing = new AbortController()
  const {deps, smtp, queue} = await office(t, {
    onMailFrom(_from, _session, done) {
      closing.abort()
      done()
    },
  })
  smtp.config.perMinute = 1
  await queue(2)
  t.is(await sendDueMail(deps, {closing: closing.signal}), 1)
  t.is(await sendDueMail({...deps}), 0)
  advanceClockMinutes(deps, 1.1)
  t.is(await sendDueMail({...deps}), 1)
})

test('a process takes over the sending lease from a frozen process, which can then no longer release it', async (t) => {
  const deps = await testDeps(t)
  const frozen = await acquireMailLease(deps)
  t.is(await acquireMailLease(deps), null)
  advanceClockMinutes(deps, 1)
  const next = await acquireMailLease(deps)
  await frozen?.release(0)
  t.truthy(next)
  t.is(await acquireMailLease(deps), null)
  await next?.release(0)
})

async function officeWithOauth(t: ExecutionContext, refreshToken: string | null = null) {
  const provider = {asked: [] as object[], valid: '', seconds: 3599, status: 200, body: ''}
  const server = createServer(async (request, response) => {
    provider.valid = `token${provider.asked.push(Object.fromEntries(new URLSearchParams(await text(request))))}`
    response.writeHead(provider.status, {location: '/elsewhere'})
    response.end(provider.body || JSON.stringify({access_token: provider.valid, expires_in: provider.seconds}))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => server.close().closeAllConnections())
  const user = 'mukda@example.go.th'
  const made = await office(t, {
    authMethods: ['XOAUTH2'],
    onAuth({username, accessToken}, _session, done) {
      if (username === user && accessToken === provider.valid) done(null, {user})
      // Imitates how each provider rejects an invalid OAuth token: Google first sends an authentication challenge, and
      // Microsoft returns an error immediately.
      else if (refreshToken) done(null, {data: {status: '401'}})
      else done(smtpErrorResponse(535, '5.7.3 Authentication unsuccessful'))
    },
  })
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/token`
  Object.assign(made.smtp.config, {auth: null, oauth: {user, url, id: 'id', secret: 's&cret', refreshToken}})
  return {...made, provider}
}

for (const grant of [
  {grant_type: 'client_credentials', scope: 'https://outlook.office365.com/.default'},
  {grant_type: 'refresh_token', refresh_token: '1//r'},
])
  once(
    `an OAuth token obtained by ${grant.grant_type} is reused for all connections until it is rejected or expires`,
    async (t) => {
      const {deps, smtp, queue, provider} = await officeWithOauth(t, grant.refresh_token)
      await queue(4)
      t.is(await sendDueMail(deps), 4)
      t.deepEqual(provider.asked, [{client_id: 'id', client_secret: 's&cret', ...grant}])
      Object.assign(provider, {valid: 'revoked', seconds: 30})
      await queue()
      await sendDueMail(deps)
      advanceClockMinutes(deps, 1)
      await sendDueMail(deps)
      t.deepEqual([smtp.received.length, provider.asked.length], [5, 2])
      await queue()
      t.deepEqual([await sendDueMail(deps), provider.asked.length], [1, 3])
    },
  )

once(
  'if the OAuth token request fails, email stays queued, only the error code is stored, and no redirect is followed',
  async (t) => {
    const {deps, queue, unsent, provider} = await officeWithOauth(t)
    await queue()
    for (const [status, body, code] of [
      [401, '{"error":"invalid_client","error_description":"s&cret"}', 'invalid_client'],
      [400, '{"error":"s&cret"}', null],
      [502, '<html>', null],
      [307, '', null],
    ] as const) {
      Object.assign(provider, {status, body})
      await sendDueMail(deps)
      t.deepEqual(await unsent(), [{state: 'waiting', why: 'token', answer: code}])
      advanceClockMinutes(deps, 60)
    }
    t.is(provider.asked.length, 4)
    provider.status = 200
    t.is(await sendDueMail(deps), 1)
  },
)
