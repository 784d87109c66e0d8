// The date on which a work programme was really approved, for an audit that is typed in afterwards. The signature keeps
// the day on which it was given in Mukda.
import {type Ctx, field} from '#web'
import type {EngagementWithRelatedRecords} from './read-engagement.ts'

export const approvedOnField = field.actDay({
  label: 'engagement.form.start.approvedOn',
  help: 'engagement.form.start.approvedOnHelp',
  optional: true,
})

/** Asks for the date if the programme was signed after the audit's first scheduled day, or if the form was refused. */
export function buildApprovedOnWidgets({engagement, small}: EngagementWithRelatedRecords, ctx: Ctx) {
  const day = engagement.programmeApprovedOn
  const isAsked = day && (ctx.method === 'POST' || small.slot.some(({fromDay}) => fromDay && fromDay < day))
  return {approvedOn: isAsked ? {values: {day}} : null}
}

/** Returns the stated date of the programme's first approval, or null unless it precedes the signature in Mukda. */
export function findStatedApprovalDate({
  engagement,
  signOffs,
}: Pick<EngagementWithRelatedRecords, 'engagement' | 'signOffs'>) {
  const day = engagement.programmeApprovedOn
  const first = signOffs.find(({subject, role}) => subject === 'programme' && role === 'reviewer')
  return day && first && first.way !== 'paper' && day < first.signedOn ? day : null
}
