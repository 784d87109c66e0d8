// The editions of a charter or plan are approved in their order, and it is published and reviewed after its approval.
import {type DatedStep, defineInvariant, listStepsOutOfOrder} from '#core'
import {invalid} from '#lib'
import type {Day} from '#thai'
import {loadAnnualPlanDates, loadCharterDates, loadLongTermPlanDates} from './approval-dates.store.ts'

type Edition = {id: string; approvedOn: Day | null}
type WithEditions = {id: string; editions: Edition[]}
type Published = {publishedOn: Day | null}

const approval = (day: Day | null | undefined): DatedStep => ({day, label: 'audit.approvedOn', fields: ['doneOn']})
const publication = ({publishedOn}: Published) => ({
  day: publishedOn,
  label: 'audit.publishedOn',
  fields: ['publishedOn'],
})

/** Checks each approved edition against the one before it. With `ownId`, only the pairs with that edition count. */
const checkEditions = (editions: Edition[], ownId?: string) =>
  editions
    .filter(({approvedOn}) => approvedOn)
    .flatMap((later, at, approved) => {
      const earlier = approved[at - 1]
      if (!earlier || (ownId && earlier.id !== ownId && later.id !== ownId)) return []
      const before = {...approval(earlier.approvedOn), id: earlier.id, label: 'audit.previousApprovedOn'}
      return listStepsOutOfOrder(before, {...approval(later.approvedOn), id: later.id})
    })

export const charterDateOrder = defineInvariant({
  name: 'audit.charter',
  record: 'AuditCharter',
  table: 'auditCharter',
  correctedBy: 'propose',
  load: loadCharterDates,
  check: (charter: Edition & WithEditions & Published & {reviews: {id: string; reviewedOn: Day}[]}) => [
    ...checkEditions(charter.editions, charter.id),
    ...[
      publication(charter),
      ...charter.reviews.map(({id, reviewedOn: day}) => ({
        id,
        day,
        label: 'audit.charter.reviewedOn',
        fields: ['reviewedOn'],
      })),
    ].flatMap((later) => listStepsOutOfOrder(approval(charter.approvedOn), later)),
  ],
})

export const longTermPlanDateOrder = defineInvariant({
  name: 'audit.long-term-plan',
  record: 'LongTermAuditPlan',
  table: 'longTermAuditPlan',
  correctedBy: 'propose',
  load: loadLongTermPlanDates,
  check: ({id, editions}: WithEditions) => checkEditions(editions, id),
})

export const annualPlanDateOrder = defineInvariant({
  name: 'audit.annual-plan',
  record: 'AnnualAuditPlan',
  table: 'annualAuditPlan',
  correctedBy: 'propose',
  load: loadAnnualPlanDates,
  check: (plan: WithEditions & Published) => [
    ...checkEditions(plan.editions),
    ...listStepsOutOfOrder(approval(plan.editions.find(({approvedOn}) => approvedOn)?.approvedOn), publication(plan)),
  ],
})

/**
 * Checks the date of an approval from paper as it is entered, because it may take effect only after a second person's check.
 * @param latestFirst the document's editions
 * @throws Refusal invalid at `doneOn`
 */
export function assertApprovalFits(id: string, approvedOn: Day, latestFirst: readonly Edition[]): void {
  const editions = latestFirst.toReversed().map((edition) => (edition.id === id ? {id, approvedOn} : edition))
  const problems = longTermPlanDateOrder.listProblems(approvedOn, {id, editions})
  if (problems.length > 0) throw invalid(problems)
}

/** Lists the error of a form that records an approval together with its publication. */
export const listPublicationProblems = (approvedOn: Day, publishedOn: Day) =>
  annualPlanDateOrder.listProblems(publishedOn, {id: '', publishedOn, editions: [{id: '', approvedOn}]})
