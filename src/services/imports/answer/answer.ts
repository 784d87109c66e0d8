// An office's saved answer about the meaning of a value or heading in an imported table, so that the question is not
// asked again.
import {createHash} from 'node:crypto'
import {entity, isDuplicateKeyError, type Reader, type Translate, type Tx, translator} from '#core'
import {conflict, type Json, readJson} from '#lib'
import type {ImportAnswerChoice, ImportAnswers, ImportQuestion} from '#lib/tables'

declare module '#core' {
  interface Database {
    tableAnswer: ImportAnswerTable
  }
}

/** The scope of saved answers. `area` is a module, because a word may mean one thing to auditors and another to HR. */
export type ImportScope = {area: string; unitId: string | null}

/**
 * A user's saved answer about what a text in an imported spreadsheet means. `written` is that text: a cell value from
 * the column `heading`, or a column heading if `heading` is null. `choices` holds the possible answers as JSON.
 */
export type ImportAnswerTable = ImportScope & {
  id: string
  mark: string
  question: string
  heading: string | null
  written: string
  answer: string
  choices: Json<ImportAnswerChoice[]>
  recordedAt: string
  recordedByName: string
  version: number
}

export const importAnswersPath = '/settings/words'
export const importAnswerPath = (id: string): string => `${importAnswersPath}/${id}`

export const translateImportChoices = (choices: readonly ImportAnswerChoice[], t: Translate) =>
  choices.map(({value, label}) => ({value, label: typeof label === 'string' ? label : t(label.key, label.values)}))

export const formatImportAnswer = ({answer, choices}: ImportAnswerTable, t: Translate): string =>
  translateImportChoices(readJson(choices), t).find(({value}) => value === answer)?.label ?? answer

/** The entity of saved import answers. Each module grants `read` and `edit` for its own area. */
export const savedImportAnswers = entity('tableAnswer', {
  subject: 'TableAnswer',
  event: 'table.answer',
  name: 'written',
  known: ['written'],
  say: {answer: (_, row) => formatImportAnswer(row, translator('th'))},
  // These columns are not logged, because they are derived from the imported value and the user who answered.
  unlogged: ['area', 'mark', 'question', 'choices'],
  page: {label: 'table.answer.one', messages: 'table', href: importAnswerPath},
})

export async function loadSavedImportAnswers(db: Reader, {area, unitId}: ImportScope): Promise<ImportAnswers> {
  const rows = await db
    .selectFrom('tableAnswer')
    .select(['question', 'answer'])
    .where('area', '=', area)
    .where('unitId', unitId === null ? 'is' : '=', unitId)
    .execute()
  return Object.fromEntries(rows.map(({question, answer}) => [question, answer]))
}

export const hashQuestionKey = (text: string): string => createHash('sha256').update(text).digest('hex')

/**
 * Returns whether the answer to an import question should be saved and applied to later uploads. A decision to skip a
 * column that Mukda recognises is never saved, and applies to the current file only.
 */
export const isReusableAnswer = ({lasting, answer, column, choices}: ImportQuestion): boolean =>
  lasting === true && !(answer === 'unread' && choices.some(({label}) => label === column))

/**
 * Saves the user's answers to import questions, such as what a column heading means, so that later imports can reuse
 * them. Answers that apply only to this file are skipped.
 * @throws Refusal conflict if a colleague answered at the same time
 */
export async function saveImportAnswers(
  tx: Tx,
  {area, unitId}: ImportScope,
  answered: readonly ImportQuestion[],
): Promise<void> {
  for (const {id, column = '', value, answer, choices} of answered.filter(isReusableAnswer)) {
    if (answer === null) continue
    const mark = hashQuestionKey(`${area} ${unitId} ${id}`)
    const existing = await tx.db.selectFrom('tableAnswer').selectAll().where('mark', '=', mark).executeTakeFirst()
    const isPlain = value === undefined && choices.some((each) => each.value === answer && each.label === column)
    if (existing ? existing.answer === answer : isPlain) continue
    const about = {question: id, heading: value === undefined ? null : column, written: value ?? column}
    const row = {area, unitId, mark, ...about, answer, choices: JSON.stringify(choices)}
    await savedImportAnswers.put(tx, existing, row, existing ? 'changed' : 'added').catch((error) => {
      throw isDuplicateKeyError(error) ? conflict('refusal.changed') : error
    })
  }
}
