import {listStepsOutOfOrder, type Violation} from '#core'
import type {Problem} from '#lib'
import type {Day} from '#thai'

type OriginDates = {[Name in 'receivedOn' | 'centreOn' | 'causeKnownOn']?: Day | null | undefined}

/** The Damrongtham centre receives a complaint, and an official learns of a grievance's cause, before the docket's receipt. */
export function listOriginViolations({receivedOn, centreOn, causeKnownOn}: OriginDates): Violation[] {
  const receipt = {day: receivedOn, label: 'docket.field.receivedOn', fields: []}
  return [
    {day: centreOn, label: 'intake.field.centreOn', fields: ['centreOn', 'originOn']},
    {day: causeKnownOn, label: 'grievance.field.causeKnownOn', fields: ['causeKnownOn', 'originOn']},
  ].flatMap((origin) => listStepsOutOfOrder(origin, receipt))
}

/** Reports at `field` that a form's dates break this part of the docket's invariant. */
export const listOriginProblems = (dates: OriginDates, field: string): Problem[] =>
  listOriginViolations(dates).map(({message}) => ({field, message}))
