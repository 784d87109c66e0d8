import {z} from 'zod'
import {can, canSome, isDuplicateKeyError, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, type Keys, newId, orNotFound, type Problem} from '#lib'
import {formatNationalId} from '#thai'
import {requiredText, zodErrorToFieldErrors} from '#web/fields'
import {listOfficialFormConfirmations} from '../duplicate/namesake.ts'
import {resolveSubmittedEducation} from '../entry/education.ts'
import {type OfficialNameParts, officialNameParts} from '../entry/name-history.ts'
import {validateAgainstAppliedOrders} from '../order/ordered-values.ts'
import {createPositionResolver} from '../position/position-link.store.ts'
import {categoryAndPositionNumberKey, keepsSamePosition} from '../position/position-link.ts'
import {validatePositionAvailable} from '../position/post-to-fill.ts'
import {moveProbationEvaluations} from '../probation/evaluation.store.ts'
import {findVisibleUnit, lockProvince} from '../unit/unit.store.ts'
import type {ParsedOfficial} from '../workbook/reading.ts'
import {
  datedChangeSchema,
  groupDatedChangeInputs,
  listReplacedValueQuestions,
  type OfficialCorrectionPlan,
  type OfficialFormBody,
  planOfficialCorrection,
  readOfficialForm,
} from './change/index.ts'
import {insertOfficials, loadOfficialsByBlindIndex} from './official-batch.store.ts'
import {diffOfficialFields, loggedOfficialFields, toLoggedOfficialValue} from './official-correction.ts'
import {
  findVisibleOfficial,
  insertDatedRow,
  loadOfficialDatedRows,
  lockVisibleOfficial,
  saveFormerCategory,
  updateOfficial,
} from './official-file.store.ts'
import {
  buildNewOfficialRow,
  deriveOfficialColumns,
  encryptNationalId,
  nationalIdIndex,
  type OfficialRow,
  toPostingColumns,
  tryDecryptNationalId,
} from './official-row.ts'
import {leftServiceStatus, statusesStoredAsLeft, toStoredOfficialStatus} from './official-status.ts'
import {loadOverseers} from './overseer.store.ts'
import {archiveProbationAndAbsence} from './rule-subject/rule-subject.past.store.ts'
import {pickProbationAndAbsence} from './rule-subject/rule-subject.ts'

/**
 * Requires an order number for a correction that appoints or removes an oversight officer, now or later. If the number
 * is missing, the problem names the affected role.
 */
async function checkOverseerOrder(
  {db, today}: Tx,
  row: OfficialRow,
  {steps: [step], row: next}: OfficialCorrectionPlan,
  body: OfficialFormBody,
): Promise<{problems: Problem[]; after?: {orderNumber: string}}> {
  const values = {...(step?.values ?? next), retiresOn: next.retiresOn}
  const positionId = values.positionNumber === row.positionNumber ? row.positionId : null
  const role = (await loadOverseers(db, today)).atStake(row, {...values, positionId})
  if (!role) return {problems: []}
  const orderNumber = requiredText(200).safeParse(body.orderNumber).data
  if (orderNumber && /\p{N}/u.test(orderNumber)) return {problems: [], after: {orderNumber}}
  return {problems: [{field: 'orderNumber', message: {key: 'official.overseer.orderNeeded', values: {role}}}]}
}

/**
 * Adds an official to the register.
 * @returns the new official's id
 * @throws Refusal `forbidden`, or `invalid` with all problems of the form
 */
export async function createOfficial(tx: Tx, keys: Keys, body: OfficialFormBody): Promise<string> {
  if (!canSome(tx.ability, 'create', 'Official')) throw forbidden()
  const {values, problems} = readOfficialForm(body, tx.today, true)
  problems.push(
    ...(await validateOfficialUnit(tx, values.unitId, null)),
    ...(await validateNationalIdUnique(tx, keys, values, null)),
  )
  // Skip the vacancy check for an official who has yet to arrive, because the predecessor may still hold the position.
  if (problems.length === 0 && !statusesStoredAsLeft.includes(values.status))
    problems.push(
      ...(await validatePositionAvailable(tx, {
        named: values as ParsedOfficial,
        officialId: null,
        since: values.positionSince,
      })),
    )
  problems.push(...(await listOfficialFormConfirmations(tx, body, values, null, problems)))
  if (problems.length > 0) throw invalid(problems)
  const official = values as ParsedOfficial & typeof values
  const row = {
    ...buildNewOfficialRow(keys, newId(), official, tx.now),
    ...pickProbationAndAbsence(values),
    sex: values.sex ?? null,
  }
  row.retiresOn = values.retiresOn ?? deriveOfficialColumns(row).retiresOn
  await rejectDuplicateId(insertOfficials(tx.db, [row], tx))
  const after = Object.fromEntries(loggedOfficialFields.map((field) => [field, toLoggedOfficialValue(field, row)]))
  tx.record({...buildOfficialEvent('created', row), after: {...after, nationalId: row.nationalIdSealed}})
  return row.id
}

const correction = z.object({
  version: z.coerce.number('form.versionMissing').int(),
  reason: requiredText(2000),
})

/**
 * Saves the form that edits an official's personnel file. It handles both changes that take effect on a date and
 * corrections of mistakes.
 * @throws Refusal not-found or forbidden; conflict if someone else changed the file; invalid with all validation
 * errors.
 */
export async function correctOfficial(tx: Tx, keys: Keys, id: string, body: OfficialFormBody): Promise<void> {
  const row = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, id))
  assertCanCorrectOfficial(tx, row)
  const head = correction.safeParse({...body})
  const seen = Number(body.version)
  if (Number.isInteger(seen) && seen !== row.version) throw conflict('official.form.changedMeanwhile')
  const planned = await prepareCorrection(tx, keys, row, body)
  const problems = [...(head.success ? [] : zodErrorToFieldErrors(head.error)), ...planned.problems]
  if (!head.success || problems.length > 0 || !planned.change) throw invalid(problems)
  await saveCorrection(tx, row, planned.change, head.data.reason)
}

export function assertCanCorrectOfficial(tx: Pick<Tx, 'actor' | 'ability'>, row: OfficialRow): void {
  if (can(tx.ability, 'correct', 'Official', row)) return
  throw can(tx.ability, 'correct', 'Official', {unitId: row.unitId}) || tx.actor.officialId === row.id
    ? forbidden('official.file.ownFile')
    : forbidden()
}

/** Validates the correction form and returns the planned change with any problems. */
async function prepareCorrection(tx: Tx, keys: Keys, row: OfficialRow, body: OfficialFormBody) {
  const {values, problems} = readOfficialForm(body, tx.today, false, row)
  const params = datedChangeSchema.safeParse({...body})
  problems.push(...(await validateOfficialUnit(tx, values.unitId, row.unitId)))
  problems.push(...(await validateNationalIdUnique(tx, keys, values, row)))
  const {education, problem} = await resolveSubmittedEducation(tx.db, row, values.education)
  if (problem) problems.push({field: 'education', message: problem})
  if (!params.success) return {problems: [...problems, ...zodErrorToFieldErrors(params.error)], change: null}
  const rows = await loadOfficialDatedRows(tx.db, row.id)
  const unread = new Set(problems.map(({field}) => field))
  const asked = groupDatedChangeInputs(params.data)
  // The API lets a program send a new staff category without saying whether it is a change or a correction.
  if (tx.actor.token && asked.posting.manner === null && values.personnelType !== row.personnelType)
    asked.posting = {manner: 'change', since: asked.posting.since ?? tx.today}
  const sent = {row, rows, values: {...values, education}, asked, today: tx.today}
  const change = planOfficialCorrection(sent, unread)
  problems.push(...(await listOfficialFormConfirmations(tx, body, values, row, problems)))
  if ('problems' in change) return {problems: [...problems, ...change.problems], change: null}
  for (const question of listReplacedValueQuestions(row, change.row, values.retiresOn)) tx.ask?.(question)
  problems.push(...(await validateAgainstAppliedOrders(tx.db, row, rows, change.steps)))
  problems.push(...(await validatePositionVacant(tx, row, change.steps)))
  const cited = await checkOverseerOrder(tx, row, change, body)
  problems.push(...cited.problems)
  const changed = withNationalId({...change, after: {...change.after, ...cited.after}}, row, values.nationalId, keys)
  if (Object.keys(changed.after).length > 0) return {problems, change: changed}
  return {problems: [{field: '', message: {key: 'official.form.nothingChanged'}}], change: null}
}

function withNationalId(
  change: OfficialCorrectionPlan,
  row: OfficialRow,
  nationalId: string | null,
  keys: Keys,
): OfficialCorrectionPlan {
  if (nationalId === null || nationalIdIndex(keys, nationalId) === row.nationalIdIndex) return change
  const id = {
    nationalIdSealed: encryptNationalId(keys, nationalId),
    nationalIdIndex: nationalIdIndex(keys, nationalId),
  }
  return {
    ...change,
    row: {...change.row, ...id},
    before: {...change.before, nationalId: row.nationalIdSealed},
    after: {...change.after, nationalId: id.nationalIdSealed},
  }
}

async function saveCorrection(tx: Tx, row: OfficialRow, change: OfficialCorrectionPlan, reason: string): Promise<void> {
  const {steps, before, after} = change
  const positionId = await resolvePositionId(tx, row, steps)
  for (const {kind, step, values} of steps) {
    const {validFrom, pending} = step
    const dated = {id: newId(), officialId: row.id, validFrom, pending, recordedAt: tx.now, supersededAt: null}
    const payload = {
      posting: toPostingColumns(values, positionId),
      salary: {salary: values.salary},
      status: toStoredOfficialStatus(values.status),
    }[kind]
    await insertDatedRow(tx.db, kind, {...dated, ...payload} as never, step.supersedes)
  }
  if (change.categorySince) await saveFormerCategory(tx.db, row, change.categorySince)
  const isPosted = steps.some(({kind, step}) => kind === 'posting' && step.pending === 0)
  const changed = {...change.row, positionId: isPosted ? positionId : row.positionId, changedAt: tx.now}
  if (!(await rejectDuplicateId(updateOfficial(tx.db, row, changed)))) throw conflict('official.form.changedMeanwhile')
  await moveProbationEvaluations(tx, row, changed)
  await archiveProbationAndAbsence(tx.db, row, changed, {id: newId(), untilDay: tx.today, now: tx.now})
  tx.record({...buildOfficialEvent('corrected', changed), before, after, reason})
}

/**
 * Returns the ID of the position that the official holds after the planned changes. This is the current position,
 * unless a changed posting names another one.
 */
async function resolvePositionId(
  {db}: Tx,
  row: OfficialRow,
  steps: OfficialCorrectionPlan['steps'],
): Promise<string | null> {
  const posting = steps.find(({kind}) => kind === 'posting')?.values
  if (!posting) return row.positionId
  const named = {...posting, positionId: row.positionId}
  return keepsSamePosition(row, posting) ? row.positionId : (await createPositionResolver(db, [named]))(named)
}

/**
 * Checks that a new position is vacant from the posting's start date. An official may always keep their current
 * position.
 */
async function validatePositionVacant(
  tx: Tx,
  row: OfficialRow,
  steps: OfficialCorrectionPlan['steps'],
): Promise<Problem[]> {
  const posting = steps.find(({kind}) => kind === 'posting')
  if (!posting || row.status === leftServiceStatus) return []
  const {values, step} = posting
  const isSame =
    categoryAndPositionNumberKey(values) === categoryAndPositionNumberKey(row) &&
    [null, row.positionId].includes(await resolvePositionId(tx, row, steps))
  return isSame ? [] : validatePositionAvailable(tx, {named: values, officialId: row.id, since: step.validFrom})
}

/**
 * Decrypts and formats an official's national ID, and records the access in the audit trail.
 * @throws Refusal `not-found` or `forbidden`; `conflict` if the encryption key is lost
 */
export async function revealNationalId(tx: Tx, keys: Keys, id: string): Promise<string> {
  const row = orNotFound(await findVisibleOfficial(tx.db, tx.ability, id))
  tx.require('reveal', 'Official', row)
  const nationalId = tryDecryptNationalId(keys, row)
  if (nationalId === null) throw conflict('official.reveal.unreadable')
  tx.record(buildOfficialEvent('revealed', row))
  return formatNationalId(nationalId)
}

export const buildOfficialEvent = (verb: string, {id, unitId}: Pick<OfficialRow, 'id' | 'unitId'>) => ({
  type: `personnel.official.${verb}`,
  subject: 'Official',
  subjectId: id,
  unitId,
})

/**
 * Checks that an official's new unit is open and within the user's scope. The current unit (`stored`) is always
 * accepted.
 */
export async function validateOfficialUnit(tx: Tx, unitId: string, stored: string | null): Promise<Problem[]> {
  if (unitId === stored || unitId === '') return []
  const unit = await findVisibleUnit(tx.db, tx.ability, unitId)
  if (!unit) return [{field: 'unitId', message: {key: 'form.choiceUnknown'}}]
  if (!can(tx.ability, 'create', 'Official', {unitId}))
    return [{field: 'unitId', message: {key: 'official.form.outOfReach', values: {unit: unit.name}}}]
  await lockProvince(tx.db, unit.provinceId)
  const now = await findVisibleUnit(tx.db, tx.ability, unitId)
  return now?.closedOn === null ? [] : [{field: 'unitId', message: {key: 'official.form.unitClosed'}}]
}

/** Checks that a national ID is not already in use. The error does not reveal who has the ID. */
async function validateNationalIdUnique(
  {db}: Tx,
  keys: Keys,
  {nationalId}: {nationalId: string | null},
  row: OfficialRow | null,
): Promise<Problem[]> {
  if (!nationalId) return []
  const index = nationalIdIndex(keys, nationalId)
  if (index === row?.nationalIdIndex) return []
  const taken = (await loadOfficialsByBlindIndex(db, [index])).size > 0
  return taken ? [{field: 'nationalId', message: {key: 'official.form.idTaken'}}] : []
}

async function rejectDuplicateId<T>(write: Promise<T>): Promise<T> {
  try {
    return await write
  } catch (error) {
    if (isDuplicateKeyError(error)) throw invalidField('nationalId', 'official.form.idTaken')
    throw error
  }
}

/**
 * Renames an official whose row is locked, and updates the sort and search columns. The search also matches
 * `formerNames`. The version rises even if the name stays, so that undoing an import cannot remove an edited entry.
 */
export async function renameOfficial(
  tx: Tx,
  row: OfficialRow,
  name: OfficialNameParts,
  formerNames: string | null,
  reason: string,
): Promise<void> {
  const named: OfficialRow = {...row, title: name.title, firstName: name.firstName, surname: name.surname, formerNames}
  const isRenamed = officialNameParts.some((part) => row[part] !== named[part])
  const derived = {...deriveOfficialColumns(named, formerNames), retiresOn: row.retiresOn}
  const next = {...named, ...derived, changedAt: tx.now}
  if (!(await updateOfficial(tx.db, row, next))) throw conflict('official.form.changedMeanwhile')
  if (isRenamed)
    tx.record({
      ...buildOfficialEvent('corrected', named),
      ...diffOfficialFields(row, named),
      ...(reason !== '' && {reason}),
    })
}
