// Stores whether an annual plan continues or drops each unfinished audit from earlier years. A continued audit becomes
// a plan item with the original's `lineageId`, which keeps it linked to the same engagement. A dropped audit gets a
// `planDrop` row. Either decision applies only while that edition of the plan is in force.
import {type Reader, translator, withEvents} from '#core'
import {type Day, fiscalYearStart} from '#thai'
import {agencyColumns, withAgencyName} from '../../agency.store.ts'
import {engagementLineageId} from '../../fieldwork/engagement/engagement.ts'
import {annualPlanEventOptions, findAnnualPlanByYear, listAnnualPlanEditions} from './annual-audit-plan.store.ts'
import {type CarryOverOutcome, fiscalYearBeingPlanned} from './annual-audit-plan.ts'
import {listApprovedPlanItems, listPlanEditionItems} from './plan-item.store.ts'

export const droppedAuditRecords = withEvents('planDrop', {
  ...annualPlanEventOptions,
  own: [],
  as: {fromYear: 'fiscalYear'},
  known: ['what'],
  // The `reason` column is left out of the changes logged in the audit trail, because the same text is logged as the
  // event's reason.
  unlogged: ['editionId', 'lineageId', 'reason'],
})

export async function listDroppedAudits(db: Reader, editionId: string) {
  const rows = await db
    .selectFrom('planDrop')
    .innerJoin('unit as agency', 'agency.id', 'planDrop.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('planDrop')
    .select(agencyColumns)
    .where('planDrop.editionId', '=', editionId)
    .orderBy('planDrop.id')
    .execute()
  return rows.map(withAgencyName)
}

export type DroppedAuditRow = Awaited<ReturnType<typeof listDroppedAudits>>[number]

export async function isAuditDropped(db: Reader, lineageId: string): Promise<boolean> {
  const row = await db
    .selectFrom('planDrop')
    .innerJoin('planEdition', 'planEdition.id', 'planDrop.editionId')
    .select('planDrop.id')
    .where('planDrop.lineageId', '=', lineageId)
    .where('planEdition.state', '=', 'approved')
    .executeTakeFirst()
  return row !== undefined
}

/**
 * Loads what a year's approved plan decided about unfinished earlier audits: to carry each over or drop it. The key is
 * the lineage ID, which identifies an audit across plans. A decision's date is the approval date of the first edition
 * that contained it.
 */
export async function loadCarryOverOutcomes(
  db: Reader,
  unitId: string,
  year: number,
): Promise<Map<string, CarryOverOutcome>> {
  const plan = await findAnnualPlanByYear(db, unitId, year)
  let outcomes = new Map<string, CarryOverOutcome>()
  for (const {id, approvedOn} of (await listAnnualPlanEditions(db, plan ? [plan.id] : [])).toReversed()) {
    if (approvedOn === null) continue
    const toOutcomeEntry = (
      lineageId: string,
      outcome: CarryOverOutcome['outcome'],
      reason: string,
    ): [string, CarryOverOutcome] => {
      const before = outcomes.get(lineageId)
      return [lineageId, {outcome, reason, year, day: before?.outcome === outcome ? before.day : approvedOn}]
    }
    const carried = (await listPlanEditionItems(db, id)).filter(({carriedFromYear}) => carriedFromYear !== null)
    outcomes = new Map([
      ...carried.map(({lineageId, why}) => toOutcomeEntry(lineageId, 'carried', why ?? '')),
      ...(await listDroppedAudits(db, id)).map(({lineageId, reason}) => toOutcomeEntry(lineageId, 'dropped', reason)),
    ])
  }
  return outcomes
}

/**
 * Lists the audit unit's engagements for the given `lineageIds`, each of which identifies one audit across plans. Also
 * lists open engagements from before `beforeYear` whose report has not been submitted. Cancelled engagements come last.
 */
export async function listEngagementsByLineage(db: Reader, unitId: string, lineageIds: string[], beforeYear = 0) {
  const rows = await db
    .selectFrom('engagement')
    .innerJoin('unit as agency', 'agency.id', 'engagement.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('engagement')
    .select(agencyColumns)
    .where('engagement.unitId', '=', unitId)
    .where((where) =>
      where.or([
        where(where.fn.coalesce('engagement.planItemId', 'engagement.id'), 'in', ['', ...lineageIds]),
        where('engagement.fiscalYear', '<', beforeYear)
          .and('engagement.reportSubmittedOn', 'is', null)
          .and('engagement.state', 'not in', ['closed', 'cancelled']),
      ]),
    )
    .orderBy('engagement.id')
    .execute()
  return rows.map(withAgencyName).sort((a, b) => Number(a.state === 'cancelled') - Number(b.state === 'cancelled'))
}

/**
 * Lists the audits that a year's plan must carry over or drop, including those already decided: last year's items and
 * all earlier engagements without a submitted report. The list is empty until planning for that year begins.
 */
export async function listUnfinishedAudits(db: Reader, unitId: string, year: number, today: Day) {
  if (year > fiscalYearBeingPlanned(today)) return []
  const plan = await findAnnualPlanByYear(db, unitId, year)
  const editions = await listAnnualPlanEditions(db, plan ? [plan.id] : [])
  // Prefer an edition of the annual plan that was not rejected. This matches how a new edition chooses the edition to
  // copy from.
  const edition = editions.find(({state}) => state !== 'rejected') ?? editions[0]
  const planned = edition ? await listPlanEditionItems(db, edition.id) : []
  const carriedItems = planned.filter(({carriedFromYear}) => carriedFromYear !== null)
  const dropRows = edition ? await listDroppedAudits(db, edition.id) : []
  const inForce = editions.find((each) => each.state === 'approved' && each !== edition)
  const earlierDrops = inForce ? await listDroppedAudits(db, inForce.id) : []
  const lastItems = await listApprovedPlanItems(db, unitId, year - 1)
  const named = [...lastItems, ...carriedItems, ...dropRows].map(({lineageId}) => lineageId)
  const opened = await listEngagementsByLineage(db, unitId, named, year)
  return [...new Set([...named, ...opened.map(engagementLineageId)])].flatMap((id) => {
    const own = <Row extends {lineageId: string}>(rows: Row[]) => rows.find(({lineageId}) => lineageId === id)
    const decision = {carried: own(carriedItems), drop: own(dropRows)}
    const item = own(lastItems)
    const engagement = opened.find((each) => engagementLineageId(each) === id)
    const reportedOn = engagement?.reportSubmittedOn ?? null
    const isDecided = Boolean(decision.carried ?? decision.drop)
    const source = item ?? (engagement && {...engagement, what: engagement.title}) ?? decision.carried ?? decision.drop
    if (!source || (reportedOn && !isDecided)) return []
    const {what, agencyId, agencyName} = source
    const endedOn = (engagement?.cancelledOn ? null : engagement?.fieldworkEndedOn) ?? reportedOn
    // Decide whether a cancelled engagement counts as finished. A planned audit does not, because the plan still
    // requires it. An unplanned audit does, unless the approved plan dropped it; that decision can still be reversed.
    const isDropInForce = own(edition?.state === 'approved' ? dropRows : earlierDrops) !== undefined
    const cancelledOn = engagement?.id === id && !isDropInForce ? engagement.cancelledOn : null
    const overOn = reportedOn !== null && reportedOn < fiscalYearStart(year) ? reportedOn : cancelledOn
    // The plan either drops an unfinished audit or carries it over to the new year, and events can overtake that
    // decision. Dropping is outdated once the audit's fieldwork ends. Carrying over is outdated if the audit is
    // cancelled, or is reported before the new year starts.
    const outdatedOn = decision.drop ? endedOn : decision.carried ? overOn : null
    const fromYear = item || !engagement ? year - 1 : engagement.fiscalYear
    const status = {isDecided, isFieldworkOver: endedOn !== null, isCancelled: cancelledOn !== null, outdatedOn}
    return [{id, what, agencyId, agencyName, fromYear, item, engagement, ...decision, ...status}]
  })
}

export type UnfinishedAudit = Awaited<ReturnType<typeof listUnfinishedAudits>>[number]

/**
 * Returns the name under which a plan lists an unfinished audit. An unplanned audit is named by number, because its
 * title may name a suspect and the plan is kept longer than the audit's file.
 */
export const formatUnfinishedAuditName = ({what, engagement}: UnfinishedAudit): string =>
  engagement?.planItemId === null
    ? translator('th')('carryOver.special', {number: engagement.number, year: engagement.fiscalYear})
    : what
