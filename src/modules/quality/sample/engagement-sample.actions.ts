import type {Tx} from '#core'
import {conflict, invalid, invalidField, newId, notFound, type Problem, pluckIds} from '#lib'
import {completedEngagements, loadEngagementSummariesById} from '#modules/audit'
import {invalidateAllAbilities} from '#services/accounts'
import {field, type VersionedInput} from '#web'
import {optionalText} from '#web/fields'
import {assessments} from '../assessment/assessment.store.ts'
import {assessmentSubject, isAssessmentCompleted, isSelfAssessment} from '../assessment/assessment.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {
  deleteSampledEngagements,
  engagementSamples,
  findEngagementSample,
  listSampledEngagements,
  sampledEngagements,
} from './engagement-sample.store.ts'
import {
  buildEngagementPopulation,
  drawEngagementSample,
  drawNextEngagement,
  populationHash,
  readSamplePopulation,
  type SamplePopulationMember,
  stratificationKinds,
} from './engagement-sample.ts'
import type {SampledEngagementTable} from './tables.ts'

const maxSampleSize = 200

export const engagementSampleFields = {
  fromDay: field.date(),
  toDay: field.date(),
  strata: field.radios(stratificationKinds, 'assessor.sample.strata'),
  size: field.integer(1, maxSampleSize),
  seed: field.text(60, {help: 'assessor.sample.seedHelp', optional: true, autocomplete: 'off'}),
  // Shown, and then required by the action, only when the sample is drawn again.
  reason: field.withSchema(field.textarea(2000, {help: 'assessor.sample.againHelp', rows: 3}), optionalText(2000)),
}
type SampleParams = VersionedInput<typeof engagementSampleFields>

/**
 * Locks an assessment whose sample may be changed. @throws Refusal not-found; forbidden; conflict for a
 * self-assessment, or when it is completed
 */
async function lockForSampling(tx: Tx, id: string): Promise<QualityAssessmentTable> {
  const row = await assessments.lockForUpdate(tx, id, 'sample', null)
  if (isSelfAssessment(row)) throw conflict('assessor.problem.selfAssessment')
  if (isAssessmentCompleted(row)) throw conflict('assessor.problem.completed')
  return row
}

/**
 * Draws a random sample of completed engagements for the quality assessors to examine. Drawing again requires a reason,
 * and the earlier sample and its seed stay in the history.
 * @throws Refusal conflict; invalid if no engagement was completed in the chosen period, or the reason for drawing
 * again is missing
 */
export async function drawAssessmentSample(tx: Tx, id: string, input: SampleParams): Promise<void> {
  const assessment = await lockForSampling(tx, id)
  const before = await findEngagementSample(tx.db, id)
  const {fromDay, toDay, strata, size, reason, version} = input
  if ((before?.version ?? 0) !== version) throw conflict('refusal.changed')
  const problems: Problem[] = []
  if (toDay < fromDay) problems.push({field: 'toDay', message: {key: 'audit.problem.endsBeforeItBegins'}})
  if (before && reason === null) problems.push({field: 'reason', message: {key: 'form.required'}})
  if (problems.length > 0) throw invalid(problems)
  const population = buildEngagementPopulation(
    await completedEngagements(tx.db, assessment.unitId, fromDay, toDay),
    strata,
  )
  if (population.length === 0) throw invalidField('toDay', 'assessor.problem.nothingCompleted')
  const seed = input.seed ?? newId()
  const drawn = drawEngagementSample(population, size, seed)
  const row = {
    assessmentId: id,
    unitId: assessment.unitId,
    seed,
    size,
    strata,
    fromDay,
    toDay,
    population: JSON.stringify(population),
    populationHash: populationHash(population),
    reason: before ? reason : null,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  }
  const payload = {
    after: {sampled: drawn.length, population: population.length},
    ...(before && reason ? {reason} : {}),
  }
  await deleteSampledEngagements(tx.db, id)
  await sampledEngagements.insertAll(
    tx,
    drawn.map((member) => ({assessmentId: id, engagementId: member.id, stratum: member.stratum, dropped: 0})),
  )
  if (before) await engagementSamples.change(tx, before, row, 'sample-drawn', payload)
  else await engagementSamples.add(tx, row, 'sample-drawn', payload)
  await invalidateAllAbilities(tx)
}

/**
 * Replaces a sampled audit engagement that the assessors cannot review. The replacement is the next engagement that the
 * sample's random seed selects from the same stratum.
 */
export async function replaceSampledEngagement(tx: Tx, id: string, sampledId: string, {reason}: {reason: string}) {
  const assessment = await lockForSampling(tx, id)
  const sample = await findEngagementSample(tx.db, id)
  const all = await listSampledEngagements(tx.db, id)
  const input = all.find((each) => each.id === sampledId)
  if (!sample || !input) throw notFound()
  if (input.dropped === 1) throw conflict('refusal.changed')
  const next = input.stratum === null ? null : await nextInStratum(tx, sample, input.stratum, all)
  if (input.stratum !== null && next === null) throw conflict('assessor.problem.stratumEmpty')
  if (next)
    await sampledEngagements.insert(tx, {assessmentId: id, engagementId: next.id, stratum: next.stratum, dropped: 0})
  await sampledEngagements.change(tx, input, {dropped: 1, reason}, 'sample-replaced', {
    unitId: assessment.unitId,
    before: {engagementId: input.engagementId},
    after: {engagementId: next?.id ?? null},
    reason,
  })
  await invalidateAllAbilities(tx)
}

/**
 * Finds the next engagement that the sample's seed draws from a stratum, skipping those cancelled or destroyed since
 * the draw.
 */
async function nextInStratum(
  tx: Tx,
  {population, seed}: {population: string; seed: string},
  stratum: string,
  all: readonly SampledEngagementTable[],
): Promise<SamplePopulationMember | null> {
  const members = readSamplePopulation(population)
  const now = await loadEngagementSummariesById(tx.db, pluckIds(members))
  const gone = members
    .filter(({id}) => now.get(id)?.state === 'cancelled' || now.get(id)?.destroyedOn)
    .map(({id}) => id)
  return drawNextEngagement(members, stratum, new Set([...all.map(({engagementId}) => engagementId), ...gone]), seed)
}

/**
 * Adds an engagement that an assessor asks for. @throws Refusal invalid when it was cancelled, is not completed, or is
 * in the sample already
 */
export async function addSampledEngagement(
  tx: Tx,
  id: string,
  {engagementId, reason}: {engagementId: string; reason: string},
): Promise<void> {
  const assessment = await lockForSampling(tx, id)
  tx.require('edit', assessmentSubject, assessment)
  const engagement = (await loadEngagementSummariesById(tx.db, [engagementId])).get(engagementId)
  const refused = (key: string) => invalidField('engagementId', `assessor.problem.${key}`)
  if (!engagement || engagement.destroyedOn || engagement.unitId !== assessment.unitId)
    throw invalidField('engagementId', 'form.choiceUnknown')
  if (engagement.state === 'cancelled') throw refused('cancelled')
  if (engagement.completedOn === null) throw refused('notCompleted')
  if ((await listSampledEngagements(tx.db, id)).some((each) => each.engagementId === engagementId))
    throw refused('sampledAlready')
  const row = {assessmentId: id, engagementId, reason, dropped: 0}
  await sampledEngagements.add(tx, row, 'sample-added', {unitId: assessment.unitId, reason})
  await invalidateAllAbilities(tx)
}
