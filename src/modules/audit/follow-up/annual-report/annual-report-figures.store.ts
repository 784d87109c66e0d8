import {type Deps, type Reader, translator} from '#core'
import {pluckIds} from '#lib'
import {loadRuleDeadlines} from '#modules/compliance'
import {listUnitStaff, withNamesOnDate} from '#modules/personnel'
import {readUnitStatus} from '#services/handover'
import {type Day, daysBetween, fiscalYearEnd, fiscalYearStart, fullName} from '#thai'
import {selectAgencyColumnsAsOf, withAgencyName} from '../../agency.store.ts'
import {hasDestroyedEngagements} from '../../disposal/gap.store.ts'
import {
  listEngagementAgencies,
  loadRoundAgencyIds,
  withAgencyNamesAsOf,
} from '../../fieldwork/agency/engagement-agency.store.ts'
import {joinAgencyNames} from '../../fieldwork/agency/engagement-agency.ts'
import {engagementLineageId, isConsulting} from '../../fieldwork/engagement/engagement.ts'
import {loadAuditorRecords} from '../../planning/auditor/auditor.store.ts'
import {findAnnualPlanByYear, listAnnualPlanEditions} from '../../planning/plan/annual-audit-plan.store.ts'
import {loadCarryOverOutcomes} from '../../planning/plan/carry-over.store.ts'
import {listPlanEditionItems} from '../../planning/plan/plan-item.store.ts'
import {listFindingDebts} from '../finding/balance.ts'
import {loadFindingsAsOfDate, readPeriodBalances} from '../finding/opening-balance.store.ts'
import {loadSeverityLevels} from '../finding/severity.ts'
import {loadTortTotals} from '../tort/tort-totals.store.ts'
import {findPreviousYearEndBalance} from './annual-report.store.ts'
import {
  type AnnualAuditFigures,
  type AnnualReportPeriod,
  type AuditOutcome,
  findingAgeBand,
  findingAgeBands,
  type LabelledCount,
} from './annual-report.ts'

/**
 * Lists the outcome of each audit that was due in a fiscal year. All of the annual report's audit counts are derived
 * from this list.
 */
async function auditFigures(deps: Deps, db: Reader, span: AnnualReportPeriod, year: number) {
  const {items, dropped} = await loadPlanItemsAsOf(db, span, year)
  const listed = [...items, ...dropped]
  const lineageIds = listed.map(({lineageId}) => lineageId)
  const found = await loadEngagementsAsOf(deps, db, span, year, lineageIds)
  // Exclude an audit that was carried over into this year's plan but whose report was then submitted before this year
  // began.
  const all = found.filter((row) => row.fiscalYear === year || (row.reportedOn ?? span.from) >= span.from)
  const own = all.filter((row) => row.fiscalYear === year || lineageIds.includes(engagementLineageId(row)))
  const fates = await loadCarryOverOutcomes(db, span.unitId, year + 1)
  function outcomeOf(line: Omit<AuditOutcome, 'origin'>, origin: AuditOutcome['origin'], id: string): AuditOutcome {
    // Cancelling an unplanned engagement ends the audit for good. Cancelling a planned one does not, because the annual
    // plan still requires that audit.
    const hasEnded = line.outcome === 'cancelled' && found.some((row) => row.id === id)
    const fate =
      line.outcome.startsWith('reported') || (hasEnded && fates.get(id)?.outcome === 'carried')
        ? undefined
        : fates.get(id)
    return {...line, origin, ...(fate && {fate: fate.reason === line.reason ? {...fate, reason: ''} : fate})}
  }
  const audits: AuditOutcome[] = [
    ...listed.flatMap((item) => {
      const origin = items.includes(item) ? (item.carriedFromYear ? 'carried' : 'plan') : 'dropped'
      const its = found.filter((row) => engagementLineageId(row) === item.lineageId).map(({line}) => line)
      const unbegun = {title: item.what, label: joinAgencyNames(item.agencies), outcome: 'notBegun', day: null} as const
      return (its.length > 0 ? its : [unbegun]).map((line) => outcomeOf(line, origin, item.lineageId))
    }),
    ...all
      .filter((row) => !lineageIds.includes(engagementLineageId(row)))
      .map((row) => outcomeOf(row.line, row.fiscalYear === year ? 'special' : 'earlier', engagementLineageId(row))),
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
    special: opened.filter(({planItemId, fiscalYear}) => planItemId === null && fiscalYear === year).length,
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

/**
 * Loads the items of the annual plan in force on `asOf`, and the items that amendments had dropped by then. Later
 * amendments are ignored.
 */
async function loadPlanItemsAsOf(db: Reader, {unitId, asOf}: AnnualReportPeriod, year: number) {
  const plan = await findAnnualPlanByYear(db, unitId, year)
  const approved = (await listAnnualPlanEditions(db, plan ? [plan.id] : [])).filter(
    ({approvedOn}) => approvedOn !== null,
  )
  const editions = approved.filter((each) => (each.approvedOn ?? '') <= asOf || each === approved.at(-1))
  const [items = [], ...earlier] = await Promise.all(editions.map(({id}) => listPlanEditionItems(db, id)))
  const dropped = new Map(earlier.flat().map((item) => [item.lineageId, item]))
  for (const {lineageId} of items) dropped.delete(lineageId)
  return {items, dropped: [...dropped.values()]}
}

/**
 * Loads, with their outcomes as of `asOf`: the year's engagements, earlier engagements still unreported when the year
 * began, and any engagement that started an item of the year's plan.
 */
async function loadEngagementsAsOf(
  deps: Deps,
  db: Reader,
  {unitId, from, asOf}: AnnualReportPeriod,
  year: number,
  lineageIds: string[],
) {
  const rows = await db
    .selectFrom('engagement')
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('engagement')
    .select(selectAgencyColumnsAsOf(asOf))
    .where('engagement.unitId', '=', unitId)
    .where((eb) =>
      eb.or([
        eb('fiscalYear', '=', year),
        eb('engagement.id', 'in', ['', ...lineageIds]),
        eb('fiscalYear', '<', year).and(eb.fn.coalesce('reportSubmittedOn', 'cancelledOn', eb.val(from)), '>=', from),
        eb(eb.fn.coalesce('planItemId', 'engagement.id'), 'in', ['', ...lineageIds])
          .and('startedOn', '<=', asOf)
          .and('cancelledOn', 'is', null),
      ]),
    )
    .orderBy('fiscalYear', 'desc')
    .orderBy('engagement.number')
    .execute()
  const {dueOn} = await loadRuleDeadlines(deps, db, {report: 'comptroller-general/audit-report-within-two-months'})
  const then = (day: Day | null) => (day !== null && day <= asOf ? day : null)
  const rounds = await loadRoundAgencyIds(db)
  const named = await Array.fromAsync(rows.map(withAgencyName), async (row) => {
    if (!rounds.has(row.id)) return row
    const withdrawn = (await listEngagementAgencies(db, row.id)).filter(({withdrawnOn}) => withdrawnOn)
    const {agencyName} = await withAgencyNamesAsOf(db, row, asOf)
    return {
      ...row,
      agencyName: withdrawn.length > 0 ? `${agencyName} (งดตรวจ${joinAgencyNames(withdrawn)})` : agencyName,
    }
  })
  return named.map((row) => {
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

/**
 * Calculates the annual report's figures for a unit's fiscal year. The number of queries does not grow with the amount
 * of work.
 */
export async function calculateAnnualAuditFigures(
  deps: Deps,
  db: Reader,
  unitId: string,
  year: number,
  today: Day,
): Promise<AnnualAuditFigures> {
  const end = fiscalYearEnd(year)
  const span = {unitId, from: fiscalYearStart(year), asOf: today < end ? today : end}
  return {
    asOf: span.asOf,
    ...((await hasDestroyedEngagements(db, span)) && {gap: true as const}),
    ...(await auditFigures(deps, db, span, year)),
    ...(await findingFigures(db, span)),
    ...(await workFigures(db, span)),
    training: await trainingFigures(db, span),
    unitStatus: await readUnitStatus(deps, db, {unitId, day: span.asOf, t: translator('th')}),
  }
}

async function findingFigures(db: Reader, span: AnnualReportPeriod) {
  const {from, asOf} = span
  const all = await loadFindingsAsOfDate(db, span.unitId, asOf)
  const issued = all.filter(({source, issuedOn}) => source === 'own' && (issuedOn ?? '') >= from)
  const open = all.filter(({closedOn}) => closedOn === null)
  const aged = Map.groupBy(open, ({issuedOn}) => findingAgeBand(daysBetween(issuedOn ?? asOf, asOf)))
  const sum = (part: 'damage' | 'wronglyPaid' | 'toReturn' | 'returned' | 'recovered') =>
    issued.reduce((total, row) => total + Number(row[part] ?? 0), 0)
  return {
    issued: issued.length,
    implemented: issued.filter(({verifiedOn, closureVerified}) => verifiedOn || closureVerified).length,
    open: open.length,
    balances: await readPeriodBalances(db, span, await findPreviousYearEndBalance(db, span.unitId, from)),
    openOfOthers: open.filter(({source}) => source !== 'own').length,
    openVerified: open.filter(({verifiedOn}) => verifiedOn).length,
    unreturned: listFindingDebts(all),
    tort: await loadTortTotals(db, span.unitId, asOf, all),
    bySeverity: sortBySeverity(countByLabel(issued.map(({severity}) => severity)), await loadSeverityLevels(db, asOf)),
    byAgency: countByLabel(issued.map(({agencyName}) => agencyName)),
    ages: findingAgeBands.map((label) => ({label, count: aged.get(label)?.length ?? 0})),
    damage: sum('damage'),
    wronglyPaid: sum('wronglyPaid'),
    toReturn: sum('toReturn'),
    returned: sum('returned') + sum('recovered'),
  }
}

/** Counts how often each label occurs, most frequent first. */
const countByLabel = (labels: string[]): LabelledCount[] =>
  [...Map.groupBy(labels, (word) => word)]
    .map(([label, some]) => ({label, count: some.length}))
    .sort((a, b) => b.count - a.count || (a.label < b.label ? -1 : 1))

/** Sorts counts by severity, most severe first. A severity that is no longer in the office's list comes last. */
const sortBySeverity = (counts: LabelledCount[], severities: readonly string[]): LabelledCount[] => {
  const rank = ({label}: LabelledCount) => (severities.includes(label) ? severities.indexOf(label) : severities.length)
  return counts.toSorted((a, b) => rank(a) - rank(b))
}

async function workFigures(db: Reader, {unitId, from, asOf}: AnnualReportPeriod) {
  const {minutes} = await db
    .selectFrom('workHours')
    .select(({fn}) => fn.sum<number | null>('minutes').as('minutes'))
    .where('unitId', '=', unitId)
    .where('workedOn', '>=', from)
    .where('workedOn', '<=', asOf)
    .executeTakeFirstOrThrow()
  const reviews = await db
    .selectFrom('signOff')
    .select(['way', ({fn}) => fn.countAll<number>().as('count')])
    .where('unitId', '=', unitId)
    .where('role', '=', 'reviewer')
    .where('signedOn', '>=', from)
    .where('signedOn', '<=', asOf)
    .groupBy('way')
    .execute()
  const of = (method: string) => Number(reviews.find((row) => row.way === method)?.count ?? 0)
  return {
    minutes: Number(minutes ?? 0),
    colleagueReviews: of('colleague'),
    peerReviews: of('peer'),
    secondLooks: of('second-look'),
  }
}

async function trainingFigures(db: Reader, {unitId, from, asOf}: AnnualReportPeriod) {
  const people = await withNamesOnDate(db, await listUnitStaff(db, [unitId], asOf), asOf, ({id}) => id)
  const {trainings} = await loadAuditorRecords(db, pluckIds(people))
  return people.map((row) => ({
    label: fullName(row),
    minutes: trainings
      .filter(({officialId, heldOn}) => officialId === row.id && from <= heldOn && heldOn <= asOf)
      .reduce((sum, each) => sum + each.minutes, 0),
  }))
}
