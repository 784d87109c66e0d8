// Sends due mail. This is not a job, so that a hanging mail server holds up nothing else.
import {setTimeout as pause} from 'node:timers/promises'
import {allDone, type Deps} from '#core'
import {addMs, isMailAddress, minuteMs, newId} from '#lib'
import {takeLease} from './lease.store.ts'
import {contentOf, sealAddress, unsealAddress} from './mail.store.ts'
import {hasMail, isOfServer, pauseAfter, type Why} from './mail.ts'
import {addressee, type Due, dueMail, forgetContents, holdMail, putOff, releaseMail, wake} from './outbox.store.ts'
import type {Trouble} from './smtp.ts'
import {openConnection, type SmtpConnection} from './smtp.ts'

/**
 * Options for sending. `closing` signals shutdown, `patienceMs` is the server timeout, and `apartMs` is the minimum
 * interval between emails.
 */
export type Sending = {closing?: AbortSignal; patienceMs?: number; apartMs?: number}

/**
 * The timeout for one delivery attempt. It is well below the lease, after which another process may claim the email.
 */
const attemptMs = 3 * minuteMs
const leaseMs = 5 * minuteMs

/** At shutdown, a mail that is being sent gets this long to finish. */
const graceMs = 5000

const nowhere: SmtpConnection = {send: async () => null, close() {}}

/** Sends all due emails and returns how many the server accepted. */
export async function sendDue(
  deps: Deps,
  {closing, patienceMs = minuteMs, apartMs = 0}: Sending = {},
): Promise<number> {
  const lease = hasMail(deps) && (await takeLease(deps))
  if (!lease) return 0
  const {db, clock, config} = deps
  const {perMinute, connections = 1} = config.mail ?? {}
  // Send 5% slower than the rate limit, because emails do not arrive as evenly as they leave.
  let restMs = perMinute ? (1.05 * minuteMs) / perMinute : 0
  const stop = AbortSignal.any([lease.lost, closing ?? lease.lost])
  const pace = {stop, connections, apartMs: Math.max(apartMs, restMs), turn: -Infinity}
  const row = config.mail ? await openConnection(config.mail, patienceMs) : nowhere
  const cut = new AbortController()
  const cutSoon = () => setTimeout(() => cut.abort(), graceMs).unref()
  closing?.addEventListener('abort', cutSoon)
  let taken = 0
  try {
    for (let due = await dueMail(db, clock.now()); due.length > 0; due = await dueMail(db, clock.now())) {
      const {sent, trouble} = await round(due, (mail) => attempt(deps, row, mail, cut.signal), pace)
      if (sent.length > 0 && config.mail) await forgetContents(db, sent)
      if (sent.length > 0 && taken === 0 && !trouble) await wake(db, clock.now())
      taken += sent.length
      if (stop.aborted) break
      if (!trouble || sent.length > 0) continue
      deps.log.warn(trouble, 'the mail server takes nothing')
      if (trouble.why === 'busy') {
        // The server's rate limit is per minute, so wait one minute instead of backing off exponentially.
        restMs = minuteMs
        break
      }
      await putOff(db, clock.now(), trouble)
    }
    return taken
  } finally {
    closing?.removeEventListener('abort', cutSoon)
    row.close()
    await lease.release(restMs)
  }
}

/** The throttling state shared by all connections. `turn` is the start time assigned to the most recent email. */
type Pace = {stop: AbortSignal; connections: number; apartMs: number; turn: number}

/** Sends several mails at a time, and stops when the server itself fails. */
async function round(due: Due[], one: (mail: Due) => Promise<Trouble | 'sent' | null>, pace: Pace) {
  const made = {sent: [] as string[], trouble: null as Trouble | null}
  const goesOn = () => !made.trouble && !pace.stop.aborted
  const worker = async () => {
    for (let mail = due.shift(); mail && goesOn(); mail = due.shift()) {
      const now = performance.now()
      pace.turn = Math.max(pace.turn + pace.apartMs, now)
      if (pace.turn > now) await pause(pace.turn - now, null, {signal: pace.stop}).catch(() => null)
      const outcome = goesOn() ? await one(mail) : null
      if (outcome === 'sent') made.sent.push(mail.id)
      else if (outcome && isOfServer(outcome.why)) made.trouble = outcome
    }
  }
  await allDone(Array.from({length: pace.connections}, worker))
  return made
}

async function attempt(deps: Deps, row: SmtpConnection, mail: Due, cut: AbortSignal): Promise<Trouble | 'sent' | null> {
  const {db, clock, keys} = deps
  const holder = newId()
  if (!(await holdMail(db, mail, holder, addMs(clock.now(), leaseMs)))) return null
  const end = async (state: 'failed' | 'dropped', why: Why) => {
    await releaseMail(db, mail.id, holder, {state, why, endedAt: clock.now()})
    return null
  }
  const account = mail.accountId ? await addressee(db, mail.accountId) : null
  if (account === undefined || account?.closedAt) return end('dropped', 'closed')
  if (mail.usefulUntil && mail.usefulUntil < clock.now()) return end('dropped', mail.why ?? 'stale')
  if (mail.giveUpAt < clock.now()) return end('failed', mail.why ?? 'stale')
  const content = await contentOf(db, keys, mail.id)
  if (!content) return end('dropped', 'unreadable')
  const to = mail.address ? unsealAddress(keys, mail.address) : account?.address
  if (!to) return end('dropped', 'noAddress')
  if (!isMailAddress(to)) return end('failed', 'refused')
  const signal = AbortSignal.any([cut, AbortSignal.timeout(attemptMs)])
  const trouble = await row.send({...content, to, key: mail.once?.slice(0, 32) ?? mail.id, date: mail.queuedAt}, signal)
  const now = clock.now()
  const tried = {attempts: mail.attempts + 1, sentTo: sealAddress(keys, to), why: null, answer: null, ...trouble}
  const over = !trouble || trouble.why === 'refused' || trouble.why === 'content'
  const next = over
    ? ({state: trouble ? 'failed' : 'sent', endedAt: now} as const)
    : {dueAt: addMs(now, trouble.why === 'busy' ? minuteMs : pauseAfter(tried.attempts))}
  await releaseMail(db, mail.id, holder, {...tried, ...next})
  return trouble ?? 'sent'
}
