// The two background jobs that send notification emails. One runs shortly after a record changes, and the other sends a
// digest on the morning of each working day.

import {type Deps, inBatches, runReadOnlyRequest, transact} from '#core'
import {readJson} from '#lib'
import {getCachedActorAndAbility} from '#services/accounts'
import type {JobRun, JobRunner} from '#services/jobs'
import {buildAbsoluteMailUrl, isMailEnabled, queueMail} from '#services/mail'
import {holidayCalendar} from '#services/settings'
import {addDays, type Day, isWorkingDay, weekdayOf} from '#thai'
import {createServerIdleWaiter} from '#web'
import {
  deleteChangesAwaitingNotification,
  findAffectedAccounts,
  listChangesAwaitingNotification,
} from './concerned.store.ts'
import {
  listAccountsAwaitingDigest,
  loadNoticePreferences,
  loadNoticeRecipients,
  lockNotificationStates,
  type NoticeRecipient,
  saveNotificationState,
} from './notice.store.ts'
import {
  defaultNoticePreferences,
  type NoticeFrequency,
  type NotifiedItems,
  type PendingNoticeItem,
  selectItemsToNotify,
} from './notice.ts'
import {collectPendingNoticeItems} from './pending-items.ts'
import {scheduleDigests} from './planning.ts'
import {buildNoticeMail} from './text.ts'

/** This many people are notified in one transaction. */
const batchSize = 10

export const notifyOfChanges: JobRunner = async (deps, run) => {
  const changes = await listChangesAwaitingNotification(deps.db)
  const ids = isMailEnabled(deps) && changes.length > 0 ? await findAffectedAccounts(deps, changes) : []
  await inBatches(
    ids,
    async (some) => run.signal.aborted || notify(deps, run, await loadNoticeRecipients(deps.db, some), null),
    batchSize,
  )
  if (run.signal.aborted) return null
  await deleteChangesAwaitingNotification(deps.db, changes)
  return {}
}

/** The longest that the digest job runs before yielding to other jobs. */
const timeSliceMs = 3000

export const sendDigests: JobRunner = async (deps, run) => {
  if (!isMailEnabled(deps)) return {}
  await scheduleDigests(deps)
  const today = deps.clock.today()
  if (isWorkingDay(today, await holidayCalendar(deps.db)) === false) return {}
  const until = performance.now() + timeSliceMs
  while (!run.signal.aborted && performance.now() < until) {
    const people = await listAccountsAwaitingDigest(deps.db, today, batchSize)
    if (people.length === 0) return {}
    await notify(deps, run, people, today)
  }
  return null
}

/**
 * Returns the notification frequencies that are due. The weekly digest is due on Monday, or on the first morning run
 * after it.
 */
function listDueFrequencies(morning: Day | null, last: Day | null): NoticeFrequency[] {
  if (morning === null) return ['now']
  const monday = addDays(morning, -((weekdayOf(morning) + 6) % 7))
  return (last ?? addDays(morning, -1)) < monday ? ['now', 'day', 'week'] : ['now', 'day']
}

/**
 * Emails each person their new tasks. The email is queued in the transaction that marks the tasks as notified, so no
 * one is notified twice.
 */
async function notify(
  deps: Deps,
  {caller}: JobRun,
  people: readonly NoticeRecipient[],
  morning: Day | null,
): Promise<void> {
  if (people.length === 0) return
  const ids = people.map(({id}) => id)
  const found = new Map<string, PendingNoticeItem[] | null>()
  for (const person of people)
    found.set(person.id, await runReadOnlyRequest(() => tryLoadPendingItems(deps, person, morning)))
  const chosen = await loadNoticePreferences(deps.db, ids)
  await transact(deps, caller, async (tx) => {
    const rows = await lockNotificationStates(tx.db, ids)
    for (const {id, lang} of people) {
      const row = rows.find(({accountId}) => accountId === id)
      const waiting = found.get(id)
      const {known: was = null, digestOn = null} = row ?? {}
      const choices = chosen.find(({accountId}) => accountId === id) ?? defaultNoticePreferences
      const before = readJson<NotifiedItems>(was)
      const notice = waiting && selectItemsToNotify(waiting, before, choices, listDueFrequencies(morning, digestOn))
      const known = notice?.known ? JSON.stringify(notice.known) : was
      if (known !== was || morning)
        await saveNotificationState(tx.db, {accountId: id, known, digestOn: morning ?? digestOn}, !!row)
      if (!notice || notice.news.length === 0) continue
      const letter = buildNoticeMail(notice, lang, (path) => buildAbsoluteMailUrl(deps, path))
      await queueMail(tx, deps, {to: {accountId: id}, ...letter, secret: notice.secret})
    }
  })
}

/**
 * The notification job pauses while the server is busy with page requests. This caps the pause for each recipient, so
 * that the daily digests still finish under constant load.
 */
const maxWaitMs = 40

/**
 * Loads a person's pending items with that person's permissions. Returns null if a module throws, so that one failure
 * does not stop other people's notifications.
 */
async function tryLoadPendingItems(
  deps: Deps,
  person: NoticeRecipient,
  morning: Day | null,
): Promise<PendingNoticeItem[] | null> {
  const between = createServerIdleWaiter(maxWaitMs)
  try {
    await between()
    const caller = await getCachedActorAndAbility(deps, person, deps.clock.today(), {stores: morning === null})
    return await collectPendingNoticeItems(deps, {...caller, address: null, requestId: null}, between)
  } catch (error) {
    deps.log.error({err: error}, 'notices')
    return null
  }
}
