// The print page of a document that is never archived but always generated from the current records.

import type {Deps, Translate} from '#core'
import {parseScanIds, signaturePath} from '#services/signatures'
import {bangkokDay} from '#thai'
import {type Ctx, translatorFor, withQuery} from '#web'
import {editDocumentWordingPath, signedCopiesPath} from '../paths.ts'
import {type DocumentPeriod, periodQuery} from '../period.ts'
import {type DocumentNote, type DocumentViewAndModel, sendDocument} from '../show-document.ts'
import {type DocumentTemplate, nullIfRefused} from '../template.ts'
import type {EditableDocument} from '../wording/editable.ts'
import {type EditableParts, listEditorLinks} from '../wording/editor-title.ts'
import {findCustomWording} from '../wording/wording.store.ts'
import {listSignedCopies, type SignedCopy} from './original.store.ts'

export function signedCopyLabel({letter, signedOn: day, period, signer: name}: SignedCopy, t: Translate): string {
  const label = letter ? t('original.copy.numbered', {letter, day}) : t('original.copy.unnumbered', {day})
  const signed = name ? t('original.copy.signedBy', {copy: label, name}) : label
  return period ? `${period}: ${signed}` : signed
}

type ShownSheet = DocumentViewAndModel & {
  notes?: DocumentNote[]
  isDraft?: boolean
  /**
   * The year or date range that this printout covers, as text. It is prefilled in the form for recording a signed copy.
   */
  period?: string | undefined
  /** The ID under which this printout's custom wording is stored, if each reporting period has its own wording. */
  wordingId?: string
  /** The reporting period whose data the wording editor shows in its preview. */
  wordingPeriod?: DocumentPeriod | undefined
  /** What a template offers for editing. A document without a template says so in its `draft`. */
  editable?: EditableParts
}

type NeverArchivedDocument = Pick<DocumentTemplate, 'name' | 'requireAuthor' | 'recurringKind'> &
  Partial<Pick<EditableDocument, 'draft'>>

/**
 * Shows a document with the list of its signed printouts. Authors also get links to the scans, the wording editor and
 * the form for recording another signed copy. Other users see neither the scans nor the signer's handwritten changes,
 * because the signed printout may contain data that is hidden from them.
 */
export async function showWithSignedCopies(
  ctx: Ctx,
  deps: Deps,
  {name, requireAuthor, recurringKind, draft}: NeverArchivedDocument,
  subjectId: string,
  {view, model, notes = [], isDraft = false, period, wordingId = subjectId, wordingPeriod, editable}: ShownSheet,
): Promise<void> {
  const t = translatorFor(ctx)
  const author = await requireAuthor?.(deps, deps.db, ctx.state.caller, subjectId).catch(nullIfRefused)
  const copiesPath = signedCopiesPath(name, subjectId)
  const copies = (await listSignedCopies(deps.db, name, subjectId)).flatMap((copy) => {
    const text = signedCopyLabel(copy, t)
    const entry = {text, href: author && parseScanIds(copy).length > 0 ? `${copiesPath}/${copy.edition}/scan` : null}
    const correction = {
      text: t('original.copy.correct', {day: copy.signedOn}),
      href: `${signaturePath(copy.id)}/correction`,
    }
    const changes = author ? (copy.signerChanges ?? '') : t('print.withheld')
    return [
      entry,
      ...(copy.signerChanges ? [{text: t('original.copy.changed', {day: copy.signedOn, changes}), href: null}] : []),
      ...(author ? [correction] : []),
    ]
  })
  const caveat = copies.length > 0 ? [{text: t('original.copy.drawnToday'), href: null}] : []
  const own = recurringKind && (await findCustomWording(deps.db, recurringKind, subjectId))
  const reworded = own ? [{text: t('original.copy.reworded', {day: bangkokDay(own.recordedAt)}), href: null}] : []
  const editor = withQuery(editDocumentWordingPath(name, wordingId), periodQuery(wordingPeriod))
  const parts = author?.stage === 'draft' && (editable ?? (await draft?.(deps, deps.db, wordingId)))
  const addCopy = withQuery(copiesPath, {period, ...periodQuery(wordingPeriod)})
  await sendDocument(ctx, deps, view, model, {
    notes: [...notes, ...reworded, ...caveat, ...copies],
    listActions: (letters) => [
      ...(parts ? listEditorLinks(t, editor, editable ? {...parts, letters} : parts) : []),
      ...(author ? [{label: t('paperRecord.form.record.title'), href: addCopy}] : []),
    ],
    isDraft,
  })
}
