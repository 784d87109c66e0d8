import {can, type Tx} from '#core'
import {conflict, invalid, invalidField, newId, notFound, orNotFound, type Problem, pluckIds} from '#lib'
import type {RequestState} from '#web'
import {emptyAuditYear, listAuditYears, recountYearAuditableAreas} from '../../audit-year.store.ts'
import {buildFixAuditUniverseHint} from '../../set-up.ts'
import type {AuditableTable, RiskAssessmentTable, RiskOpinionTable} from '../../tables.ts'
import {listOpenAuditUnits} from '../auditor/auditor.store.ts'
import {findAnnualPlanByYear, listAnnualPlanEditions} from '../plan/annual-audit-plan.store.ts'
import {listPlanningBases, loadPlanningBasis, planningBases} from '../plan/planning-basis.store.ts'
import {calculateRiskScore, type PlanningBasis, riskFactorKeys} from '../plan/planning-basis.ts'
import {requireEditableUniverseYear} from '../universe/auditable.actions.ts'
import {
  auditables,
  filterYearAuditableIds,
  listYearAuditables,
  recalculateAreasWithinRemit,
} from '../universe/auditable.store.ts'
import type {PlanningBasisInput, RiskScoresInput} from './risk-assessment.fields.ts'
import {
  insertRiskAssessment,
  listAuditorRiskScores,
  loadRiskOpinionsByArea,
  loadYearRiskOpinions,
  lockRiskAssessment,
  riskAssessments,
  upsertAuditorRiskScores,
} from './risk-assessment.store.ts'
import {isRiskAssessmentConcluded, meanRiskScore, parseRiskScores} from './risk-assessment.ts'
import {findPaperAssessmentDate, freezeRiskAssessment} from './risk-freeze.ts'
import {hashRiskOpinion, parseRiskGrid} from './risk-grid.ts'
import {loadPreviousRiskScoreLookup} from './risk-grounds.store.ts'

/**
 * Recalculates the risk scores of these years with the new planning criteria. Scores carried forward from an earlier
 * year are unchanged.
 * @throws Refusal invalid at `fromYear`: a scored year is finalised, frozen, or uses another scale
 */
async function reweighYears(
  tx: Tx,
  unitId: string,
  {fromYear, before}: {fromYear: number; before: number | null},
  basis: Pick<PlanningBasis, 'factors'> & {scale: number; reason: string},
): Promise<void> {
  for (const {fiscalYear} of await listAuditYears(tx.db, unitId)) {
    if (fiscalYear < fromYear || (before !== null && fiscalYear >= before)) continue
    const year = await lockRiskAssessment(tx.db, unitId, fiscalYear)
    if (!year?.assessed) continue
    const {scale} = await loadPlanningBasis(tx.db, unitId, fiscalYear)
    if (year.frozenAt || isRiskAssessmentConcluded(year) || scale !== basis.scale)
      throw invalidField('fromYear', 'audit.problem.scoredAlready')
    for (const [id, opinions] of await loadYearRiskOpinions(tx.db, unitId, fiscalYear)) {
      const reweighed = opinions.map((each) => ({...each, risk: calculateRiskScore(parseRiskScores(each), basis)}))
      for (const opinion of reweighed) await upsertAuditorRiskScores(tx.db, opinion)
      const row = await auditables.locked(tx, id, null)
      const risk = meanRiskScore(reweighed.map((each) => each.risk))
      if (risk === row.risk) continue
      const event = {before: {risk: Number(row.risk) / 100}, after: {risk: Number(risk) / 100}, reason: basis.reason}
      await auditables.change(tx, row, {risk}, 'risk-reweighed', event)
    }
  }
}

/**
 * Locks a year's risk assessment and returns its planning criteria. The lock serialises concurrent scoring and prevents
 * finalisation meanwhile.
 * @throws Refusal not-found, forbidden; conflict: the assessment is finalised or frozen
 */
async function lockYearForScoring(tx: Tx, unitId: string, year: number): Promise<PlanningBasis> {
  const assessment = await lockRiskAssessment(tx.db, unitId, year)
  const basis = await requireEditableUniverseYear(tx, unitId, year)
  if (isRiskAssessmentConcluded(assessment)) throw conflict('audit.problem.concluded')
  return basis
}

/**
 * Saves an auditor's risk scores for an auditable area. They replace that auditor's earlier scores, or a score carried
 * forward.
 */
export async function scoreAuditableArea(tx: Tx, auditableId: string, input: RiskScoresInput): Promise<void> {
  const seen = orNotFound(await auditables.one(tx.db, tx.ability, auditableId))
  const basis = await lockYearForScoring(tx, seen.unitId, seen.fiscalYear)
  await saveScores(tx, await auditables.lockForUpdate(tx, auditableId, 'draft', null), basis, input)
  await recountYearAuditableAreas(tx.db, seen.unitId, seen.fiscalYear)
}

/**
 * Saves an auditor's scores for a locked auditable area and updates its mean risk. The caller must check that the year
 * is open, and update the year's counts afterwards.
 */
async function saveScores(tx: Tx, row: AuditableTable, basis: PlanningBasis, input: RiskScoresInput): Promise<void> {
  const auditableId = row.id
  const {accountId, name} = tx.actor
  if (accountId === null) throw notFound()
  const {reason, evidence, ...scores} = input
  const opinion: RiskOpinionTable = {
    id: newId(),
    auditableId,
    accountId,
    accountName: name,
    scores: JSON.stringify(scores),
    risk: calculateRiskScore(scores, basis),
    reason,
    evidence,
    givenAt: tx.now,
  }
  const before = (await listAuditorRiskScores(tx.db, auditableId)).find((each) => each.accountId === accountId)
  await upsertAuditorRiskScores(tx.db, opinion)
  const all = await listAuditorRiskScores(tx.db, auditableId)
  const risk = meanRiskScore(all.map((each) => each.risk))
  await auditables.change(
    tx,
    row,
    {risk, assessors: all.length, carriedFromYear: null, carriedReason: null},
    'risk-scored',
    {
      ...(before && {before: {risk: before.risk / 100}}),
      after: {risk: opinion.risk / 100},
      ...(reason !== '' && {reason}),
    },
  )
}

async function lockOrCreateAssessment(tx: Tx, unitId: string, year: number): Promise<RiskAssessmentTable> {
  const unit = (await listOpenAuditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('conclude', 'RiskAssessment', {unitId})
  const known = await lockRiskAssessment(tx.db, unitId, year)
  if (known?.frozenAt) throw conflict('audit.problem.frozen')
  if (known) return known
  const row = emptyAuditYear(unitId, year)
  await insertRiskAssessment(tx.db, row)
  return row
}

/**
 * Finalises a year's risk assessment, so that the plan can be based on it. Only the chief audit executive may do this.
 * @throws Refusal conflict: the audit universe is empty, or an area has no score
 */
export async function concludeRiskAssessment(
  tx: Tx,
  unitId: string,
  {year, summary, assessedOn}: {year: number; summary: string; assessedOn?: string | null},
) {
  const row = await lockOrCreateAssessment(tx, unitId, year)
  if (isRiskAssessmentConcluded(row)) throw conflict('audit.problem.concluded')
  if (row.things === 0) throw conflict('risk.problem.empty', buildFixAuditUniverseHint(year))
  if (row.assessed < row.things) throw conflict('risk.problem.notWhole')
  if (assessedOn && assessedOn > tx.today) throw invalidField('assessedOn', 'audit.problem.notYet')
  // Unless the user enters a date, an assessment that was finalised before, in Mukda or on paper, keeps its original
  // date. Typing in or correcting its scores later does not move that date to today.
  const onPaper = await findPaperAssessmentDate(tx.db, row)
  const completed = {
    completedOn: assessedOn ?? row.completedOn ?? onPaper ?? tx.today,
    correctingSince: null,
    completedByName: row.completedOn ? row.completedByName : tx.actor.name,
    summary,
  }
  await riskAssessments.change(tx, row, completed, 'concluded', {
    after: {fiscalYear: year, ...(assessedOn && {day: assessedOn})},
    reason: summary,
  })
  if ((await findAnnualPlanByYear(tx.db, unitId, year))?.approvedOn) await freezeRiskAssessment(tx, row)
}

export async function reopenRiskAssessment(tx: Tx, unitId: string, {year}: {year: number}): Promise<void> {
  const row = await lockOrCreateAssessment(tx, unitId, year)
  if (row.correctingSince) throw conflict('auditCorrection.problem.correcting')
  const open = {completedOn: null, completedByName: null}
  await riskAssessments.change(tx, row, open, 'reopened', {after: {fiscalYear: year}})
}

/**
 * Unfreezes a year's risk assessment for correction, until it is finalised again. The plan's memorandum is unaffected,
 * because it was archived on approval.
 * @throws Refusal forbidden; conflict: the assessment is not frozen, or the plan awaits the governor's decision
 */
export async function unlockRiskAssessmentForCorrection(
  tx: Tx,
  unitId: string,
  {year, reason}: {year: number; reason: string},
) {
  tx.require('conclude', 'RiskAssessment', {unitId})
  const row = await lockRiskAssessment(tx.db, unitId, year)
  const plan = await findAnnualPlanByYear(tx.db, unitId, year)
  if (!row?.frozenAt || !plan) throw conflict('auditCorrection.problem.notFrozen')
  const [latest] = await listAnnualPlanEditions(tx.db, [plan.id])
  if (latest?.state === 'proposed') throw conflict('auditCorrection.problem.planOnItsWay')
  const open = {frozenAt: null, correctingSince: tx.today}
  await riskAssessments.change(tx, row, open, 'correction-begun', {after: {fiscalYear: year}, reason})
}

/**
 * Sets the planning criteria from a fiscal year onwards.
 * @throws Refusal invalid at `fromYear`: the risk scores of that year or a later one cannot be recalculated
 */
export async function setPlanningBasis(tx: Tx, unitId: string, input: PlanningBasisInput): Promise<void> {
  const unit = (await listOpenAuditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('settle', 'PlanningBasis', {unitId})
  const {fromYear, scale, highFrom, sources, reason} = input
  const factors = riskFactorKeys.map((key) => ({key, weight: input[key]}))
  const later = (await listPlanningBases(tx.db, unitId)).map((each) => each.fromYear).filter((year) => year > fromYear)
  const years = {fromYear, before: later.length > 0 ? Math.min(...later) : null}
  await reweighYears(tx, unitId, years, {scale: Number(scale), factors, reason})
  const row = {
    unitId,
    fromYear,
    scale: Number(scale),
    highFrom,
    factors: JSON.stringify(factors),
    sources: JSON.stringify(sources),
    reason,
  }
  const weights = Object.fromEntries(factors.map(({key, weight}) => [key, weight / 100]))
  await planningBases.add(tx, row, 'settled', {after: {highFrom: highFrom / 100, ...weights}, reason})
  await recalculateAreasWithinRemit(tx.db, unitId, years, sources)
}

/**
 * Carries forward the last scores of areas that have not been scored this year. Only the chief audit executive may do
 * this.
 * @throws Refusal not-found, forbidden; conflict: the assessment is finalised or frozen; invalid at `things`: an area
 * has been scored meanwhile, or has no earlier score
 */
export async function carryRiskScoresForward(
  tx: Tx,
  unitId: string,
  input: {year: number; things: string[]; reason: string},
) {
  const {year, reason} = input
  tx.require('conclude', 'RiskAssessment', {unitId})
  await lockYearForScoring(tx, unitId, year)
  const areasById = new Map(
    (await listYearAuditables(tx.db, unitId, year)).map((auditable) => [auditable.id, auditable]),
  )
  const lastOf = await loadPreviousRiskScoreLookup(tx.db, unitId, year)
  const problems: Problem[] = []
  const addProblem = (key: string, name = '') => problems.push({field: 'things', message: {key, values: {name}}})
  for (const id of input.things) {
    const auditable = areasById.get(id)
    const last = auditable && lastOf(auditable)
    if (!auditable) addProblem('risk.problem.gone')
    else if (auditable.risk !== null) addProblem('risk.problem.scored', auditable.name)
    else if (!last) addProblem('risk.problem.noLast', auditable.name)
    else {
      const carried = {risk: last.risk, carriedFromYear: last.fiscalYear, carriedReason: reason}
      const event = {after: {risk: last.risk / 100, fiscalYear: last.fiscalYear}, reason}
      await auditables.change(tx, await auditables.locked(tx, id, null), carried, 'risk-carried', event)
    }
  }
  if (problems.length > 0) throw invalid(problems)
  await recountYearAuditableAreas(tx.db, unitId, year)
}

/**
 * Saves all the rows that an auditor changed in the scoring grid, or none. Other auditors' scores are unchanged.
 * @throws Refusal not-found, forbidden; conflict: the assessment is finalised or frozen; invalid, with all field errors
 * together, and at `<areaId>.was` if the auditor has saved different scores meanwhile
 */
export async function saveRiskGrid(tx: Tx, unitId: string, year: number, body: RequestState['body']): Promise<void> {
  const basis = await lockYearForScoring(tx, unitId, year)
  const {rows, problems} = parseRiskGrid(body, basis.scale)
  const ids = pluckIds(rows)
  const existingIds = await filterYearAuditableIds(tx.db, unitId, year, ids)
  const opinions = await loadRiskOpinionsByArea(tx.db, ids)
  const ownOf = (id: string) => opinions.get(id)?.find(({accountId}) => accountId === tx.actor.accountId)
  const fresh = rows.filter(({id, mark}) => mark !== hashRiskOpinion(ownOf(id)))
  for (const {id, was} of fresh) {
    const own = ownOf(id)
    if (!existingIds.has(id)) problems.push({field: '', message: {key: 'risk.problem.gone'}})
    else if (own && hashRiskOpinion(own) !== was) {
      const saved = [...riskFactorKeys.map((key) => parseRiskScores(own)[key]), own.reason].join(' ').trim()
      problems.push({field: `${id}.was`, message: {key: 'risk.problem.meanwhile', values: {saved}}})
    }
  }
  if (problems.length > 0) throw invalid(problems)
  for (const {id, payload} of fresh) {
    const input = {...payload, reason: payload.reason ?? '', evidence: ownOf(id)?.evidence ?? null}
    await saveScores(tx, await auditables.lockForUpdate(tx, id, 'draft', null), basis, input)
  }
  if (fresh.length > 0) await recountYearAuditableAreas(tx.db, unitId, year)
}
