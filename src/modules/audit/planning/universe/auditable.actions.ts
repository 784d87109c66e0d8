import {can, type NewRow, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {sortKey} from '#thai'
import {type Agency, agencies} from '../../agencies.ts'
import {countYear} from '../../audit-year.store.ts'
import {toUniverse} from '../../set-up.ts'
import type {AuditableTable} from '../../tables.ts'
import {auditUnits} from '../auditor/auditor.store.ts'
import {basisOfYear} from '../plan/planning-basis.store.ts'
import type {PlanningBasis} from '../plan/planning-basis.ts'
import {assessmentOf} from '../risk/risk-assessment.store.ts'
import type {AuditableInput} from './auditable.fields.ts'
import {auditables, auditablesOfYear, forgetOpinions, isPlanned} from './auditable.store.ts'
import {officeDuties} from './office-duties.ts'
import {auditsAt, isOnRecord, ties, tiesOf} from './track-record.store.ts'
import {leftToCopy} from './universe-import.store.ts'

/**
 * The unit whose universe this is, and its planning basis for the year.
 * @throws Refusal not-found, forbidden, conflict when frozen
 */
export async function openYear(tx: Tx, unitId: string, year: number): Promise<PlanningBasis> {
  const unit = (await auditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('draft', 'Auditable', {unitId})
  const assessment = await assessmentOf(tx.db, unitId, year)
  if (assessment?.frozenAt) throw conflict('audit.problem.frozen')
  return basisOfYear(tx.db, unitId, year)
}

/** The columns of an item, including those derived from others. */
export function columnsOf(input: AuditableInput, agency: Agency, basis: PlanningBasis) {
  const {openFindings, ...rest} = input
  return {
    ...rest,
    openFindings: openFindings ?? 0,
    sortKey: sortKey(agency.name, input.name),
    withinRemit: isWithin(input.budgetSource, basis) ? 1 : 0,
  }
}

/** If the source of its money is unknown, the item counts as within the unit's remit. */
const isWithin = (source: string | null, {sources}: PlanningBasis): boolean =>
  source === null || sources.some((each) => each === source)

/** A new item, whose risk is yet to be assessed. */
export const newRow = (unitId: string, year: number, columns: ReturnType<typeof columnsOf>): NewRow<'auditable'> => ({
  unitId,
  fiscalYear: year,
  ...columns,
  assessors: 0,
})

async function agencyOf(tx: Tx, id: string): Promise<Agency> {
  const agency = (await agencies(tx.db)).find((each) => each.id === id)
  if (!agency) throw invalidField('agencyId', 'form.choiceUnknown')
  if (agency.closedOn !== null) throw invalidField('agencyId', 'audit.problem.agencyClosed')
  return agency
}

export async function addAuditable(tx: Tx, unitId: string, year: number, input: AuditableInput): Promise<string> {
  const basis = await openYear(tx, unitId, year)
  const row = newRow(unitId, year, columnsOf(input, await agencyOf(tx, input.agencyId), basis))
  const id = await auditables.add(tx, 'draft', row)
  await countYear(tx.db, unitId, year)
  return id
}

/** The item, locked, if the actor may do this. @throws Refusal not-found, forbidden, conflict */
async function auditableFor(tx: Tx, id: string, version: number | null): Promise<AuditableTable> {
  const row = await auditables.lockForUpdate(tx, id, 'draft', version)
  await openYear(tx, row.unitId, row.fiscalYear)
  return row
}

export async function changeAuditable(tx: Tx, id: string, {version, ...input}: AuditableInput & {version: number}) {
  const row = await auditableFor(tx, id, version)
  const agency =
    input.agencyId === row.agencyId
      ? (await agencies(tx.db)).find((each) => each.id === row.agencyId)
      : await agencyOf(tx, input.agencyId)
  if (!agency) throw invalidField('agencyId', 'form.choiceUnknown')
  const columns = columnsOf(input, agency, await basisOfYear(tx.db, row.unitId, row.fiscalYear))
  await auditables.change(tx, row, columns)
  await countYear(tx.db, row.unitId, row.fiscalYear)
}

/** @throws Refusal conflict: a plan, an engagement or a finding refers to it */
export const auditableWithdrawal = auditables.withdrawal({
  lock: auditableFor,
  version: 'none',
  async apply(tx, row) {
    if (await isPlanned(tx.db, row.id)) throw conflict('audit.problem.planned')
    if (await isOnRecord(tx.db, row.id)) throw conflict('track.problem.onRecord')
    await forgetOpinions(tx.db, row.id)
    await auditables.remove(tx, row)
    await countYear(tx.db, row.unitId, row.fiscalYear)
  },
})

/**
 * Copies items from the previous year that this year does not have. Their risks are assessed anew and shown beside the
 * old ones. Items of closed agencies are not copied.
 * @returns how many were copied
 */
export async function copyFromLastYear(tx: Tx, unitId: string, year: number): Promise<number> {
  const basis = await openYear(tx, unitId, year)
  const before = await leftToCopy(tx.db, unitId, year)
  if (before.length === 0) throw conflict('audit.problem.nothingToCopy', toUniverse(year))
  const rows = before.map(({id: copiedFrom, ...row}) => ({
    ...row,
    fiscalYear: year,
    withinRemit: isWithin(row.budgetSource, basis) ? 1 : 0,
    copiedFrom,
    originId: row.originId ?? copiedFrom,
    carriedFromYear: null,
    carriedReason: null,
    lastRisk: row.risk,
    risk: null,
    assessors: 0,
  }))
  await auditables.insertAll(tx, rows)
  await countYear(tx.db, unitId, year)
  tx.record({
    type: 'audit.universe.copied',
    subject: 'AuditUnit',
    subjectId: unitId,
    unitId,
    after: {fiscalYear: year, rows: rows.length},
  })
  return rows.length
}

/** The fields of an item that are not known for a duty yet. */
const bare = {
  kind: 'duty',
  budgetSource: null,
  budget: null,
  disbursed: null,
  contract: null,
  detail: null,
  lastAuditedOn: null,
  openFindings: null,
} as const

/**
 * Adds duties of the Provincial Office to a year's universe. Duties that were added meanwhile stay as they are.
 * @returns how many were added
 * @throws Refusal not-found, forbidden, conflict when frozen; invalid: none was chosen
 */
export async function addOfficeDuties(tx: Tx, unitId: string, year: number, keys: ReadonlySet<string>) {
  const basis = await openYear(tx, unitId, year)
  const groups = officeDuties(await agencies(tx.db), await auditablesOfYear(tx.db, unitId, year))
  const chosen = groups.flatMap(({agency, duties}) =>
    duties.filter(({key}) => keys.has(key)).map((duty) => ({agency, ...duty})),
  )
  if (chosen.length === 0) throw invalidField(groups[0]?.key ?? '', 'audit.problem.duty')
  const rows = chosen
    .filter(({there}) => !there)
    .map(({agency, name}) => newRow(unitId, year, columnsOf({...bare, agencyId: agency.id, name}, agency, basis)))
  if (rows.length === 0) return 0
  await auditables.addAll(tx, rows)
  await countYear(tx.db, unitId, year)
  return rows.length
}

/**
 * Says which engagements audited a thing besides those planned for it. `was`: the ties that the person saw; one made
 * meanwhile stays. This changes no score, so a frozen year allows it.
 * @throws Refusal not-found, forbidden; invalid: an engagement of another agency
 */
export async function tieAudits(tx: Tx, id: string, {engagements, was}: {engagements: string[]; was: string[]}) {
  const thing = await auditables.lockForUpdate(tx, id, 'draft', null)
  const there = await tiesOf(tx.db, thing)
  const fresh = [...new Set(engagements)].filter(
    (each) => !was.includes(each) && !there.some(({engagementId}) => engagementId === each),
  )
  const offered = new Set((await auditsAt(tx.db, thing, [])).map((audit) => audit.id))
  if (fresh.some((each) => !offered.has(each))) throw invalidField('engagements', 'form.choiceUnknown')
  const gone = there.filter(({engagementId}) => was.includes(engagementId) && !engagements.includes(engagementId))
  const event = {subjectId: id, unitId: thing.unitId}
  for (const engagementId of fresh) await ties.add(tx, {auditableId: id, engagementId}, 'audit-tied', event)
  for (const tie of gone) await ties.remove(tx, tie, 'audit-untied', event)
}
