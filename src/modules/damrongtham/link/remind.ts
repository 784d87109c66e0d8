// The nightly job that reminds agencies that have not responded to a referral.

import {type Deps, type Tx, transact} from '#core'
import {archiveIssued} from '#services/documents'
import type {JobRunner} from '#services/jobs'
import type {Day} from '#thai'
import {takeLetterNumber} from '../letter-number.ts'
import {type LinkClock, linkClock} from './clock.ts'
import {followAgencies} from './follow.ts'
import {reminderForm} from './letter.paper.ts'
import {awaitedLinks, entriesOf} from './link.store.ts'
import {linkSubject} from './link.ts'
import {enter, lockLink} from './lock.ts'
import type {LinkTable} from './tables.ts'

function isOwed(clock: LinkClock, {lastNewsOn, reminders}: Pick<LinkTable, 'lastNewsOn' | 'reminders'>, today: Day) {
  const day = clock.nextReminder(lastNewsOn, reminders)
  return day !== null && day <= today
}

/**
 * Issues every reminder that is due for a referral, including those missed on nights when the job did not run.
 * @returns the number of reminders issued
 */
export async function remind(tx: Tx, deps: Deps, clock: LinkClock, id: string): Promise<number> {
  for (let input = 0; ; input += 1) {
    const {link} = await lockLink(tx, id)
    if (link.state !== 'sent' || !isOwed(clock, link, tx.today)) return input
    const nth = (await entriesOf(tx.db, [id])).filter(({kind}) => kind === 'reminder').length + 1
    const holder = {subject: linkSubject, subjectId: id, label: 'หนังสือติดตามผลของศูนย์ดำรงธรรม'}
    const letter = await takeLetterNumber(tx, deps, link.unitId, holder)
    const reminder = {kind: 'reminder', nth, dueOn: link.dueOn, letter} as const
    const entryId = await enter(tx, link, reminder, {reminders: link.reminders + 1})
    await archiveIssued(tx, deps, reminderForm, entryId, {on: tx.today})
  }
}

export const remindNightly: JobRunner = async (deps, {caller, signal}) => {
  await transact(deps, caller, followAgencies)
  const clock = await linkClock(deps, deps.db)
  let reminded = 0
  for (const link of await awaitedLinks(deps.db)) {
    if (signal.aborted) return null
    if (isOwed(clock, link, deps.clock.today()))
      reminded += await transact(deps, caller, (tx) => remind(tx, deps, clock, link.id))
  }
  return {reminded}
}
