import {assertVersionUnchanged, can, type Reader, type Tx} from '#core'
import {conflict, invalid, invalidField, newId, orNotFound, type Problem, Refusal} from '#lib'
import {findDepartedOfficialIds, findExpectedLeaverIds, findOfficialsByName, provinceOfUnit} from '#modules/personnel'
import {isBeingCorrected} from '#services/approvals'
import {type Day, fiscalYearStart} from '#thai'
import {buildRecordedByColumns} from '../agreement/agreement.actions.ts'
import {listAgreementProblems} from '../agreement/agreement.invariants.ts'
import {agreements} from '../agreement/agreement.store.ts'
import {agreementChanges, findOpenAgreementChange} from '../agreement/change.store.ts'
import {buildAgreementEdition, getEditionAfterChange} from '../agreement/change.ts'
import {overwriteAndPassDown} from '../cascade/cascaded-terms.actions.ts'
import {deleteCascadedWeight} from '../cascade/negotiation.store.ts'
import {formatWeight, hundredPercentWeight} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import type {AgreementChangeTable, AgreementTable, IndicatorTable, RollUpMethod} from '../tables.ts'
import type {IndicatorInput} from './indicator.fields.ts'
import {
  deleteIndicator,
  indicatorAuditDefinition,
  insertIndicators,
  isIndicatorCascaded,
  listAgreementIndicators,
  overwriteIndicator,
} from './indicator.store.ts'
import {
  sumIndicatorWeights,
  targetFieldNames,
  validateIndicatorTargets,
  validateSummedPercentageIndicator,
} from './indicator.ts'
import {buildMeasurementColumns, type MeasurementInput, validateMeasurement} from './measurement.fields.ts'
import {listAgreementResults} from './result.store.ts'
import {levelPointsByScale} from './score.ts'

/**
 * Finds the official responsible for an indicator by name within the province. Returns a field error if the name is
 * unknown or ambiguous.
 */
export async function findIndicatorOwner(
  db: Reader,
  unitId: string,
  name: string | null,
): Promise<{id: string | null; problems: Problem[]}> {
  if (name === null) return {id: null, problems: []}
  const found = (await findOfficialsByName(db, await provinceOfUnit(db, unitId), [name])).get(name) ?? []
  if (found.length === 1) return {id: found[0]?.id ?? null, problems: []}
  const key = `agreement.problem.${found.length === 0 ? 'nobodyCalled' : 'severalCalled'}`
  return {id: null, problems: [{field: 'owner', message: {key, values: {name}}}]}
}

/** Validates an indicator against the other indicators of its agreement. `id` is null for a new indicator. */
export async function validateIndicator(
  db: Reader,
  today: Day,
  {agreement, indicators}: AgreementDraft,
  id: string | null,
  input: Partial<IndicatorInput>,
) {
  const others = indicators.filter((row) => row.id !== id)
  const owner = await findIndicatorOwner(db, agreement.unitId, input.owner ?? null)
  const isNew = owner.id !== indicators.find((row) => row.id === id)?.ownerOfficialId
  if (isNew && (await findExpectedLeaverIds(db, [owner.id], fiscalYearStart(agreement.fiscalYear))).size > 0)
    owner.problems.push({field: 'owner', message: {key: 'agreement.problem.ownerGone'}})
  return [
    ...listAgreementProblems(
      today,
      {totalWeight: sumIndicatorWeights(others) + (input.weight ?? 0)},
      {totalWeight: sumIndicatorWeights(indicators)},
    ),
    ...validateIndicatorTargets(input, agreement.scale),
    ...owner.problems,
  ]
}

async function buildValidatedColumns(tx: Tx, draft: AgreementDraft, id: string | null, input: IndicatorInput) {
  const problems = await validateIndicator(tx.db, tx.today, draft, id, input)
  if (problems.length > 0) throw invalid(problems)
  const {agreement} = draft
  const {name, weight, measure, direction, dataSource, evidence} = input
  return {
    name,
    weight,
    measure,
    direction,
    targets: JSON.stringify(targetsOfInput(input, agreement.scale)),
    dataSource,
    evidence,
    ownerOfficialId: (await findIndicatorOwner(tx.db, agreement.unitId, input.owner)).id,
  }
}

const targetsOfInput = (input: IndicatorInput, scale: AgreementScale): number[] =>
  targetFieldNames.slice(0, levelPointsByScale[scale].length).flatMap((name) => input[name] ?? [])

/**
 * Adds an indicator to an agreement's draft.
 * @returns The indicator's ID.
 * @throws Refusal invalid, with each error on its field.
 */
export async function addIndicator(tx: Tx, agreementId: string, input: IndicatorInput): Promise<string> {
  const draft = await lockAgreementDraft(tx, agreementId)
  const row: IndicatorTable = {
    id: newId(),
    agreementId,
    parentId: null,
    previousId: null,
    periodTargets: null,
    fraction: null,
    rollUp: null,
    number: draft.indicators.length + 1,
    ...(await buildValidatedColumns(tx, draft, null, input)),
    ...buildRecordedByColumns(tx),
  }
  await saveDraftIndicators(tx, draft, [...draft.indicators, row])
  agreements.tell(tx, draft.agreement, 'indicator-added', {after: indicatorAuditDefinition.fieldsOf(row)})
  return row.id
}

function requireDraftIndicator({indicators}: AgreementDraft, id: string, version: number): IndicatorTable {
  const row = orNotFound(indicators.find((each) => each.id === id))
  assertVersionUnchanged(row, version)
  return row
}

export async function changeIndicator(tx: Tx, agreementId: string, id: string, input: IndicatorInput): Promise<void> {
  const draft = await lockAgreementDraft(tx, agreementId)
  const row = requireDraftIndicator(draft, id, input.version)
  await saveChanged(tx, draft, row, await buildValidatedColumns(tx, draft, id, input))
}

/**
 * Sets a draft indicator's period targets, formula and roll-up method.
 * @throws Refusal invalid, with each error on its field.
 */
export async function setIndicatorMeasurement(
  tx: Tx,
  agreementId: string,
  id: string,
  input: MeasurementInput,
): Promise<void> {
  const draft = await lockAgreementDraft(tx, agreementId)
  const row = requireDraftIndicator(draft, id, input.version)
  if (row.direction === 'yes-no') throw conflict('agreement.problem.notMeasured')
  const problems = validateMeasurement(input, row, draft.agreement.scale)
  if (problems.length > 0) throw invalid(problems)
  await saveChanged(tx, draft, row, buildMeasurementColumns(input))
}

/**
 * Sets how lower-level results are combined into a draft indicator: by sum, mean or weighted mean. The user chooses
 * this when passing the indicator down to other agreements. No other field changes.
 */
export const setIndicatorRollUpMethod = (tx: Tx, row: IndicatorTable, rollUp: RollUpMethod) =>
  updateDraftIndicator(tx, row, {rollUp})

export async function updateDraftIndicator(
  tx: Tx,
  {agreementId, id, version}: IndicatorTable,
  fields: Partial<IndicatorTable>,
) {
  const draft = await lockAgreementDraft(tx, agreementId)
  await saveChanged(tx, draft, requireDraftIndicator(draft, id, version), fields)
}

async function saveChanged(
  tx: Tx,
  draft: AgreementDraft,
  row: IndicatorTable,
  fields: Partial<IndicatorTable>,
): Promise<void> {
  const changed = {...row, ...fields, version: row.version + 1}
  const problems = fields.rollUp ? validateSummedPercentageIndicator(changed, 'rollUp') : []
  if (problems.length > 0) throw invalid(problems)
  await saveDraftIndicators(
    tx,
    draft,
    draft.indicators.map((each) => (each === row ? changed : each)),
  )
  agreements.tell(tx, draft.agreement, 'indicator-changed', indicatorAuditDefinition.changed(row, fields))
}

/**
 * Changes the official responsible for an indicator. This needs no new signed version of the agreement. If an amendment
 * is pending, its copy of the indicator is updated too; otherwise signing the amendment would restore the former
 * official.
 */
export async function reassignIndicatorOwner(
  tx: Tx,
  {agreementId, id}: Pick<IndicatorTable, 'agreementId' | 'id'>,
  ownerOfficialId: string | null,
  reason: string,
): Promise<void> {
  const agreement = await agreements.lockForUpdate(tx, agreementId, 'draft', null)
  if (ownerOfficialId && (await findDepartedOfficialIds(tx.db, [ownerOfficialId], tx.today)).size > 0)
    throw invalidField('owner', 'appraisal.problem.departed')
  const withOwner = (row: IndicatorTable) => (row.id === id ? {...row, ownerOfficialId, version: row.version + 1} : row)
  const stored = (await listAgreementIndicators(tx.db, agreementId)).find((row) => row.id === id)
  const change = await findOpenAgreementChange(tx.db, agreementId)
  const edition = change && getEditionAfterChange(change)
  const row = orNotFound(stored ?? edition?.indicators.find((each) => each.id === id))
  if (stored) await overwriteIndicator(tx.db, withOwner(stored))
  if (change && edition)
    await agreementChanges.update(tx, change, {
      newEdition: JSON.stringify({...edition, indicators: edition.indicators.map(withOwner)}),
    })
  agreements.tell(tx, agreement, 'indicator-changed', {
    ...indicatorAuditDefinition.changed(row, {ownerOfficialId}),
    reason,
  })
}

export async function removeIndicator(tx: Tx, agreementId: string, id: string, version: number): Promise<void> {
  const draft = await lockAgreementDraft(tx, agreementId)
  const row = requireDraftIndicator(draft, id, version)
  await saveDraftIndicators(
    tx,
    draft,
    draft.indicators.filter((each) => each !== row),
  )
  // This indicator may have been assigned from a higher agreement. If HR removes it, the assignment is deleted too. If
  // the agreement's own party removes it, the assignment stays, and the missing indicator is listed as a deviation.
  if (row.parentId && can(tx.ability, 'verify', 'Agreement', draft.agreement))
    await deleteCascadedWeight(tx.db, agreementId, row.parentId)
  agreements.tell(tx, draft.agreement, 'indicator-removed', {before: indicatorAuditDefinition.fieldsOf(row)})
}

/** Sets the weights of all indicators, which must add up to 100. @throws Refusal invalid at the last weight */
export async function setIndicatorWeights(
  tx: Tx,
  agreementId: string,
  weights: ReadonlyMap<string, number>,
  version: string,
): Promise<void> {
  const draft = await lockAgreementDraft(tx, agreementId)
  if (buildWeightsVersionToken(draft.indicators) !== version) throw conflict('refusal.changed')
  await saveIndicatorWeights(
    tx,
    draft,
    draft.indicators.map((row) => weights.get(row.id) ?? row.weight),
  )
}

/** Saves the weights of a locked draft, in the order of its indicators. @throws Refusal invalid unless they add up to 100 */
export async function saveIndicatorWeights(tx: Tx, draft: AgreementDraft, weights: readonly number[]): Promise<void> {
  const rows = draft.indicators.map((row, at) => {
    const weight = weights[at] ?? row.weight
    return weight === row.weight ? row : {...row, weight, version: row.version + 1}
  })
  const problem = validateWeightsTotal(rows, sumIndicatorWeights(rows))
  if (problem) throw invalid([problem])
  await saveDraftIndicators(tx, draft, rows)
  const formatWeights = (all: readonly IndicatorTable[]) => all.map(({weight}) => formatWeight(weight)).join(' / ')
  const before = {weight: formatWeights(draft.indicators)}
  const after = {weight: formatWeights(rows)}
  agreements.tell(tx, draft.agreement, 'weighed', {before, after})
}

/** Builds a token from the indicators' IDs and versions, with which the weights form detects concurrent changes. */
export const buildWeightsVersionToken = (rows: readonly IndicatorTable[]): string =>
  rows.map(({id, version}) => `${id.slice(-6)}${version}`).join('.')

export function validateWeightsTotal(rows: readonly Pick<IndicatorTable, 'id'>[], total: number): Problem | null {
  const last = rows.at(-1)
  if (total === hundredPercentWeight || !last) return null
  const key = total < hundredPercentWeight ? 'underWhole' : 'overWhole'
  const off = formatWeight(Math.abs(hundredPercentWeight - total))
  return {
    field: `weight-${last.id}`,
    message: {
      key: `agreement.problem.${key}`,
      values: {total: formatWeight(total), [total < hundredPercentWeight ? 'lacks' : 'over']: off},
    },
  }
}

/**
 * A draft of a new performance agreement, or of a change to a signed one. Editing a change does not affect the signed
 * indicators until both parties sign it. `agreement` holds the draft's scoring scale and reporting periods.
 */
export type AgreementDraft = {
  agreement: AgreementTable
  change: AgreementChangeTable | null
  indicators: IndicatorTable[]
}

/** Loads an agreement's own terms as a draft, for editing before signature or for correcting a transcription error. */
export async function loadAgreementAsDraft(db: Reader, agreement: AgreementTable): Promise<AgreementDraft> {
  return {agreement, change: null, indicators: await listAgreementIndicators(db, agreement.id)}
}

/**
 * Loads an agreement's current draft, which is the unsigned agreement or its draft change. Returns null if nothing is
 * being drafted.
 */
export async function findAgreementDraft(db: Reader, agreement: AgreementTable): Promise<AgreementDraft | null> {
  if (agreement.state === 'draft') return loadAgreementAsDraft(db, agreement)
  const change = await findOpenAgreementChange(db, agreement.id)
  if (change?.state !== 'draft') return null
  const {scale, periods, indicators} = getEditionAfterChange(change)
  return {agreement: {...agreement, scale, periods: JSON.stringify(periods)}, change, indicators}
}

/**
 * Locks an agreement and returns its current draft, for a user who may edit it.
 * @throws Refusal not-found or forbidden; conflict if nothing is being drafted.
 */
export async function lockAgreementDraft(tx: Tx, id: string): Promise<AgreementDraft> {
  const agreement = await agreements.lockForUpdate(tx, id, 'draft', null)
  if (isBeingCorrected(tx, id)) return loadAgreementAsDraft(tx.db, agreement)
  const draft = await findAgreementDraft(tx.db, agreement)
  if (!draft) throw conflict('agreement.problem.notADraft')
  return draft
}

/**
 * Checks that no indicator with results switches between numeric and yes-or-no, which would change the meaning of those
 * results.
 * @throws Refusal conflict.
 */
export async function assertResultTypesUnchanged(db: Reader, agreementId: string, rows: readonly IndicatorTable[]) {
  const entered = (await listAgreementResults(db, agreementId)).filter(
    ({value, assessedValue}) => (assessedValue ?? value) !== null,
  )
  for (const {id, name, direction} of await listAgreementIndicators(db, agreementId)) {
    const switches = rows.some((row) => row.id === id && (row.direction === 'yes-no') !== (direction === 'yes-no'))
    if (switches && entered.some(({indicatorId}) => indicatorId === id))
      throw new Refusal('conflict', {key: 'agreement.problem.resultsDoNotFit', values: {name}})
  }
}

/**
 * Replaces a draft's indicators, and numbers them in the given order.
 * @throws Refusal conflict if a removed indicator is cascaded to a lower agreement.
 */
export async function saveDraftIndicators(
  tx: Tx,
  {agreement, change, indicators}: AgreementDraft,
  wanted: IndicatorTable[],
): Promise<void> {
  const edited = wanted.filter((row) => !indicators.includes(row))
  await assertResultTypesUnchanged(tx.db, agreement.id, edited)
  const rows = wanted.map((row, at) => (row.number === at + 1 ? row : {...row, number: at + 1}))
  if (change) {
    await agreementChanges.update(tx, change, {newEdition: JSON.stringify(buildAgreementEdition(agreement, rows))})
    return
  }
  const before = new Map(indicators.map((row) => [row.id, row]))
  for (const row of rows) {
    const stored = before.get(row.id)
    if (stored && stored !== row) await overwriteAndPassDown(tx, stored, row, agreement.scale)
  }
  await insertIndicators(
    tx.db,
    rows.filter(({id}) => !before.has(id)),
  )
  for (const {id} of indicators) {
    if (rows.some((row) => row.id === id)) continue
    if (await isIndicatorCascaded(tx.db, id)) throw conflict('agreement.problem.carried')
    await deleteIndicator(tx.db, id)
  }
}
