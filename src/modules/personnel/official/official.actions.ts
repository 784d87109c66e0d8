import {z} from 'zod'
import {can, canSome, insertMany, isDuplicateKeyError, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, type Keys, newId, orNotFound} from '#lib'
import {formatNationalId} from '#thai'
import {requiredText, zodErrorToFieldErrors} from '#web/fields'
import {listOfficialFormConfirmations} from '../duplicate/namesake.ts'
import {type OfficialNameParts, officialNameParts} from '../entry/name-history.ts'
import {validatePositionAvailable} from '../position/post-to-fill.ts'
import {moveProbationEvaluations} from '../probation/evaluation.store.ts'
import type {ParsedOfficial} from '../workbook/reading.ts'
import {type OfficialFormBody, readOfficialForm} from './change/index.ts'
import {insertOfficials} from './official-batch.store.ts'
import {
  type OfficialCorrection,
  prepareOfficialCorrections,
  validateNationalIdUnique,
  validateOfficialUnit,
} from './official-checks.ts'
import {diffOfficialFields, loggedOfficialFields, toLoggedOfficialValue} from './official-correction.ts'
import {
  findVisibleOfficial,
  lockVisibleOfficial,
  officialHistoryTables,
  saveFormerCategories,
  supersedeDatedRows,
  updateOfficial,
} from './official-file.store.ts'
import {
  buildNewOfficialRow,
  deriveOfficialColumns,
  type OfficialRow,
  toPostingColumns,
  tryDecryptNationalId,
} from './official-row.ts'
import {statusesStoredAsLeft, toStoredOfficialStatus} from './official-status.ts'
import {updateOfficialRows} from './official-write.store.ts'
import {archiveProbationAndAbsence} from './rule-subject/rule-subject.past.store.ts'
import {pickProbationAndAbsence} from './rule-subject/rule-subject.ts'

/**
 * Adds an official to the register.
 * @returns the new official's id
 * @throws Refusal `forbidden`, or `invalid` with all problems of the form
 */
export async function createOfficial(tx: Tx, keys: Keys, body: OfficialFormBody): Promise<string> {
  if (!canSome(tx.ability, 'create', 'Official')) throw forbidden()
  const {values, problems} = readOfficialForm(body, tx.today, true)
  problems.push(
    ...(await validateOfficialUnit({...tx, tx}, values.unitId, null)),
    ...(await validateNationalIdUnique(tx.db, keys, values, null)),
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
  const [first] = await prepareOfficialCorrections({...tx, tx}, keys, [{row, body}])
  const planned = orNotFound(first)
  for (const question of planned.questions) tx.ask?.(question)
  const problems = [...(head.success ? [] : zodErrorToFieldErrors(head.error)), ...planned.problems]
  if (!head.success || problems.length > 0 || !planned.change) throw invalid(problems)
  await saveOfficialCorrections(tx, [{row, change: planned.change}], head.data.reason)
}

/** Returns the reason why the user may not correct a file, or null. */
export function findCorrectionRefusal({actor, ability}: Pick<Tx, 'actor' | 'ability'>, row: OfficialRow) {
  if (can(ability, 'correct', 'Official', row)) return null
  const isOwn = can(ability, 'correct', 'Official', {unitId: row.unitId}) || actor.officialId === row.id
  return isOwn ? 'official.file.ownFile' : 'refusal.forbidden'
}

export function assertCanCorrectOfficial(caller: Pick<Tx, 'actor' | 'ability'>, row: OfficialRow): void {
  const refusal = findCorrectionRefusal(caller, row)
  if (refusal) throw forbidden(refusal)
}

/** Writes planned corrections, each with its event. The officials' rows must be locked. */
export async function saveOfficialCorrections(
  tx: Tx,
  corrections: readonly {row: OfficialRow; change: OfficialCorrection}[],
  reason: string,
): Promise<void> {
  const added = corrections.flatMap(({row, change: {steps, positionId}}) =>
    steps.map(({kind, step: {validFrom, pending, supersedes}, values}) => {
      const dated = {id: newId(), officialId: row.id, validFrom, pending, recordedAt: tx.now, supersededAt: null}
      const payload = {
        posting: toPostingColumns(values, positionId),
        salary: {salary: values.salary},
        status: toStoredOfficialStatus(values.status),
      }[kind]
      return {kind, supersedes, columns: {...dated, ...payload}}
    }),
  )
  for (const [kind, rows] of Map.groupBy(added, ({kind}) => kind)) {
    await supersedeDatedRows(
      tx.db,
      kind,
      rows.flatMap(({supersedes}) => supersedes),
      tx.now,
    )
    await insertMany(tx.db, officialHistoryTables[kind], rows.map(({columns}) => columns) as never)
  }
  for (const [since, group] of Map.groupBy(corrections, ({change}) => change.categorySince))
    if (since)
      await saveFormerCategories(
        tx.db,
        group.map(({row}) => row),
        since,
      )
  const updates = corrections.map(({row, change}) => {
    const isPosted = change.steps.some(({kind, step}) => kind === 'posting' && step.pending === 0)
    const positionId = isPosted ? change.positionId : row.positionId
    return {row, change, next: {...change.row, positionId, changedAt: tx.now, version: row.version + 1}}
  })
  await rejectDuplicateId(updateOfficialRows(tx.db, updates))
  for (const {row, next, change} of updates) {
    await moveProbationEvaluations(tx, row, next)
    await archiveProbationAndAbsence(tx.db, row, next, {id: newId(), untilDay: tx.today, now: tx.now})
    tx.record({...buildOfficialEvent('corrected', next), before: change.before, after: change.after, reason})
  }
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
