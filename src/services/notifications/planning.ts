// Schedules the notification jobs. A change only stores its records' ids; a job finds whom they concern.

import {type Deps, insertMany, type Listener} from '#core'
import {dayBegan, idPattern, newId} from '#lib'
import {planJob} from '#services/jobs'
import {hasMail} from '#services/mail'

/**
 * The job that notifies users after a change. Secret changes schedule it too, so its `-secret` suffix hides it from the
 * administrator.
 */
export const lookJob = 'notice.look-secret'
export const digestJob = 'notice.digest'

const hour = 3_600_000
const instant = (ms: number) => new Date(ms).toISOString()

/** Changes made within this time are gathered into one mail. */
const gatherMs = 30_000

/**
 * The maximum number of changed records noted per transaction. For further records, people without a role in the office
 * are notified the next morning.
 */
const mostRecords = 100

const changesNothing = /\.(viewed|read|revealed|exported|printed|downloaded)$/
const concernsNobody = ['SignIn', 'Account', 'NoticeChoice']

export const noteChanges = (deps: Deps): Listener => ({
  async listen({db, now}, events) {
    if (!hasMail(deps)) return
    const records = new Map<string, string>()
    for (const {type, subject, subjectId} of events)
      if (records.size < mostRecords && idPattern.test(subjectId))
        if (!changesNothing.test(type) && !concernsNobody.includes(subject)) records.set(subjectId, subject)
    if (records.size === 0) return
    const rows = [...records].map(([subjectId, subject]) => ({id: newId(), subject, subjectId}))
    await insertMany(db, 'noticeChange', rows)
    await planJob(db, {kind: lookJob, slot: lookJob, runAt: instant(Date.parse(now) + gatherMs)})
  },
})

/** Plans the digest job for the next 07:00 in Bangkok. */
export async function planDigests(deps: Deps): Promise<void> {
  if (!hasMail(deps)) return
  const now = Date.parse(deps.clock.now())
  const seven = Date.parse(dayBegan(instant(now))) + 7 * hour
  await planJob(deps.db, {kind: digestJob, slot: digestJob, runAt: instant(now < seven ? seven : seven + 24 * hour)})
}
