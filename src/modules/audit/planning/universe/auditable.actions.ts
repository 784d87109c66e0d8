import {can, type NewRow, type Tx} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {sortKey} from '#thai'
import {type Agency, listAuditableAgencies} from '../../agencies.ts'
import {recountYearAuditableAreas} from '../../audit-year.store.ts'
import {buildFixAuditUniverseHint} from '../../set-up.ts'
import type {AuditableTable} from '../../tables.ts'
import {listOpenAuditUnits} from '../auditor/auditor.store.ts'
import {loadPlanningBasis} from '../plan/planning-basis.store.ts'
import type {PlanningBasis} from '../plan/planning-basis.ts'
import {findRiskAssessment} from '../risk/risk-assessment.store.ts'
import type {AuditableInput} from './auditable.fields.ts'
import {auditables, deleteScoresAndOmissions, isAuditablePlanned, listYearAuditables} from './auditable.store.ts'
import {listOfficeDutyGroups} from './office-duties.ts'
import {
  auditAreaLinks,
  isAuditableReferenced,
  listAuditAreaLinks,
  listAuditsAtAreaAgency,
} from './track-record.store.ts'
import {listUncopiedLastYearAuditables} from './universe-import.store.ts'

/**
 * Checks that the user may edit the unit's audit universe for this year, and returns the year's planning criteria.
 * @throws Refusal not-found, forbidden; conflict: the year is frozen
 */
export async function requireEditableUniverseYear(tx: Tx, unitId: string, year: number): Promise<PlanningBasis> {
  const unit = (await listOpenAuditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('draft', 'Auditable', {unitId})
  const assessment = await findRiskAssessment(tx.db, unitId, year)
  if (assessment?.frozenAt) throw conflict('audit.problem.frozen')
  return loadPlanningBasis(tx.db, unitId, year)
}

/**
 * Builds the database columns of an auditable area from form input. Also derives the sort key, and `withinRemit`, which
 * says whether the audit unit may audit the area's budget source.
 */
export function buildAuditableColumns(input: AuditableInput, agency: Agency, basis: PlanningBasis) {
  const {openFindings, ...rest} = input
  return {
    ...rest,
    openFindings: openFindings ?? 0,
    sortKey: sortKey(agency.name, input.name),
    withinRemit: isWithinRemit(input.budgetSource, basis) ? 1 : 0,
  }
}

/** Whether a budget source is within the audit unit's remit. An unknown source counts as within it. */
const isWithinRemit = (source: string | null, {sources}: PlanningBasis): boolean =>
  source === null || sources.some((each) => each === source)

/** Builds the row of a new auditable area, without a risk score. */
export const buildNewAuditableRow = (
  unitId: string,
  year: number,
  columns: ReturnType<typeof buildAuditableColumns>,
): NewRow<'auditable'> => ({
  unitId,
  fiscalYear: year,
  ...columns,
  assessors: 0,
})

async function requireOpenAgency(tx: Tx, id: string): Promise<Agency> {
  const agency = (await listAuditableAgencies(tx.db)).find((each) => each.id === id)
  if (!agency) throw invalidField('agencyId', 'form.choiceUnknown')
  if (agency.closedOn !== null) throw invalidField('agencyId', 'audit.problem.agencyClosed')
  return agency
}

export async function addAuditable(tx: Tx, unitId: string, year: number, input: AuditableInput): Promise<string> {
  const basis = await requireEditableUniverseYear(tx, unitId, year)
  const row = buildNewAuditableRow(
    unitId,
    year,
    buildAuditableColumns(input, await requireOpenAgency(tx, input.agencyId), basis),
  )
  const id = await auditables.add(tx, 'draft', row)
  await recountYearAuditableAreas(tx.db, unitId, year)
  return id
}

/**
 * Locks an auditable area, and checks that the user may edit it and that its year is not frozen.
 * @throws Refusal not-found, forbidden, conflict
 */
async function lockEditableAuditable(tx: Tx, id: string, version: number | null): Promise<AuditableTable> {
  const row = await auditables.lockForUpdate(tx, id, 'draft', version)
  await requireEditableUniverseYear(tx, row.unitId, row.fiscalYear)
  return row
}

export async function changeAuditable(tx: Tx, id: string, {version, ...input}: AuditableInput & {version: number}) {
  const row = await lockEditableAuditable(tx, id, version)
  const agency =
    input.agencyId === row.agencyId
      ? (await listAuditableAgencies(tx.db)).find((each) => each.id === row.agencyId)
      : await requireOpenAgency(tx, input.agencyId)
  if (!agency) throw invalidField('agencyId', 'form.choiceUnknown')
  const columns = buildAuditableColumns(input, agency, await loadPlanningBasis(tx.db, row.unitId, row.fiscalYear))
  await auditables.change(tx, row, columns)
  await recountYearAuditableAreas(tx.db, row.unitId, row.fiscalYear)
}

/**
 * Deletes an auditable area with its risk scores.
 * @throws Refusal conflict: a plan, an engagement or a finding refers to the area
 */
export const auditableWithdrawal = auditables.withdrawal({
  lock: lockEditableAuditable,
  version: 'none',
  async apply(tx, row) {
    if (await isAuditablePlanned(tx.db, row.id)) throw conflict('audit.problem.planned')
    if (await isAuditableReferenced(tx.db, row.id)) throw conflict('track.problem.onRecord')
    await deleteScoresAndOmissions(tx.db, row.id)
    await auditables.remove(tx, row)
    await recountYearAuditableAreas(tx.db, row.unitId, row.fiscalYear)
  },
})

/**
 * Copies the previous year's auditable areas that this year lacks, except those of closed agencies. The copies are
 * unscored, and keep the old score for comparison.
 * @returns the number of areas copied
 */
export async function copyUniverseFromLastYear(tx: Tx, unitId: string, year: number): Promise<number> {
  const basis = await requireEditableUniverseYear(tx, unitId, year)
  const before = await listUncopiedLastYearAuditables(tx.db, unitId, year)
  if (before.length === 0) throw conflict('audit.problem.nothingToCopy', buildFixAuditUniverseHint(year))
  const rows = before.map(({id: copiedFrom, ...row}) => ({
    ...row,
    fiscalYear: year,
    withinRemit: isWithinRemit(row.budgetSource, basis) ? 1 : 0,
    copiedFrom,
    originId: row.originId ?? copiedFrom,
    carriedFromYear: null,
    carriedReason: null,
    lastRisk: row.risk,
    risk: null,
    assessors: 0,
  }))
  await auditables.insertAll(tx, rows)
  await recountYearAuditableAreas(tx.db, unitId, year)
  tx.record({
    type: 'audit.universe.copied',
    subject: 'AuditUnit',
    subjectId: unitId,
    unitId,
    after: {fiscalYear: year, rows: rows.length},
  })
  return rows.length
}

/** The default fields of an auditable area created from an office duty. */
const officeDutyDefaults = {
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
 * Adds the selected duties of the Provincial Office to a year's audit universe, skipping duties that are already in it.
 * @returns the number of duties added
 * @throws Refusal not-found, forbidden; conflict: the year is frozen; invalid: no duty was selected
 */
export async function addOfficeDutiesToUniverse(tx: Tx, unitId: string, year: number, keys: ReadonlySet<string>) {
  const basis = await requireEditableUniverseYear(tx, unitId, year)
  const groups = listOfficeDutyGroups(await listAuditableAgencies(tx.db), await listYearAuditables(tx.db, unitId, year))
  const chosen = groups.flatMap(({agency, duties}) =>
    duties.filter(({key}) => keys.has(key)).map((duty) => ({agency, ...duty})),
  )
  if (chosen.length === 0) throw invalidField(groups[0]?.key ?? '', 'audit.problem.duty')
  const rows = chosen
    .filter(({there}) => !there)
    .map(({agency, name}) =>
      buildNewAuditableRow(
        unitId,
        year,
        buildAuditableColumns({...officeDutyDefaults, agencyId: agency.id, name}, agency, basis),
      ),
    )
  if (rows.length === 0) return 0
  await auditables.addAll(tx, rows)
  await recountYearAuditableAreas(tx.db, unitId, year)
  return rows.length
}

/**
 * Saves which engagements the user has manually marked as audits of an auditable area. `was` lists the engagements that
 * were marked when the form was opened, so that one marked by another user meanwhile is kept. This is allowed even
 * after the year's risk assessment is frozen, because no risk score changes.
 * @throws Refusal not-found, forbidden; invalid: an engagement belongs to another agency
 */
export async function linkAuditsToArea(tx: Tx, id: string, {engagements, was}: {engagements: string[]; was: string[]}) {
  const auditable = await auditables.lockForUpdate(tx, id, 'draft', null)
  const there = await listAuditAreaLinks(tx.db, auditable)
  const fresh = [...new Set(engagements)].filter(
    (each) => !was.includes(each) && !there.some(({engagementId}) => engagementId === each),
  )
  const offered = new Set((await listAuditsAtAreaAgency(tx.db, auditable, [])).map((audit) => audit.id))
  if (fresh.some((each) => !offered.has(each))) throw invalidField('engagements', 'form.choiceUnknown')
  const removedLinks = there.filter(
    ({engagementId}) => was.includes(engagementId) && !engagements.includes(engagementId),
  )
  const event = {subjectId: id, unitId: auditable.unitId}
  for (const engagementId of fresh) await auditAreaLinks.add(tx, {auditableId: id, engagementId}, 'audit-tied', event)
  for (const link of removedLinks) await auditAreaLinks.remove(tx, link, 'audit-untied', event)
}
