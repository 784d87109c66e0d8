import type {Reader, ReasonOnlyInput, Tx} from '#core'
import {forbidden, invalid} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {attachUploads, filesOfRecords, removeFile} from '#services/files'
import {toIdentifierComparisonKey} from '#thai'
import {field, type Input, type VersionedInput} from '#web'
import {buildFieldError} from '#web/fields'
import {lockProvince, provinceOfUnit} from '../unit/unit.store.ts'
import {listHrManagedUnitIds} from '../workbook/office.ts'
import {commissionLetters} from './liaison.ts'
import type {CommissionLetter} from './tables.ts'

const files = field.files({accept: buildAcceptAttribute()})

export const commissionLetterFields = {
  number: field.text(100, {width: 'medium', help: true}),
  title: field.text(240),
  datedOn: field.actDay(),
  dueOn: field.plannedDay({optional: true, help: true}),
  files,
}

export const commissionAnswerFields = {
  answeredOn: field.actDay(),
  answerer: field.text(200),
  answer: field.textarea(2000, {help: true}),
  files,
}

type UserContext = Pick<Tx, 'ability' | 'actor'> & {db: Reader}

async function provinceOf({db, actor}: UserContext, row: CommissionLetter | null): Promise<string> {
  const [unitId] = listHrManagedUnitIds(actor)
  if (!unitId) throw forbidden()
  return row?.unitId ?? provinceOfUnit(db, unitId)
}

/** Checks that a Civil Service Commission letter is not a duplicate. `row` is null for a new letter. */
export async function validateCommissionLetter(
  writer: UserContext,
  row: CommissionLetter | null,
  input: Partial<Input<typeof commissionLetterFields>>,
) {
  const {number = '', datedOn} = input
  const others = await commissionLetters
    .all(writer.db, writer.ability)
    .where('unitId', '=', await provinceOf(writer, row))
    .where('id', '!=', row?.id ?? '')
    .execute()
  const isDuplicate = others.some(
    (it) => it.datedOn === datedOn && toIdentifierComparisonKey(it.number) === toIdentifierComparisonKey(number),
  )
  return isDuplicate ? [buildFieldError('number', 'commissionLetter.problem.there')] : []
}

/**
 * Updates a Civil Service Commission letter, or creates one if `id` is null.
 * @returns the letter's id
 * @throws Refusal `not-found`, `forbidden`, `conflict` or `invalid`
 */
export async function saveCommissionLetter(
  tx: Tx,
  id: string | null,
  {files, version, ...input}: VersionedInput<typeof commissionLetterFields>,
): Promise<string> {
  const row = id === null ? null : await commissionLetters.lockForUpdate(tx, id, 'edit', version)
  const unitId = await provinceOf(tx, row)
  // The lock makes the duplicate check reliable when two users enter the same letter at once.
  await lockProvince(tx.db, unitId)
  const problems = await validateCommissionLetter(tx, row, input)
  if (problems.length > 0) throw invalid(problems)
  if (row) await commissionLetters.change(tx, row, input)
  const subjectId = row?.id ?? (await commissionLetters.add(tx, 'edit', {...input, unitId}))
  await attachUploads(tx, files, {subject: 'CommissionLetter', subjectId, unitId})
  return subjectId
}

/**
 * Records or corrects the province's reply to a letter from the Civil Service Commission.
 * @throws Refusal not-found, forbidden or conflict.
 */
export async function answerCommissionLetter(
  tx: Tx,
  id: string,
  {files, version, ...input}: VersionedInput<typeof commissionAnswerFields>,
) {
  const row = await commissionLetters.lockForUpdate(tx, id, 'edit', version)
  await commissionLetters.change(tx, row, input, 'answered')
  await attachUploads(tx, files, {subject: 'CommissionLetter', subjectId: id, unitId: row.unitId})
}

/** Withdraws the recorded answer to a letter or, if there is no answer, deletes the letter with its attachments. */
export const commissionLetterWithdrawal = commissionLetters.withdrawal({
  action: 'edit',
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    if (row.answeredOn)
      return commissionLetters.change(tx, row, {answeredOn: null, answerer: null, answer: null}, 'changed', {reason})
    for (const file of await filesOfRecords(tx.db, 'CommissionLetter', [row.id])) await removeFile(tx, file.id, reason)
    await commissionLetters.remove(tx, row, 'removed', {reason})
  },
})
