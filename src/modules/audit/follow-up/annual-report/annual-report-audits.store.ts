// What became of each audit that a year owed. Every count of audits in the annual report is taken from this list.
import type {Deps, Reader} from '#core'
import {deadlines} from '#modules/compliance'
import type {Day} from '#thai'
import {agencyColumns, withAgency} from '../../agency.store.ts'
import {isConsulting} from '../../fieldwork/engagement/engagement.ts'
import {editionsOfPlans, planOfYear} from '../../planning/plan/annual-audit-plan.store.ts'
import {itemsOf} from '../../planning/plan/plan-item.store.ts'
import type {AuditOutcome, Span} from './annual-report.ts'

export async function auditFigures(deps: Deps, db: Reader, span: Span, year: number) {
  const {items, dropped} = await planned(db, span, year)
  const all = await engagementsThen(deps, db, span, year)
  const own = all.filter(({fiscalYear}) => fiscalYear === year)
  const listed = [...items, ...dropped]
  const audits: AuditOutcome[] = [
    ...listed.flatMap((item): AuditOutcome[] => {
      const origin = items.includes(item) ? 'plan' : 'dropped'
      const its = own.filter(({planItemId}) => planItemId === item.lineageId).map(({line}) => line)
      const unbegun = {title: item.what, label: item.agencyName, outcome: 'notBegun', day: null} as const
      return (its.length > 0 ? its : [unbegun]).map((line) => ({...line, origin}))
    }),
    ...all
      .filter(({planItemId}) => !listed.some(({lineageId}) => lineageId === planItemId))
      .map(({line, fiscalYear}): AuditOutcome => ({...line, origin: fiscalYear === year ? 'special' : 'earlier'})),
  ]
  const opened = own.filter(
    ({line}) => !['notBegun', 'overdueNotBegun', 'notified', 'cancelled'].includes(line.outcome),
  )
  const submitted = all.filter((row) => !isConsulting(row) && (row.reportedOn ?? '') >= span.from)
  const overdue = all.filter(({line}) => ['overdue', 'overdueNotBegun'].includes(line.outcome))
  const ordered = all.filter(
    (row) => row.specialDueOn && (row.reportedOn || (overdue.includes(row) && row.missedOrder)),
  )
  return {
    audits,
    plannedItems: items.length,
    plannedDays: items.reduce((sum, {personDays}) => sum + personDays, 0),
    opened: opened.length,
    special: opened.filter(({planItemId}) => planItemId === null).length,
    reported: opened.filter(({reportedOn}) => reportedOn !== null).length,
    closed: opened.filter(({closedOn}) => closedOn !== null && closedOn <= span.asOf).length,
    submitted: submitted.length,
    inTime: submitted.filter(({reportedOn, due}) => (reportedOn ?? '') <= (due ?? '')).length,
    reportsOverdue: overdue.length,
    overdueByOrderOnly: overdue.filter(({missedLaw}) => !missedLaw).length,
    ordered: ordered.length,
    orderedInTime: ordered.filter(({missedOrder}) => !missedOrder).length,
  }
}

/** The plan in force on the day, and what amendments had taken out of it. An amendment after that day changes neither. */
async function planned(db: Reader, {unitId, asOf}: Span, year: number) {
  const plan = await planOfYear(db, unitId, year)
  const approved = (await editionsOfPlans(db, plan ? [plan.id] : [])).filter(({approvedOn}) => approvedOn !== null)
  const editions = approved.filter((each) => (each.approvedOn ?? '') <= asOf || each === approved.at(-1))
  const [items = [], ...earlier] = await Promise.all(editions.map(({id}) => itemsOf(db, id)))
  const dropped = new Map(earlier.flat().map((item) => [item.lineageId, item]))
  for (const {lineageId} of items) dropped.delete(lineageId)
  return {items, dropped: [...dropped.values()]}
}

/** Those of the year, and earlier ones that still owed their report when it began. */
async function engagementsThen(deps: Deps, db: Reader, {unitId, from, asOf}: Span, year: number) {
  const rows = await db
    .selectFrom('engagement')
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('engagement')
    .select(agencyColumns)
    .where('engagement.unitId', '=', unitId)
    .where('fiscalYear', '<=', year)
    .where((eb) =>
      eb('fiscalYear', '=', year).or(eb.fn.coalesce('reportSubmittedOn', 'cancelledOn', eb.val(from)), '>=', from),
    )
    .orderBy('fiscalYear', 'desc')
    .orderBy('engagement.number')
    .execute()
  const {dueOn} = await deadlines(deps, db, {report: 'comptroller-general/audit-report-within-two-months'})
  const then = (day: Day | null) => (day !== null && day <= asOf ? day : null)
  return rows.map(withAgency).map((row) => {
    const reportedOn = then(row.reportSubmittedOn)
    const facts = {fieldworkEndedOn: row.fieldworkEndedOn, reportSubmittedOn: reportedOn}
    const due = isConsulting(row) ? null : dueOn('report', facts)
    const isMissed = (day: Day | null) => day !== null && day <= asOf && day < (reportedOn ?? deps.clock.today())
    const [missed = null] = [due, row.specialDueOn].filter(isMissed).sort()
    const stages: [AuditOutcome['outcome'], Day | null][] = [
      ['cancelled', row.cancelledOn],
      [missed ? 'reportedLate' : 'reported', reportedOn],
      [then(row.startedOn) || isMissed(due) ? 'overdue' : 'overdueNotBegun', missed],
      ['begun', row.startedOn],
      ['notified', row.notifiedOn],
    ]
    const [outcome, day] = stages.find(([, on]) => then(on)) ?? (['notBegun', null] as const)
    const reason = outcome === 'cancelled' ? row.cancelReason : null
    const line = {title: row.title, label: row.agencyName, outcome, day, reason, specialDueOn: row.specialDueOn}
    return {...row, reportedOn, due, missedLaw: isMissed(due), missedOrder: isMissed(row.specialDueOn), line}
  })
}
