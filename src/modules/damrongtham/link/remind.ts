// The nightly job that reminds agencies that have not responded to a referral.

import {type Deps, type Tx, transact} from '#core'
import {archiveIssuedDocument} from '#services/documents'
import type {JobRunner} from '#services/jobs'
import type {Day} from '#thai'
import {allocateOutgoingLetterNumber} from '../letter-number.ts'
import {loadReferralDeadlines, type ReferralDeadlines} from './clock.ts'
import {referralReminderTemplate} from './letter.paper.ts'
import {listReferralEntries, listUnansweredReferrals} from './link.store.ts'
import {referralSubject} from './link.ts'
import {addReferralEntry, lockReferral} from './lock.ts'
import {reassignClosedAgencyReferrals} from './sync.ts'
import type {ReferralTable} from './tables.ts'

function isReminderDue(
  clock: ReferralDeadlines,
  {lastNewsOn, reminders}: Pick<ReferralTable, 'lastNewsOn' | 'reminders'>,
  today: Day,
) {
  const day = clock.nextReminder(lastNewsOn, reminders)
  return day !== null && day <= today
}

/**
 * Issues every reminder that is due for a referral, including those missed on nights when the job did not run.
 * @returns the number of reminders issued
 */
export async function issueDueReferralReminders(
  tx: Tx,
  deps: Deps,
  clock: ReferralDeadlines,
  id: string,
): Promise<number> {
  for (let issuedCount = 0; ; issuedCount += 1) {
    const {link} = await lockReferral(tx, id)
    if (link.state !== 'sent' || !isReminderDue(clock, link, tx.today)) return issuedCount
    const nth = (await listReferralEntries(tx.db, [id])).filter(({kind}) => kind === 'reminder').length + 1
    const holder = {subject: referralSubject, subjectId: id, label: 'หนังสือติดตามผลของศูนย์ดำรงธรรม'}
    const letter = await allocateOutgoingLetterNumber(tx, deps, link.unitId, holder)
    const reminder = {kind: 'reminder', nth, dueOn: link.dueOn, letter} as const
    const entryId = await addReferralEntry(tx, link, reminder, {reminders: link.reminders + 1})
    const draft = {kind: referralReminderTemplate.name, subjectId: id}
    await archiveIssuedDocument(tx, deps, referralReminderTemplate, entryId, {on: tx.today, draft})
  }
}

export const remindAgenciesNightly: JobRunner = async (deps, {caller, signal}) => {
  await transact(deps, caller, reassignClosedAgencyReferrals)
  const clock = await loadReferralDeadlines(deps, deps.db)
  let reminded = 0
  for (const link of await listUnansweredReferrals(deps.db)) {
    if (signal.aborted) return null
    if (isReminderDue(clock, link, deps.clock.today()))
      reminded += await transact(deps, caller, (tx) => issueDueReferralReminders(tx, deps, clock, link.id))
  }
  return {reminded}
}
