// Sends due mail. This is not a job, so that a hanging mail server holds up nothing else.
import {setTimeout as pause} from 'node:timers/promises'
import {awaitPipelinedStatements, type Deps} from '#core'
import {addMs, isMailAddress, minuteMs, newId} from '#lib'
import {acquireMailLease} from './lease.store.ts'
import {decryptMailAddress, encryptMailAddress, loadMailContent} from './mail.store.ts'
import {isMailEnabled, isMailServerFailure, type MailFailureReason, mailRetryDelayMs} from './mail.ts'
import {
  claimMail,
  type DueMail,
  deleteMailContents,
  findMailRecipient,
  listDueMail,
  postponeDueMail,
  releaseMailClaim,
  renewMailClaim,
  resumePostponedMail,
} from './outbox.store.ts'
import type {MailFailure} from './smtp.ts'
import {openSmtpConnection, type SmtpConnection} from './smtp.ts'

export const mailTimeLimits = {
  /** The wait for a connection and its greeting. Nothing has been handed over yet, so a retry makes no copy. */
  connectMs: minuteMs,
  /**
   * The wait for a reply. A server may have delivered an email before it answers, so RFC 5321 §4.5.3.2.6 asks for ten
   * minutes.
   */
  replyMs: 10 * minuteMs,
  /** One whole attempt, which leaves time to upload a large email before the wait for the reply. */
  attemptMs: 20 * minuteMs,
  /** The interval at which the claim on an email is renewed during an attempt. */
  renewMs: minuteMs,
  /** At shutdown, an email that is being sent gets this long to finish. */
  graceMs: 5000,
  /** The interval at which an idle connection looks for new email while another one waits for the server. */
  idleMs: 1000,
}
type TimeLimits = typeof mailTimeLimits

/** Options for sending. `closing` signals shutdown, and `apartMs` is the minimum interval between emails. */
export type MailSendOptions = {closing?: AbortSignal; apartMs?: number} & Partial<TimeLimits>

/** The time after which another process may take over an email whose claim was not renewed. */
const claimMs = 5 * minuteMs

const noopConnection: SmtpConnection = {send: async () => null, close() {}}

/** Sends all due emails and returns how many the server accepted. */
export async function sendDueMail(
  deps: Deps,
  {closing, apartMs = 0, ...ownLimits}: MailSendOptions = {},
): Promise<number> {
  const lease = isMailEnabled(deps) && (await acquireMailLease(deps))
  if (!lease) return 0
  const {db, clock, config} = deps
  const limits = {...mailTimeLimits, ...ownLimits}
  const {perMinute, connections = 1} = config.mail ?? {}
  // Send 5% slower than the rate limit, because emails do not arrive as evenly as they leave.
  let restMs = perMinute ? (1.05 * minuteMs) / perMinute : 0
  const stop = AbortSignal.any([lease.lost, closing ?? lease.lost])
  const pace = {stop, connections, apartMs: Math.max(apartMs, restMs), turn: -Infinity, idleMs: limits.idleMs}
  const connection = config.mail ? await openSmtpConnection(config.mail, limits) : noopConnection
  const cut = new AbortController()
  const cutSoon = () => setTimeout(() => cut.abort(), limits.graceMs).unref()
  closing?.addEventListener('abort', cutSoon)
  const listDue = () => listDueMail(db, clock.now())
  const attempt = (mail: DueMail) => attemptDelivery(deps, connection, mail, cut.signal, limits)
  let acceptedCount = 0
  try {
    for (let due = await listDue(); due.length > 0; due = await listDue()) {
      const {sent, trouble} = await sendBatch(due, listDue, attempt, pace)
      if (sent.length > 0 && config.mail) await deleteMailContents(db, sent)
      if (sent.length > 0 && acceptedCount === 0 && !trouble) await resumePostponedMail(db, clock.now())
      acceptedCount += sent.length
      if (stop.aborted) break
      if (!trouble || sent.length > 0) continue
      deps.log.warn(trouble, 'the mail server takes nothing')
      if (trouble.why === 'busy') {
        // The server's rate limit is per minute, so wait one minute instead of backing off exponentially.
        restMs = minuteMs
        break
      }
      await postponeDueMail(db, clock.now(), trouble)
    }
    return acceptedCount
  } finally {
    closing?.removeEventListener('abort', cutSoon)
    connection.close()
    await lease.release(restMs)
  }
}

/**
 * The rate limit shared by all mail server connections. Emails start at least `apartMs` apart, and `turn` is the start
 * time given to the latest one.
 */
type Throttle = {stop: AbortSignal; connections: number; apartMs: number; turn: number; idleMs: number}

/**
 * Sends several mails at a time, and stops when the server itself fails. While one connection waits for the server, the
 * others send the mail that becomes due meanwhile.
 */
async function sendBatch(
  due: DueMail[],
  listDue: () => Promise<DueMail[]>,
  one: (mail: DueMail) => Promise<MailFailure | 'sent' | null>,
  pace: Throttle,
) {
  const made = {sent: [] as string[], trouble: null as MailFailure | null}
  const goesOn = () => !made.trouble && !pace.stop.aborted
  const underWay = new Map<string, Promise<void>>()
  async function send(mail: DueMail): Promise<void> {
    const now = performance.now()
    pace.turn = Math.max(pace.turn + pace.apartMs, now)
    if (pace.turn > now) await pause(pace.turn - now, null, {signal: pace.stop}).catch(() => null)
    const outcome = goesOn() ? await one(mail) : null
    if (outcome === 'sent') made.sent.push(mail.id)
    else if (outcome && isMailServerFailure(outcome.why)) made.trouble = outcome
  }
  async function worker(): Promise<void> {
    while (goesOn() && due.length + underWay.size > 0) {
      const mail = due.shift()
      if (mail) {
        const sending = send(mail).finally(() => underWay.delete(mail.id))
        underWay.set(mail.id, sending)
        await sending
      } else if (!(await settlesWithin(underWay.values(), pace.idleMs))) {
        const fresh = await listDue()
        if (due.length === 0) due.push(...fresh.filter(({id}) => !underWay.has(id)))
      }
    }
  }
  await awaitPipelinedStatements(Array.from({length: pace.connections}, worker))
  return made
}

const settlesWithin = (promises: Iterable<Promise<void>>, ms: number): Promise<boolean> =>
  Promise.race([Promise.allSettled(promises).then(() => true), pause(ms, false, {ref: false})])

async function attemptDelivery(
  deps: Deps,
  connection: SmtpConnection,
  mail: DueMail,
  cut: AbortSignal,
  {attemptMs, renewMs}: TimeLimits,
): Promise<MailFailure | 'sent' | null> {
  const {db, clock, keys} = deps
  const holder = newId()
  const claimEnd = () => addMs(clock.now(), claimMs)
  if (!(await claimMail(db, mail, holder, claimEnd()))) return null
  const end = async (state: 'failed' | 'dropped', why: MailFailureReason) => {
    await releaseMailClaim(db, mail.id, holder, {state, why, endedAt: clock.now()})
    return null
  }
  const account = mail.accountId ? await findMailRecipient(db, mail.accountId) : null
  if (account === undefined || account?.closedAt) return end('dropped', 'closed')
  if (mail.usefulUntil && mail.usefulUntil < clock.now()) return end('dropped', mail.why ?? 'stale')
  if (mail.giveUpAt < clock.now()) return end('failed', mail.why ?? 'stale')
  const content = await loadMailContent(db, keys, mail.id)
  if (!content) return end('dropped', 'unreadable')
  const to = mail.address ? decryptMailAddress(keys, mail.address) : account?.address
  if (!to) return end('dropped', 'noAddress')
  if (!isMailAddress(to)) return end('failed', 'refused')
  const signal = AbortSignal.any([cut, AbortSignal.timeout(attemptMs)])
  const renew = () => renewMailClaim(db, mail.id, holder, claimEnd()).catch((err) => deps.log.error({err}, 'mail'))
  const renewing = setInterval(renew, renewMs)
  const trouble = await connection
    .send({...content, to, key: mail.once?.slice(0, 32) ?? mail.id, date: mail.queuedAt}, signal)
    .finally(() => clearInterval(renewing))
  const now = clock.now()
  const tried = {attempts: mail.attempts + 1, sentTo: encryptMailAddress(keys, to), why: null, answer: null, ...trouble}
  const over = !trouble || trouble.why === 'refused' || trouble.why === 'content'
  const next = over
    ? ({state: trouble ? 'failed' : 'sent', endedAt: now} as const)
    : {dueAt: addMs(now, trouble.why === 'busy' ? minuteMs : mailRetryDelayMs(tried.attempts))}
  await releaseMailClaim(db, mail.id, holder, {...tried, ...next})
  return trouble ?? 'sent'
}
