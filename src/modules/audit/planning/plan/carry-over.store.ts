// What a plan does with the audits that earlier years left unfinished. A carried audit is an item that keeps its
// lineage, and so its engagement; a dropped one is a row of the edition. Both hold only while that edition is in force.
import {type Reader, translator, withEvents} from '#core'
import {type Day, fiscalYearStart} from '#thai'
import {agencyColumns, withAgency} from '../../agency.store.ts'
import {planLineageOf} from '../../fieldwork/engagement/engagement.ts'
import {editionsOfPlans, eventOptions, planOfYear} from './annual-audit-plan.store.ts'
import {type Fate, yearPlanned} from './annual-audit-plan.ts'
import {itemsInForce, itemsOf} from './plan-item.store.ts'

export const drops = withEvents('planDrop', {
  ...eventOptions,
  own: [],
  as: {fromYear: 'fiscalYear'},
  known: ['what'],
  // the reason is that of the event
  unlogged: ['editionId', 'lineageId', 'reason'],
})

export async function dropsOf(db: Reader, editionId: string) {
  const rows = await db
    .selectFrom('planDrop')
    .innerJoin('unit as agency', 'agency.id', 'planDrop.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('planDrop')
    .select(agencyColumns)
    .where('planDrop.editionId', '=', editionId)
    .orderBy('planDrop.id')
    .execute()
  return rows.map(withAgency)
}

export type DropRow = Awaited<ReturnType<typeof dropsOf>>[number]

export async function isDropped(db: Reader, lineageId: string): Promise<boolean> {
  const row = await db
    .selectFrom('planDrop')
    .innerJoin('planEdition', 'planEdition.id', 'planDrop.editionId')
    .select('planDrop.id')
    .where('planDrop.lineageId', '=', lineageId)
    .where('planEdition.state', '=', 'approved')
    .executeTakeFirst()
  return row !== undefined
}

/** By lineage, what the plan in force for a year has decided, with the day of the edition that first decided so. */
export async function fatesIn(db: Reader, unitId: string, year: number): Promise<Map<string, Fate>> {
  const plan = await planOfYear(db, unitId, year)
  let fates = new Map<string, Fate>()
  for (const {id, approvedOn} of (await editionsOfPlans(db, plan ? [plan.id] : [])).toReversed()) {
    if (approvedOn === null) continue
    const fateOf = (lineageId: string, outcome: Fate['outcome'], reason: string): [string, Fate] => {
      const before = fates.get(lineageId)
      return [lineageId, {outcome, reason, year, day: before?.outcome === outcome ? before.day : approvedOn}]
    }
    const carried = (await itemsOf(db, id)).filter(({carriedFromYear}) => carriedFromYear !== null)
    fates = new Map([
      ...carried.map(({lineageId, why}) => fateOf(lineageId, 'carried', why ?? '')),
      ...(await dropsOf(db, id)).map(({lineageId, reason}) => fateOf(lineageId, 'dropped', reason)),
    ])
  }
  return fates
}

/** The unit's engagements of these lineages, and its unreported ones from before a year. A cancelled one comes last. */
export async function engagementsOfLineages(db: Reader, unitId: string, lineageIds: string[], beforeYear = 0) {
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
  return rows.map(withAgency).sort((a, b) => Number(a.state === 'cancelled') - Number(b.state === 'cancelled'))
}

/**
 * The audits on which the plan of a year has to decide, or has decided in its latest edition: last year's items and all
 * earlier engagements whose report has not gone up. There are none before that year is being planned.
 */
export async function unfinishedAudits(db: Reader, unitId: string, year: number, today: Day) {
  if (year > yearPlanned(today)) return []
  const plan = await planOfYear(db, unitId, year)
  const editions = await editionsOfPlans(db, plan ? [plan.id] : [])
  // as a new edition would begin
  const edition = editions.find(({state}) => state !== 'rejected') ?? editions[0]
  const planned = edition ? await itemsOf(db, edition.id) : []
  const carriedItems = planned.filter(({carriedFromYear}) => carriedFromYear !== null)
  const dropRows = edition ? await dropsOf(db, edition.id) : []
  const inForce = editions.find((each) => each.state === 'approved' && each !== edition)
  const earlierDrops = inForce ? await dropsOf(db, inForce.id) : []
  const lastItems = await itemsInForce(db, unitId, year - 1)
  const named = [...lastItems, ...carriedItems, ...dropRows].map(({lineageId}) => lineageId)
  const opened = await engagementsOfLineages(db, unitId, named, year)
  return [...new Set([...named, ...opened.map(planLineageOf)])].flatMap((id) => {
    const own = <Row extends {lineageId: string}>(rows: Row[]) => rows.find(({lineageId}) => lineageId === id)
    const decision = {carried: own(carriedItems), drop: own(dropRows)}
    const item = own(lastItems)
    const engagement = opened.find((each) => planLineageOf(each) === id)
    const reportedOn = engagement?.reportSubmittedOn ?? null
    const isDecided = Boolean(decision.carried ?? decision.drop)
    const source = item ?? (engagement && {...engagement, what: engagement.title}) ?? decision.carried ?? decision.drop
    if (!source || (reportedOn && !isDecided)) return []
    const {what, agencyId, agencyName} = source
    const endedOn = (engagement?.cancelledOn ? null : engagement?.fieldworkEndedOn) ?? reportedOn
    // A plan's item outlasts a cancelled engagement; other work ends with it, unless its drop is being taken back.
    const isDropInForce = own(edition?.state === 'approved' ? dropRows : earlierDrops) !== undefined
    const cancelledOn = engagement?.id === id && !isDropInForce ? engagement.cancelledOn : null
    const overOn = reportedOn !== null && reportedOn < fiscalYearStart(year) ? reportedOn : cancelledOn
    // the work has overtaken the decision, so the plan would say what is not so
    const outdatedOn = decision.drop ? endedOn : decision.carried ? overOn : null
    const fromYear = item || !engagement ? year - 1 : engagement.fiscalYear
    const status = {isDecided, isFieldworkOver: endedOn !== null, isCancelled: cancelledOn !== null, outdatedOn}
    return [{id, what, agencyId, agencyName, fromYear, item, engagement, ...decision, ...status}]
  })
}

export type UnfinishedAudit = Awaited<ReturnType<typeof unfinishedAudits>>[number]

/** The title of work outside the plan may name a suspect, and a plan outlasts the audit's file. */
export const nameInPlan = ({what, engagement}: UnfinishedAudit): string =>
  engagement?.planItemId === null
    ? translator('th')('carryOver.special', {number: engagement.number, year: engagement.fiscalYear})
    : what
