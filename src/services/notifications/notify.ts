// The two jobs that notify people: soon after a change, and each morning.
import {asReadingRequest, type Deps, inBatches, transact} from '#core'
import {readJson} from '#lib'
import {actorOn} from '#services/accounts'
import type {JobRun, JobRunner} from '#services/jobs'
import {hasMail, mailLink, queueMail} from '#services/mail'
import {addDays, type Day, weekdayOf} from '#thai'
import {pagesFirst} from '#web'
import {changesMade, concernedBy, forgetChanges} from './concerned.store.ts'
import {type Addressee, choicesOf, lockNotified, reachableOf, saveNotified, withoutDigest} from './notice.store.ts'
import {type Known, type Pace, toNotify, usual, type Waiting} from './notice.ts'
import {planDigests} from './planning.ts'
import {letterOf} from './text.ts'
import {waitingFor} from './waiting.ts'

/** This many people are notified in one transaction. */
const atOnce = 10

export const notifyOfChanges: JobRunner = async (deps, run) => {
  const changes = await changesMade(deps.db)
  const ids = hasMail(deps) && changes.length > 0 ? await concernedBy(deps, changes) : []
  await inBatches(
    ids,
    async (some) => run.signal.aborted || notify(deps, run, await reachableOf(deps.db, some), null),
    atOnce,
  )
  if (run.signal.aborted) return null
  await forgetChanges(deps.db, changes)
  return {}
}

/** The longest that the digest job runs before yielding to other jobs. */
const turnMs = 3000

export const sendDigests: JobRunner = async (deps, run) => {
  if (!hasMail(deps)) return {}
  await planDigests(deps)
  const today = deps.clock.today()
  const until = performance.now() + turnMs
  while (!run.signal.aborted && performance.now() < until) {
    const people = await withoutDigest(deps.db, today, atOnce)
    if (people.length === 0) return {}
    await notify(deps, run, people, today)
  }
  return null
}

/**
 * Returns the notification frequencies that are due. The weekly digest is due on Monday, or on the first morning run
 * after it.
 */
function pacesDue(morning: Day | null, last: Day | null): Pace[] {
  if (morning === null) return ['now']
  const monday = addDays(morning, -((weekdayOf(morning) + 6) % 7))
  return (last ?? addDays(morning, -1)) < monday ? ['now', 'day', 'week'] : ['now', 'day']
}

/**
 * Emails each person their new tasks. The email is queued in the transaction that marks the tasks as notified, so no
 * one is notified twice.
 */
async function notify(deps: Deps, {caller}: JobRun, people: readonly Addressee[], morning: Day | null): Promise<void> {
  if (people.length === 0) return
  const ids = people.map(({id}) => id)
  const found = new Map<string, Waiting[] | null>()
  for (const person of people) found.set(person.id, await asReadingRequest(() => lookAt(deps, person)))
  const chosen = await choicesOf(deps.db, ids)
  await transact(deps, caller, async (tx) => {
    const rows = await lockNotified(tx.db, ids)
    for (const {id, lang} of people) {
      const row = rows.find(({accountId}) => accountId === id)
      const waiting = found.get(id)
      const {known: was = null, digestOn = null} = row ?? {}
      const choices = chosen.find(({accountId}) => accountId === id) ?? usual
      const notice = waiting && toNotify(waiting, readJson<Known>(was), choices, pacesDue(morning, digestOn))
      const known = notice?.known ? JSON.stringify(notice.known) : was
      if (known !== was || morning)
        await saveNotified(tx.db, {accountId: id, known, digestOn: morning ?? digestOn}, !!row)
      if (!notice || notice.news.length === 0) continue
      const letter = letterOf(notice, lang, (path) => mailLink(deps, path))
      await queueMail(tx, deps, {to: {accountId: id}, ...letter, secret: notice.secret})
    }
  })
}

/**
 * The longest time per person that the job yields to page requests, so that digests finish even under constant load.
 */
const mostWaitMs = 40

/**
 * Loads a person's pending items with that person's permissions. Returns null if a module throws, so that one failure
 * does not stop other people's notifications.
 */
async function lookAt(deps: Deps, person: Addressee): Promise<Waiting[] | null> {
  const between = pagesFirst(mostWaitMs)
  try {
    await between()
    const actor = await actorOn(deps.db, person, deps.clock.today())
    const caller = {actor, ability: await deps.abilityOf(actor, deps.db), address: null, requestId: null}
    return await waitingFor(deps, caller, between)
  } catch (error) {
    deps.log.error({err: error}, 'notices')
    return null
  }
}
