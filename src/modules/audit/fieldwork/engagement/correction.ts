// Defines how an engagement is corrected: the values entered with its steps can be changed, and the last step can be
// withdrawn.

import type {Translate} from '#core'
import {engagementPath, pathOf} from './engagement.ts'
import type {EngagementState, EngagementTable} from './tables.ts'

/** Maps each engagement status, in workflow order, to the column with the date on which the status was reached. */
export const dayOfState = {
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
export const stateByDays = (row: EngagementTable): EngagementState =>
  pathOf(row).findLast((state) => state !== 'planned' && state !== 'cancelled' && row[dayOfState[state]]) ?? 'planned'

/**
 * The columns cleared when the notice is withdrawn. A signed work programme takes effect with the notice, so its
 * approval is cleared too.
 */
const unnotified = {notifiedOn: null, noticeLetter: null, programmeApprovedOn: null}

/**
 * For each status, the columns that are cleared when the last step is withdrawn. A submitted report has no entry,
 * because it is recalled instead.
 */
export const clearedFrom: Partial<Record<EngagementState, Partial<EngagementTable>>> = {
  notified: unnotified,
  'programme-approved': unnotified,
  fieldwork: {startedOn: null},
  'draft-report': {fieldworkEndedOn: null},
  response: {draftIssuedOn: null, responseDueOn: null},
  closed: {closedOn: null},
  cancelled: {cancelledOn: null, cancelReason: null},
}

export const correctionMenu = ({id, state}: EngagementTable, t: Translate) =>
  ['correction', ...(state in clearedFrom ? ['mistake'] : [])].map((name) => ({
    label: t(`auditCorrection.engagement.${name}.title`),
    href: `${engagementPath(id)}/${name}`,
    icon: 'pencil',
  }))
