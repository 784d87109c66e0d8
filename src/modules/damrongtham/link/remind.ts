// The nightly job that reminds agencies that have not responded to a referral.

import {type Deps, type Tx, transact} from '#core'
import {archiveIssuedDocument} from '#services/documents'
import type {JobRunner} from '#services/jobs'
import type {Day} from '#thai'
import {takeLetterNumber} from '../letter-number.ts'
import {type LinkDeadlines, loadLinkDeadlines} from './clock.ts'
import {linkReminderTemplate} from './letter.paper.ts'
import {listLinkEntries, listUnansweredLinks} from './link.store.ts'
import {linkSubject} from './link.ts'
import {addLinkEntry, lockLink} from './lock.ts'
import {reassignClosedAgencyLinks} from './sync.ts'
import type {LinkTable} from './tables.ts'

function isReminderDue(
  clock: LinkDeadlines,
  {lastNewsOn, reminders}: Pick<LinkTable, 'lastNewsOn' | 'reminders'>,
  today: Day,
) {
  const day = clock.nextReminder(lastNewsOn, reminders)
  return day !== null && day <= today
}

/**
 * Issues every reminder that is due for a referral, including those missed on nights when the job did not run.
 * @returns the number of reminders issued
 */
export async function issueDueLinkReminders(tx: Tx, deps: Deps, clock: LinkDeadlines, id: string): Promise<number> {
  for (let issuedCount = 0; ; issuedCount += 1) {
    const {link} = await lockLink(tx, id)
    if (link.state !== 'sent' || !isReminderDue(clock, link, tx.today)) return issuedCount
    const nth = (await listLinkEntries(tx.db, [id])).filter(({kind}) => kind === 'reminder').length + 1
    const holder = {subject: linkSubject, subjectId: id, label: 'หนังสือติดตามผลของศูนย์ดำรงธรรม'}
    const letter = await takeLetterNumber(tx, deps, link.unitId, holder)
    const reminder = {kind: 'reminder', nth, dueOn: link.dueOn, letter} as const
    const entryId = await addLinkEntry(tx, link, reminder, {reminders: link.reminders + 1})
    await archiveIssuedDocument(tx, deps, linkReminderTemplate, entryId, {on: tx.today})
  }
}

export const remindAgenciesNightly: JobRunner = async (deps, {caller, signal}) => {
  await transact(deps, caller, reassignClosedAgencyLinks)
  const clock = await loadLinkDeadlines(deps, deps.db)
  let reminded = 0
  for (const link of await listUnansweredLinks(deps.db)) {
    if (signal.aborted) return null
    if (isReminderDue(clock, link, deps.clock.today()))
      reminded += await transact(deps, caller, (tx) => issueDueLinkReminders(tx, deps, clock, link.id))
  }
  return {reminded}
}
