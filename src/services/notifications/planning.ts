// Schedules the notification jobs. When records change, only their IDs are queued. A background job later works out
// whom to notify.

import {type Deps, insertMany, type Listener, type Tx} from '#core'
import {idPattern, newId, startOfBangkokDay} from '#lib'
import {scheduleJob} from '#services/jobs'
import {isMailEnabled} from '#services/mail'

/**
 * The job that notifies users after a change. Secret changes schedule it too, so its `-secret` suffix hides it from the
 * administrator.
 */
export const changeNotificationJob = 'notice.look-secret'
export const digestJob = 'notice.digest'

const hour = 3_600_000
const instant = (ms: number) => new Date(ms).toISOString()

/** Changes made within this time are gathered into one mail. */
const gatherMs = 30_000

/**
 * The maximum number of changed records that one transaction queues for notifications. If more records change, people
 * who have no role in the office hear about the extra ones only the next morning.
 */
const maxRecords = 100

const readOnlyEventPattern = /\.(viewed|read|revealed|exported|printed|downloaded)$/
const ignoredSubjects = ['SignIn', 'Account', 'NoticeChoice']

export const createNoticeChangeListener = (deps: Deps): Listener => ({
  async listen({db, now}, events) {
    if (!isMailEnabled(deps)) return
    const records = new Map<string, string>()
    for (const {type, subject, subjectId} of events)
      if (records.size < maxRecords && idPattern.test(subjectId))
        if (!readOnlyEventPattern.test(type) && !ignoredSubjects.includes(subject)) records.set(subjectId, subject)
    if (records.size === 0) return
    await queueChanges({db, now}, [...records])
  },
})

async function queueChanges({db, now}: Pick<Tx, 'db' | 'now'>, records: [subjectId: string, subject: string][]) {
  const rows = records.map(([subjectId, subject]) => ({id: newId(), subject, subjectId}))
  await insertMany(db, 'noticeChange', rows)
  await scheduleJob(db, {
    kind: changeNotificationJob,
    slot: changeNotificationJob,
    runAt: instant(Date.parse(now) + gatherMs),
  })
}

/** Has these accounts checked for new tasks, however many records the transaction changes. */
export async function notifyAccountsSoon(tx: Tx, deps: Deps, accountIds: readonly string[]): Promise<void> {
  if (isMailEnabled(deps) && accountIds.length > 0)
    await queueChanges(
      tx,
      accountIds.map((id) => [id, 'Account']),
    )
}

/** Plans the digest job for the next 07:00 in Bangkok. */
export async function scheduleDigests(deps: Deps): Promise<void> {
  if (!isMailEnabled(deps)) return
  const now = Date.parse(deps.clock.now())
  const seven = Date.parse(startOfBangkokDay(instant(now))) + 7 * hour
  await scheduleJob(deps.db, {
    kind: digestJob,
    slot: digestJob,
    runAt: instant(now < seven ? seven : seven + 24 * hour),
  })
}
