import type {ReminderKind} from '#services/reminders'
import {agencyFindingPath} from '../auditee/notice.ts'
import {type FollowUpFindingRow, listPermittedFindings} from './follow-up/follow-up.store.ts'
import {awaitsCorrectiveAction} from './follow-up/follow-up.ts'
import {agencyResponseDueOn} from './others/others.ts'

/**
 * Everybody who answers for the agency is reminded. Reminding only its head would show the auditors that a response
 * awaits confirmation, which is internal to the agency.
 */
export const findingReminder: ReminderKind<FollowUpFindingRow> = {
  listOwed: async ({db}, {ability}, ids) =>
    (await listPermittedFindings(db, ability, 'answer', ids)).filter(awaitsCorrectiveAction),
  describe: async (row) => ({
    name: row.title,
    href: agencyFindingPath(row.id),
    dueOn: row.state === 'issued' ? agencyResponseDueOn(row) : row.dueOn,
  }),
}
