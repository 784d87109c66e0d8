// Defines how an engagement is corrected: the values entered with its steps can be changed, and the last step can be
// withdrawn.

import type {Translate} from '#core'
import {engagementPath, engagementStateSequence} from './engagement.ts'
import type {EngagementState, EngagementTable} from './tables.ts'

/** Maps each engagement status, in workflow order, to the column with the date on which the status was reached. */
export const dateColumnByState = {
  notified: 'notifiedOn',
  'programme-approved': 'programmeApprovedOn',
  fieldwork: 'startedOn',
  'draft-report': 'fieldworkEndedOn',
  response: 'draftIssuedOn',
  'final-report': 'reportSubmittedOn',
  'follow-up': 'reportDecidedOn',
  closed: 'closedOn',
} as const

/** Derives an engagement's status from the step dates that are filled in. */
export const deriveStateFromDates = (row: EngagementTable): EngagementState =>
  engagementStateSequence(row).findLast(
    (state) => state !== 'planned' && state !== 'cancelled' && row[dateColumnByState[state]],
  ) ?? 'planned'

/**
 * The columns to clear when the letter that notified the agency of the audit is withdrawn. The work programme's
 * approval date is cleared too, because that approval takes effect only with the notice.
 */
const clearedNoticeColumns = {notifiedOn: null, noticeLetter: null, programmeApprovedOn: null}

/**
 * For each engagement status, the columns to clear when the step that led to it is undone. Submitting the report is not
 * listed, because that is undone by recalling the approval request.
 */
export const columnsClearedOnWithdrawal: Partial<Record<EngagementState, Partial<EngagementTable>>> = {
  notified: clearedNoticeColumns,
  'programme-approved': clearedNoticeColumns,
  fieldwork: {startedOn: null},
  'draft-report': {fieldworkEndedOn: null},
  response: {draftIssuedOn: null, responseDueOn: null},
  closed: {closedOn: null},
  cancelled: {cancelledOn: null, cancelReason: null},
}

export const engagementCorrectionMenu = ({id, state}: EngagementTable, t: Translate) =>
  ['correction', ...(state in columnsClearedOnWithdrawal ? ['mistake'] : [])].map((name) => ({
    label: t(`auditCorrection.engagement.${name}.title`),
    href: `${engagementPath(id)}/${name}`,
    icon: 'pencil',
  }))
