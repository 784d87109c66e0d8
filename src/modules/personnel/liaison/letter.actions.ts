import type {Reader, Reasoned, Tx} from '#core'
import {forbidden, invalid} from '#lib'
import {acceptedFiles} from '#lib/file-kinds'
import {attachAll, filesOfRecords, removeFile} from '#services/files'
import {type Day, numberKey} from '#thai'
import {field, type Input, type Versioned} from '#web'
import {problemAt} from '#web/fields'
import {lockProvince, provinceOfUnit} from '../unit/unit.store.ts'
import {editableUnits} from '../workbook/office.ts'
import {letters} from './liaison.ts'
import type {Letter} from './tables.ts'

const files = field.files({accept: acceptedFiles()})

export const letterFields = {
  number: field.text(100, {width: 'medium', help: true}),
  title: field.text(240),
  datedOn: field.actDay(),
  dueOn: field.plannedDay({optional: true, help: true}),
  files,
}

export const answerFields = {
  answeredOn: field.actDay(),
  answerer: field.text(200),
  answer: field.textarea(2000, {help: true}),
  files,
}

const wrong = (is: boolean, field: string, why: string) =>
  is ? [problemAt(field, `commissionLetter.problem.${why}`)] : []

const isAfter = (day?: Day | null, other?: Day | null): boolean => Boolean(day && other && day > other)

type Writer = Pick<Tx, 'ability' | 'actor' | 'today'> & {db: Reader}

async function provinceOf({db, actor}: Writer, row: Letter | null): Promise<string> {
  const [unitId] = editableUnits(actor)
  if (!unitId) throw forbidden()
  return row?.unitId ?? provinceOfUnit(db, unitId)
}

/**
 * Validates the dates of a Civil Service Commission letter and checks that it is not a duplicate. `row` is null for a
 * new letter.
 */
export async function checkLetter(writer: Writer, row: Letter | null, input: Partial<Input<typeof letterFields>>) {
  const {number = '', datedOn, dueOn} = input
  const others = await letters
    .all(writer.db, writer.ability)
    .where('unitId', '=', await provinceOf(writer, row))
    .where('id', '!=', row?.id ?? '')
    .execute()
  const isThere = others.some((it) => it.datedOn === datedOn && numberKey(it.number) === numberKey(number))
  return [
    ...wrong(isThere, 'number', 'there'),
    ...wrong(isAfter(datedOn, writer.today), 'datedOn', 'notYet'),
    ...wrong(isAfter(datedOn, row?.answeredOn), 'datedOn', 'afterAnswer'),
    ...wrong(isAfter(datedOn, dueOn), 'dueOn', 'beforeLetter'),
  ]
}

export const checkAnswer = ({datedOn}: Letter, answeredOn: Day | undefined, today: Day) => [
  ...wrong(isAfter(answeredOn, today), 'answeredOn', 'notYet'),
  ...wrong(isAfter(datedOn, answeredOn), 'answeredOn', 'beforeLetter'),
]

/**
 * Updates a Civil Service Commission letter, or creates one if `id` is null.
 * @returns the letter's id
 * @throws Refusal `not-found`, `forbidden`, `conflict` or `invalid`
 */
export async function saveCommissionLetter(
  tx: Tx,
  id: string | null,
  {files, version, ...input}: Versioned<typeof letterFields>,
): Promise<string> {
  const row = id === null ? null : await letters.lockForUpdate(tx, id, 'edit', version)
  const unitId = await provinceOf(tx, row)
  // The lock makes the duplicate check reliable when two users enter the same letter at once.
  await lockProvince(tx.db, unitId)
  const problems = await checkLetter(tx, row, input)
  if (problems.length > 0) throw invalid(problems)
  if (row) await letters.change(tx, row, input)
  const subjectId = row?.id ?? (await letters.add(tx, 'edit', {...input, unitId}))
  await attachAll(tx, files, {subject: 'CommissionLetter', subjectId, unitId})
  return subjectId
}

/** Records the answer, or corrects what was recorded of it. @throws Refusal not-found, forbidden, conflict */
export async function answerLetter(tx: Tx, id: string, {files, version, ...input}: Versioned<typeof answerFields>) {
  const row = await letters.lockForUpdate(tx, id, 'edit', version)
  await letters.change(tx, row, input, 'answered')
  await attachAll(tx, files, {subject: 'CommissionLetter', subjectId: id, unitId: row.unitId})
}

/** Withdraws the recorded answer to a letter or, if there is no answer, deletes the letter with its attachments. */
export const letterWithdrawal = letters.withdrawal({
  action: 'edit',
  async apply(tx, row, {reason}: Reasoned) {
    if (row.answeredOn)
      return letters.change(tx, row, {answeredOn: null, answerer: null, answer: null}, 'changed', {reason})
    for (const file of await filesOfRecords(tx.db, 'CommissionLetter', [row.id])) await removeFile(tx, file.id, reason)
    await letters.remove(tx, row, 'removed', {reason})
  },
})
