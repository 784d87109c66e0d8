import {can, type Work} from '#core'
import {conflict, invalidField, newId, notFound} from '#lib'
import {countYear, emptyYear} from '../audit-year.store.ts'
import {auditUnits} from '../auditor/auditor.store.ts'
import {bases, basesOf, isAssessedSince} from '../plan/planning-basis.store.ts'
import {factorKeys, type NewBasis, type PlanningBasis, riskOf} from '../plan/planning-basis.ts'
import type {AuditableTable, RiskAssessmentTable, RiskOpinionTable} from '../tables.ts'
import {openYear} from '../universe/auditable.actions.ts'
import {auditables, remitAnew} from '../universe/auditable.store.ts'
import {insertAssessment, keepOpinion, lockedAssessment, opinionsOf, riskAssessments} from './risk-assessment.store.ts'
import {meanRisk, type NewOpinion} from './risk-assessment.ts'

/**
 * Locks a year, so that auditors who score at once take turns and nobody concludes it meanwhile.
 * @throws Refusal not-found, forbidden; conflict: concluded or frozen
 */
export async function yearToScore(work: Work, unitId: string, year: number): Promise<PlanningBasis> {
  const assessment = await lockedAssessment(work.db, unitId, year)
  const basis = await openYear(work, unitId, year)
  if (assessment?.completedOn) throw conflict('audit.problem.concluded')
  return basis
}

/** Saves an auditor's own scores for an item. They replace his earlier ones, or a score that was carried on. */
export async function giveOpinion(work: Work, auditableId: string, given: NewOpinion): Promise<void> {
  const seen = await auditables.one(work.db, work.ability, auditableId)
  if (!seen) throw notFound()
  const basis = await yearToScore(work, seen.unitId, seen.fiscalYear)
  await keepScores(work, await auditables.held(work, auditableId, 'draft', null), basis, given)
  await countYear(work.db, seen.unitId, seen.fiscalYear)
}

/** The same for a locked item of a year that is open. The year must be counted afterwards. */
export async function keepScores(
  work: Work,
  row: AuditableTable,
  basis: PlanningBasis,
  given: NewOpinion,
): Promise<void> {
  const auditableId = row.id
  const {accountId, name} = work.actor
  if (accountId === null) throw notFound()
  const {reason, evidence, ...scores} = given
  const opinion: RiskOpinionTable = {
    id: newId(),
    auditableId,
    accountId,
    accountName: name,
    scores: JSON.stringify(scores),
    risk: riskOf(scores, basis),
    reason,
    evidence,
    givenAt: work.now,
  }
  const before = (await opinionsOf(work.db, auditableId)).find((each) => each.accountId === accountId)
  await keepOpinion(work.db, opinion)
  const all = await opinionsOf(work.db, auditableId)
  const risk = meanRisk(all.map((each) => each.risk))
  await auditables.change(
    work,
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

async function assessmentFor(work: Work, unitId: string, year: number): Promise<RiskAssessmentTable> {
  const unit = (await auditUnits(work.db)).find(({id}) => id === unitId)
  if (!unit || !can(work.ability, 'read', 'AuditUnit', unit)) throw notFound()
  work.require('conclude', 'RiskAssessment', {unitId})
  const known = await lockedAssessment(work.db, unitId, year)
  if (known?.frozenAt) throw conflict('audit.problem.frozen')
  if (known) return known
  const row = emptyYear(unitId, year)
  await insertAssessment(work.db, row)
  return row
}

/**
 * Concludes the risk assessment of the year, which only the head can do. From this day the plan may be based on it.
 * @throws Refusal conflict: the universe is empty, or a thing has no score
 */
export async function concludeAssessment(work: Work, unitId: string, {year, summary}: {year: number; summary: string}) {
  const row = await assessmentFor(work, unitId, year)
  if (row.completedOn) throw conflict('audit.problem.concluded')
  if (row.things === 0) throw conflict('risk.problem.empty')
  if (row.assessed < row.things) throw conflict('risk.problem.notWhole')
  const completed = {completedOn: work.today, completedByName: work.actor.name, summary}
  await riskAssessments.change(work, row, completed, 'concluded', {after: {fiscalYear: year}, reason: summary})
}

export async function reopenAssessment(work: Work, unitId: string, {year}: {year: number}): Promise<void> {
  const row = await assessmentFor(work, unitId, year)
  const open = {completedOn: null, completedByName: null}
  await riskAssessments.change(work, row, open, 'reopened', {after: {fiscalYear: year}})
}

/**
 * Sets the planning basis from a fiscal year on.
 * @throws Refusal invalid at `fromYear`: risks of that year or a later one were already scored by the old basis
 */
export async function settleBasis(work: Work, unitId: string, given: NewBasis): Promise<void> {
  const unit = (await auditUnits(work.db)).find(({id}) => id === unitId)
  if (!unit || !can(work.ability, 'read', 'AuditUnit', unit)) throw notFound()
  work.require('settle', 'PlanningBasis', {unitId})
  const {fromYear, scale, highFrom, sources, reason} = given
  if (await isAssessedSince(work.db, unitId, fromYear)) throw invalidField('fromYear', 'audit.problem.scoredAlready')
  const factors = factorKeys.map((key) => ({key, weight: given[key]}))
  const later = (await basesOf(work.db, unitId)).map((each) => each.fromYear).filter((year) => year > fromYear)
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
  await bases.add(work, row, 'settled', {after: {highFrom: highFrom / 100, ...weights}, reason})
  await remitAnew(work.db, unitId, {fromYear, before: later.length > 0 ? Math.min(...later) : null}, sources)
}
