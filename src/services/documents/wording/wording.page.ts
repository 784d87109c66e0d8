// The view model of the wording editor: the preview, the placeholders with their values, and the earlier versions.
import type {Translate} from '#core'
import {withQuery} from '#web'
import {blockToPlainLines, toDocumentView} from '../body.ts'
import {editDocumentWordingPath} from '../paths.ts'
import {periodQuery} from '../period.ts'
import {fillRestrictedPassagesInModel, redactModelPassages} from '../withheld.ts'
import type {EditedDocument} from './editable.ts'
import {buildLetterPreview} from './letter-form.ts'
import {
  fillWordingPlaceholders,
  getPlaceholderValues,
  maxWordingLength,
  normaliseWording,
  shippedText,
  validateWording,
} from './wording.ts'

const maxShownValue = 120
const maxShownVersions = 30

/** Redacts from a view model the restricted passages that the user who is editing the document may not read. */
export const redactPassagesWithheldFromAuthor = <Model extends object>(
  model: Model,
  {fill, may}: EditedDocument,
): Model => redactModelPassages(fillRestrictedPassagesInModel(model, fill), may)

/**
 * Returns the text that the wording editor starts with, by default the document's current wording. `from` selects
 * another: 'shipped' for Mukda's built-in wording, or the ID of an earlier version.
 */
export function initialEditorText({versions, wording, current}: EditedDocument, from: string | undefined): string {
  const version = versions.find(({id}) => id === from)
  if (version || from === 'shipped') return version?.wording ?? shippedText(wording)
  return current.saved ?? current.text
}

/**
 * Returns the wording editor's URL, keeping the period that it was opened for. `from` is 'shipped' or the id of an
 * earlier version.
 */
export const wordingEditorPath = ({name, subjectId, period}: EditedDocument, from?: string): string =>
  withQuery(editDocumentWordingPath(name, subjectId), {from, ...periodQuery(period)})

export function buildWordingEditorModel(
  document: EditedDocument,
  text: string,
  values: Readonly<Record<string, unknown>>,
  t: Translate,
) {
  const signer = document.signing?.signers.find(({id}) => id === values.signer) ?? document.signer
  const wording = redactPassagesWithheldFromAuthor(document.wording, document)
  const isValid = text.length <= maxWordingLength && validateWording(text, wording).length === 0
  const restorable = document.versions.filter((version) => version.subjectId === null || version.wording !== null)
  return {
    hasWording: document.hasWording,
    letterPreview: {...buildLetterPreview(document, values), signature: signer?.lines ?? []},
    preview:
      isValid && document.hasWording ? toDocumentView(fillWordingPlaceholders(normaliseWording(text), wording)) : null,
    placeholders: [...getPlaceholderValues(wording)].map(([name, fact]) => {
      const value = typeof fact === 'string' ? fact : fact.flatMap(blockToPlainLines).join(' ')
      return {
        name: `{${name}}`,
        value: value.length > maxShownValue ? `${value.slice(0, maxShownValue)}…` : value,
        isRequired: Object.hasOwn(wording.required, name),
      }
    }),
    shippedHref: wordingEditorPath(document, 'shipped'),
    versions: restorable.slice(0, maxShownVersions).map(({id, subjectId, recordedAt, recordedByName}) => ({
      label: t(subjectId === null ? 'wording.version.office' : 'wording.version.document'),
      href: wordingEditorPath(document, id),
      at: recordedAt,
      by: recordedByName,
    })),
  }
}
