// The fields of the wording editor for the head and foot of each letter.
import type {Problem} from '#lib'
import {cleanLines} from '#thai'
import {field, rowField} from '#web'
import {
  type LetterFieldChanges,
  type LetterFieldName,
  letterFieldLabel,
  letterFieldNames,
  numberListedLines,
} from '../layout/letter-fields.ts'
import {listWithheldPassages, redactPassages} from '../withheld.ts'
import type {EditedDocument} from './editable.ts'
import {findRestrictedValuesInText} from './typed-facts.ts'

type Letters = Pick<EditedDocument, 'letters' | 'editableLetterFields'>

const nameOf = (name: string, at: string | number) => (Number(at) === 0 ? name : rowField(name, Number(at) + 1))

/** Lists the fields of a letter that can be edited. A proposal with a restricted passage cannot, because a typed copy would show the passage to every reader. */
const listEditableNames = ({letters, editableLetterFields}: Letters, at: number): LetterFieldName[] =>
  letterFieldNames.filter(
    (name) => editableLetterFields?.[name] ?? listWithheldPassages(letters[at]?.[name] ?? '').length === 0,
  )

function buildField(name: LetterFieldName, at: number) {
  const extras = {label: at === 0 ? `wording.field.${name}` : `wording.secondLetter.${name}`, optional: true} as const
  return name === 'subject' || name === 'to' ? field.text(500, extras) : field.textarea(2000, {...extras, rows: 2})
}

export const buildLetterFields = (document: Letters) =>
  field.rows({
    keys: document.letters.map((_, at) => String(at)),
    nameOf,
    fieldsOf: (at) =>
      Object.fromEntries(listEditableNames(document, Number(at)).map((name) => [name, buildField(name, Number(at))])),
  })

/** Lists each editable field with its name in the form, its proposed text and its saved text. */
const listFields = (document: EditedDocument) =>
  document.letters.flatMap((proposal, at) =>
    listEditableNames(document, at).map((name) => {
      const proposed = cleanLines(redactPassages(proposal[name], document.may))
      return {at, name, formName: nameOf(name, at), proposed, saved: document.letterChanges[at]?.[name] ?? proposed}
    }),
  )

export const readLetterFormValues = (document: EditedDocument) =>
  Object.fromEntries(listFields(document).map(({formName, saved}) => [formName, saved]))

/** Builds the preview of the first letter's head and foot from the form's values, or else from the saved ones. */
export function buildLetterPreview(document: EditedDocument, values: Readonly<Record<string, unknown>>) {
  const lines = listFields(document).flatMap(({at, name, proposed, saved}) => {
    const text = String(values[name] ?? saved) || (name === 'subject' || name === 'to' ? proposed : '')
    if (at > 0 || !text) return []
    return numberListedLines(name, text)
      .split(/\r?\n/)
      .map((line, index) => ({name, label: index === 0 ? letterFieldLabel(name) : '', text: line}))
  })
  return {head: lines.filter(({name}) => name !== 'copies'), foot: lines.filter(({name}) => name === 'copies')}
}

/**
 * Returns the fields that differ from the proposal. A field that the request lacks keeps its text, and an empty subject
 * or addressee returns to the proposal.
 */
export function readLetterChanges(document: EditedDocument, rows: readonly Record<string, unknown>[], body: object) {
  const changes = document.letters.map((): LetterFieldChanges => ({}))
  for (const {at, name, formName, proposed, saved} of listFields(document)) {
    const whenEmpty = name === 'subject' || name === 'to' ? proposed : ''
    const text = formName in body ? String(rows[at]?.[name] ?? whenEmpty) : saved
    if (text !== proposed) changes[at] = {...changes[at], [name]: text}
  }
  return changes
}

/** Refuses restricted values in the head or foot of a letter, as in its wording. */
export const validateLetterChanges = (document: EditedDocument, changes: readonly LetterFieldChanges[]): Problem[] =>
  changes.flatMap((letter, at) =>
    Object.entries(letter).flatMap(([name, text]) => {
      const values = findRestrictedValuesInText(text, document.wording, document.may, document.fill).join(', ')
      const withheld = values ? [{key: 'wording.problem.withheldInHead', values: {values}}] : []
      return [...withheld, ...(document.checkText?.(text) ?? [])].map((message) => ({field: nameOf(name, at), message}))
    }),
  )
