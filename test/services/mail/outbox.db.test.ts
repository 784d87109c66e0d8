import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import type {SMTPServerOptions} from 'smtp-server'
import {openDatabase, transact} from '#core'
import {setRestoreInProgressFlag} from '#core/db/migration-lease.ts'
import {newId} from '#lib'
import {restoreBackup} from '#services/backup'
import {makeBackup} from '#services/backup/backup.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {deleteMailForRecords, listMailForRecord, type Mail, queueMail, sendDueMail} from '#services/mail'
import {claimMail, listDueMail} from '#services/mail/outbox.store.ts'
import {mailTimeLimits} from '#services/mail/send.ts'
import {startMailSender} from '#services/mail/send-loop.ts'
import {depsWithDatabase, serve, testDeps} from '../../support/app.ts'
import {emptyDatabaseUrl, onceOf} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'
import {advanceClockMinutes, setConfirmedEmail, startTestMailServer} from '../../support/services/smtp.ts'
import {tempFolder} from '../../support/system/folder.ts'

const once = onceOf(test)
const day = 24 * 60

async function office(t: ExecutionContext, options: SMTPServerOptions = {}) {
  const deps = await testDeps(t)
  const smtp = await startTestMailServer(t, deps, undefined, options)
  const {accountId, caller, cookie} = await createTestPerson(deps)
  await setConfirmedEmail(deps, accountId, 'somchai@example.go.th')
  const about = {subject: 'Letter', id: newId()}
  const usual = {to: {accountId}, subject: 'เชิญประชุม', text: 'เรียน กรรมการ', about}
  const queue = (...mails: Partial<Mail>[]) =>
    transact(deps, caller, async (tx) => {
      for (const mail of mails) await queueMail(tx, deps, {...usual, ...mail})
    })
  const fates = async () =>
    (await listMailForRecord(deps.db, deps.keys, about)).map(({state, why}) => `${state} ${why}`)
  const pieces = () => deps.db.selectFrom('mailPiece').select('bytes').execute()
  return {deps, smtp, accountId, caller, cookie, about, usual, queue, fates, pieces}
}

const many = (count: number) => Array.from({length: count}, (_, at) => ({to: {address: `n${at}@example.go.th`}}))

test('an email is sent once over TLS with its Thai subject, text and attachments, and its stored content is then deleted', async (t) => {
  const {smtp, queue, fates, pieces} = await office(t)
  const bytes = Uint8Array.from({length: 700_000}, (_, at) => at % 251)
  const calendar = {method: 'REQUEST', text: 'BEGIN:VCALENDAR\r\nMETHOD:REQUEST\r\nEND:VCALENDAR\r\n'} as const
  await queue({attachments: [{name: 'หนังสือ.pdf', type: 'application/pdf', bytes}], calendar})
  t.false((await pieces()).some((piece) => Buffer.from(piece.bytes).includes('VCALENDAR')))
  const [mail] = await smtp.deliver()
  t.like(mail, {rcpt: 'somchai@example.go.th', subject: 'เชิญประชุม', text: 'เรียน กรรมการ', secure: true})
  t.true(mail?.attachments.find(({filename}) => filename === 'หนังสือ.pdf')?.content.equals(bytes))
  t.true(mail?.attachments.some(({contentType}) => contentType === 'text/calendar'))
  t.deepEqual([await smtp.deliver(), await fates(), await pieces()], [[], ['sent null'], []])
})

test('no email is sent if its transaction was rolled back, its deduplication key repeats, it has expired, or its record’s mail was deleted', async (t) => {
  const {deps, smtp, caller, usual, about, queue} = await office(t)
  const failing = transact(deps, caller, (tx) => queueMail(tx, deps, usual).then(() => Promise.reject(new Error())))
  await t.throwsAsync(failing)
  await queue(
    {once: 'a'},
    {once: 'a'},
    {once: 'a', to: {address: 'b@example.go.th'}},
    {until: '2020-01-01T00:00:00.000Z'},
  )
  t.deepEqual((await smtp.deliver()).map(({rcpt}) => rcpt).sort(), ['b@example.go.th', 'somchai@example.go.th'])
  await queue({})
  await transact(deps, caller, (tx) => deleteMailForRecords(tx.db, about.subject, [about.id]))
  t.deepEqual(await smtp.deliver(), [])
})

once('text in a subject or an address cannot inject a header or a recipient', async (t) => {
  const {smtp, queue, fates} = await office(t)
  await queue({subject: 'ก\r\nBcc: x@example.go.th'}, {to: {address: 'a@example.go.th, b@example.go.th'}})
  const mails = await smtp.deliver()
  t.deepEqual(
    mails.map(({rcpt, bcc}) => [rcpt, bcc]),
    [['somchai@example.go.th', undefined]],
  )
  t.deepEqual(await fates(), ['sent null', 'failed refused'])
})

test('two processes on one database send each email once, over at most three connections', async (t) => {
  const {deps, smtp, queue} = await office(t)
  await queue(...many(40))
  await Promise.all([sendDueMail(deps), sendDueMail({...deps})])
  t.deepEqual([smtp.received.length, new Set(smtp.received.map(({rcpt}) => rcpt)).size], [40, 40])
  t.true(smtp.connections <= 3)
})

test('an email claimed by a process that died is sent once its lease expires', async (t) => {
  const {deps, smtp, queue} = await office(t)
  await queue({})
  const soon = new Date(Date.now() + 5 * 60_000).toISOString()
  for (const mail of await listDueMail(deps.db, deps.clock.now())) await claimMail(deps.db, mail, newId(), soon)
  t.is((await smtp.deliver()).length, 0)
  advanceClockMinutes(deps, 6)
  t.is((await smtp.deliver()).length, 1)
})

test('retry delays grow while the mail server is down, and all emails are sent once it is back', async (t) => {
  const {deps, smtp, queue, fates} = await office(t)
  smtp.mode = 'down'
  await queue(...many(12))
  const pauses: number[] = []
  while (pauses.length < 8) {
    await smtp.deliver()
    const rows = await deps.db.selectFrom('mail').select('dueAt').orderBy('dueAt', 'desc').execute()
    pauses.push(Math.ceil((Date.parse(rows[0]?.dueAt ?? '') - Date.parse(deps.clock.now())) / 60_000))
    advanceClockMinutes(deps, pauses.length === 8 ? day : (pauses.at(-1) ?? 0))
  }
  t.deepEqual(pauses, [1, 2, 4, 8, 16, 32, 60, 60])
  t.deepEqual(new Set(await fates()), new Set(['waiting down']))
  await smtp.deliver()
  smtp.mode = 'up'
  // The first successful email ends the retry delay of the others.
  await queue({})
  t.is((await smtp.deliver()).length, 13)
})

test('an undelivered email fails after five days and its content is erased two weeks later, but its delivery status is kept if it concerns a record', async (t) => {
  const {deps, smtp, queue, fates, pieces} = await office(t)
  smtp.mode = 'down'
  await queue({}, {about: undefined as never})
  const later = async (days: number) => {
    await smtp.deliver()
    advanceClockMinutes(deps, days * day + 1)
    await smtp.deliver()
    await scheduleJob(deps.db, {kind: 'mail.forget'})
    await runJobs(deps)
    return [await fates(), (await pieces()).length, (await deps.db.selectFrom('mail').select('id').execute()).length]
  }
  t.deepEqual(await later(5), [['failed down'], 2, 2])
  t.deepEqual(await later(14), [['dropped down'], 0, 2])
  t.deepEqual(await later(90), [['dropped down'], 0, 1])
})

test('a rejected recipient does not block other emails, and a temporarily rejected recipient is retried', async (t) => {
  const {deps, smtp, queue, fates} = await office(t)
  smtp.refuse.set('n0@example.go.th', 550).set('n1@example.go.th', 450)
  await queue(...many(3))
  t.is((await smtp.deliver()).length, 1)
  t.deepEqual(await fates(), ['failed refused', 'waiting later', 'sent null'])
  smtp.refuse.clear()
  advanceClockMinutes(deps, 2)
  t.deepEqual(
    (await smtp.deliver()).map(({rcpt}) => rcpt),
    ['n1@example.go.th'],
  )
})

test('the address is looked up at sending time, so a changed address is used and a closed account gets nothing', async (t) => {
  const {deps, smtp, accountId, queue, fates} = await office(t)
  const closed = await createTestPerson(deps)
  const bare = await createTestPerson(deps)
  await setConfirmedEmail(deps, closed.accountId, 'gone@example.go.th')
  await queue({}, {to: {accountId: closed.accountId}}, {to: {accountId: bare.accountId}})
  await setConfirmedEmail(deps, accountId, 'new@example.go.th')
  await deps.db.updateTable('account').set({closedAt: deps.clock.now()}).where('id', '=', closed.accountId).execute()
  t.deepEqual(
    (await smtp.deliver()).map(({rcpt}) => rcpt),
    ['new@example.go.th'],
  )
  t.deepEqual(await fates(), ['sent null', 'dropped closed', 'dropped noAddress'])
})

test('a hanging mail server blocks no page or job, and the email is resent with the same Message-ID', async (t) => {
  const {deps, smtp, cookie, queue, fates} = await office(t)
  smtp.mode = 'hang-after-data'
  await queue({})
  const closing = new AbortController()
  const sending = sendDueMail(deps, {closing: closing.signal, graceMs: 1})
  while (smtp.received.length === 0) await pause(10)
  t.is((await (await serve(t, deps)).as(cookie).get('/account')).status, 200)
  await scheduleJob(deps.db, {kind: 'jobs.forget'})
  t.is((await runJobs(deps)).length, 1)
  t.deepEqual(await fates(), ['waiting null'])
  closing.abort()
  await sending
  t.deepEqual(await fates(), ['waiting silent'])
  smtp.mode = 'up'
  advanceClockMinutes(deps, 2)
  const [again] = await smtp.deliver()
  t.regex(again?.messageId ?? '', /^<\w+@example\.go\.th>$/)
  t.is(again?.messageId, smtp.received[0]?.messageId)
})

/** A mail server that answers the first email only when `answer` is called, and all others at once. */
async function slowOffice(t: ExecutionContext) {
  const arrived = Promise.withResolvers<() => void>()
  let count = 0
  const slow = await office(t, {
    onData: (stream, _session, done) =>
      stream.resume().on('end', () => (++count === 1 ? arrived.resolve(() => done()) : done())),
  })
  await slow.queue({})
  return {...slow, arrived: arrived.promise, countCopies: () => count}
}

test('an email whose answer is slow keeps its claim, holds up no later email and is sent once', async (t) => {
  const {deps, queue, fates, arrived, countCopies} = await slowOffice(t)
  const sending = sendDueMail(deps, {renewMs: 5, idleMs: 5})
  const answer = await arrived
  const claimEnd = async () => (await deps.db.selectFrom('mail').select('dueAt').executeTakeFirstOrThrow()).dueAt
  const first = await claimEnd()
  advanceClockMinutes(deps, 9)
  while ((await claimEnd()) < deps.clock.now()) await pause(5)
  t.true((await claimEnd()) > first)
  t.deepEqual(await listDueMail(deps.db, deps.clock.now()), [])
  await queue({})
  while ((await fates())[1] !== 'sent null') await pause(5)
  answer()
  t.deepEqual([await sending, await fates(), countCopies()], [2, ['sent null', 'sent null'], 2])
})

once('the wait for the answer to an email has its own limit of ten minutes, within a longer attempt', async (t) => {
  t.is(mailTimeLimits.replyMs, 10 * 60_000)
  t.true(mailTimeLimits.attemptMs > mailTimeLimits.connectMs + mailTimeLimits.replyMs)
  const {deps, smtp, queue, fates} = await office(t)
  smtp.mode = 'hang-after-data'
  await queue({})
  await sendDueMail(deps, {replyMs: 300})
  t.deepEqual(await fates(), ['waiting silent'])
})

once(
  'no email is sent if required TLS is missing or the certificate is unknown, and each connection failure has its own reason code',
  async (t) => {
    const cases: [string, SMTPServerOptions, object][] = [
      ['waiting tls', {disabledCommands: ['STARTTLS'], allowInsecureAuth: true}, {}],
      ['waiting tls', {}, {ca: null}],
      ['waiting tls', {secure: true}, {ca: null}],
      ['waiting tls', {}, {tls: 'at-once'}],
      ['waiting signIn', {}, {auth: {user: 'mukda', pass: 'wrong'}}],
      ['waiting signIn', {}, {auth: null}],
      ['waiting sender', {onMailFrom: (_from, _session, done) => done(new Error('no'))}, {}],
      ['waiting silent', {onConnect() {}}, {}],
      ['sent null', {secure: true}, {}],
      ['sent null', {authOptional: true}, {tls: 'none', ca: null, auth: null}],
    ]
    for (const [fate, options, config] of cases) {
      const {deps, smtp, queue, fates} = await office(t, options)
      Object.assign(smtp.config, config)
      await queue({})
      await sendDueMail(deps, options.onConnect ? {connectMs: 100} : {})
      t.deepEqual([await fates(), smtp.received.length], [[fate], fate === 'sent null' ? 1 : 0], JSON.stringify(config))
    }
  },
)

once('the background sender delivers queued emails until it is stopped', async (t) => {
  const {deps, queue, fates} = await office(t)
  const stop = startMailSender(deps, 10)
  await queue({})
  while ((await fates())[0] === 'waiting null') await pause(10)
  await stop()
  t.deepEqual(await fates(), ['sent null'])
})

once('no email is sent during a restore', async (t) => {
  const {deps, queue, fates} = await office(t)
  await queue({})
  await setRestoreInProgressFlag(deps.db)
  const stop = startMailSender(deps, 10)
  await pause(300)
  await stop()
  t.deepEqual(await fates(), ['waiting null'])
})

test('emails that were queued in a backup are dropped when it is restored', async (t) => {
  const {deps, smtp, about, queue} = await office(t)
  const folder = tempFolder(t)
  await queue({})
  const {file} = await makeBackup(deps, join(folder, 'backup'))
  const db = openDatabase(await emptyDatabaseUrl())
  t.teardown(() => db.destroy())
  await restoreBackup(db, deps.keys, file)
  const restored = depsWithDatabase(db, {keys: deps.keys})
  restored.config.mail = smtp.config
  t.is(await sendDueMail(restored), 0)
  t.like(await listMailForRecord(db, deps.keys, about), [{state: 'dropped', why: 'restored'}])
})
