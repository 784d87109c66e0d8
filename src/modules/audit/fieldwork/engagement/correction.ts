// What can be put right in an engagement: what was typed with its steps, and the last step itself.

import type {Translate} from '#core'
import {engagementPath, pathOf} from './engagement.ts'
import type {EngagementState, EngagementTable} from './tables.ts'

/** The column that holds the day on which each state was entered, in their order. */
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

/** The state that its days show. */
export const stateByDays = (row: EngagementTable): EngagementState =>
  pathOf(row).findLast((state) => state !== 'planned' && state !== 'cancelled' && row[dayOfState[state]]) ?? 'planned'

// A signed programme takes effect with the notice, so the two are withdrawn together.
const unnotified = {notifiedOn: null, noticeLetter: null, programmeApprovedOn: null}

/** What withdrawing the last step clears. A report is recalled instead. */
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
