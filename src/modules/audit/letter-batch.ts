// The part of a form that records letters to several agencies, which were signed together. The form's own fields give
// the date, the signer and the first number. Each letter has its own scan, because its agency may open that scan.

import type {Reader, Translate} from '#core'
import {type Message, pluckIds} from '#lib'
import {
  listDuplicateRegistryNumberQuestions,
  type SignedOriginalScanInput,
  signedOriginalFields,
} from '#services/documents'
import {arabicDigits, type Day} from '#thai'
import {field, type Input, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {buildDraftDocumentLinks, type FieldGrid} from './fieldwork/stage/stage-form.ts'

/** `id` is the ID under which the letter is archived. A letter that `isRequired` cannot be left for later. */
export type BatchLetter = {id: string; agencyName: string; isRequired?: boolean}

function buildRowFields({agencyName: agency = '', isRequired}: Partial<BatchLetter> = {}) {
  const {scan} = signedOriginalFields
  const later = field.checkbox({label: 'letterBatch.field.later', values: {agency}})
  return {
    ownNumber: field.text(120, {label: 'letterBatch.field.number', values: {agency}, optional: true}),
    ownScan: field.custom({...scan.widget, label: 'letterBatch.field.scan', values: {agency}}, scan.schema),
    ...(!isRequired && {later}),
  }
}

const buildRows = (letters: readonly BatchLetter[]) =>
  field.rows({keys: pluckIds(letters), fieldsOf: (key) => buildRowFields(letters.find(({id}) => id === key))})

/** The fields that such a form has beside `letter`, which is the first number, and its date. */
export const letterBatchFields = {...signedOriginalFields, letters: buildRows([])}

/** A single letter needs no rows. */
export const adaptLetterBatch = (letters: readonly BatchLetter[]) =>
  letters.length > 1 ? {letters: buildRows(letters), scan: null} : {}

export const buildLetterBatchWidgets = (letters: readonly BatchLetter[]) =>
  letters.length > 1 ? {letter: {label: 'letterBatch.field.first', help: 'letterBatch.help.first'}} : {}

export const buildLetterBatchGrid = (letters: readonly BatchLetter[], t: Translate): FieldGrid | null =>
  letters.length > 1
    ? {
        head: [
          t('audit.agency'),
          t('letterBatch.head.number'),
          t('letterBatch.head.scan'),
          t('letterBatch.head.later'),
        ],
        rows: letters.map(({id, agencyName}) => ({
          label: agencyName,
          fields: ['ownNumber', 'ownScan', 'later'].map((name) => rowField(name, id)),
        })),
      }
    : null

export type LetterBatchInput = SignedOriginalScanInput & {
  letter?: string | null | undefined
  letters?: Input<typeof letterBatchFields>['letters'] | undefined
}

const thaiZero = 0x0e50

/**
 * Returns the number of the next letter in the register, or null if `number` does not end in a running number. The
 * copies of a circular, whose running number follows ว, share their number.
 */
export function nextLetterNumber(number: string): string | null {
  const [, start = '', digits] = /^(.*?)([0-9๐-๙]{1,9})$/s.exec(number) ?? []
  if (!digits) return null
  if (/(^|[\s/])ว[\s.]*$/.test(start)) return number
  const next = String(Number(arabicDigits(digits)) + 1).padStart(digits.length, '0')
  return start + (/\d/.test(digits) ? next : next.replace(/\d/g, (it) => String.fromCharCode(thaiZero + Number(it))))
}

/**
 * Lists the letters that the form records, each with its number and what `archiveSignedDocument` takes. A letter whose
 * number cannot be derived has an empty one, which `validateLetterBatch` refuses.
 */
export function numberLetters<Letter extends BatchLetter>(letters: readonly Letter[], input: LetterBatchInput) {
  const {letters: rows = [], signer, scan, signerChanges} = input
  let next = input.letter ?? null
  return letters.flatMap((letter) => {
    const row = rows.find(({key}) => key === letter.id)
    if (row?.later) return []
    const number = row?.ownNumber ?? next ?? ''
    next = nextLetterNumber(number)
    return {...letter, number, signed: {signer, signerChanges, scan: row ? row.ownScan : scan}}
  })
}

/** Checks the rows of a form whose first number is valid. Without `isRecorded`, the form is saved without the letters. */
export function validateLetterBatch(letters: readonly BatchLetter[], input: LetterBatchInput, isRecorded = true) {
  const numbered = isRecorded ? numberLetters(letters, input) : []
  const unrecorded = (input.letters ?? []).filter(({key}) => !numbered.some(({id}) => id === key))
  return [
    ...(isRecorded && letters.length > 0 && numbered.length === 0
      ? [buildFieldError('', 'letterBatch.problem.none')]
      : []),
    ...(input.letter ? numbered : []).flatMap(({id, number}) =>
      number ? [] : buildFieldError(rowField('ownNumber', id), 'letterBatch.problem.number'),
    ),
    ...unrecorded.flatMap(({key, ownNumber, ownScan}) =>
      Object.entries({ownNumber, ownScan}).flatMap(([name, value]) =>
        value ? buildFieldError(rowField(name, key), 'letterBatch.problem.notRecorded') : [],
      ),
    ),
  ]
}

/** Asks about each number after the first that another document has. `signedDocumentPart` asks about the first. */
export async function listLetterBatchQuestions(
  db: Reader,
  kind: string,
  letters: readonly BatchLetter[],
  input: LetterBatchInput,
  day: Day | null,
): Promise<Message[]> {
  const others = numberLetters(letters, input).filter(({number}) => number !== input.letter)
  const questions = await Array.fromAsync(others, ({id: subjectId, number}) =>
    listDuplicateRegistryNumberQuestions(db, number, day, {kind, subjectId}),
  )
  return questions.flat()
}

/** Builds the message after saving. It states the numbers of several letters, because most of them were not typed. */
export const describeRecordedLetters = (numbered: readonly {number: string}[], single: string): Message =>
  numbered.length > 1
    ? {
        key: 'letterBatch.said',
        values: {count: numbered.length, numbers: [...new Set(numbered.map(({number}) => number))].join(', ')},
      }
    : {key: single}
/** A form's links to the drafts of its letters. Several letters are printed together, and reworded on their own pages. */
export function buildLetterBatchLinks<Letter extends BatchLetter>(
  t: Translate,
  kind: string,
  letters: readonly Letter[],
  printPath: (letter: Letter) => string,
) {
  const [first, second] = letters
  if (!first) return []
  if (!second) return buildDraftDocumentLinks(t, kind, first.id, printPath(first))
  const all = {label: t('letterBatch.printAll'), href: `${printPath(first).split('?')[0]}?all`}
  return [
    all,
    ...letters.map((it) => ({label: t('letterBatch.draftTo', {agency: it.agencyName}), href: printPath(it)})),
  ]
}
