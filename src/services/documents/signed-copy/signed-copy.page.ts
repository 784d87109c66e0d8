// The print page of a document that is never archived but always generated from the current records.

import type {Deps, Translate} from '#core'
import {bangkokDay} from '#thai'
import {type Ctx, translatorFor, withQuery} from '#web'
import {signedCopiesPath, wordingPath} from '../paths.ts'
import {type DocumentPeriod, periodQuery} from '../period.ts'
import {type DocumentNote, type DocumentSheet, sendDocument} from '../show-document.ts'
import {type DocumentTemplate, nullIfRefused} from '../template.ts'
import {findCustomWording} from '../wording/wording.store.ts'
import {listSignedCopies, type SignedCopy} from './signed-copy.store.ts'

export function signedCopyLabel({letter, signedOn: day, period}: SignedCopy, t: Translate): string {
  const label = letter ? t('original.copy.numbered', {letter, day}) : t('original.copy.unnumbered', {day})
  return period ? `${period}: ${label}` : label
}

type ShownSheet = DocumentSheet & {
  notes?: DocumentNote[]
  isDraft?: boolean
  /** The year or the days that this print covers. The form for a signed copy proposes it. */
  period?: string | undefined
  /** The id under which this print is reworded, if each period has a wording of its own. */
  wordingId?: string
  /** The days whose facts the wording editor shows. */
  wordingPeriod?: DocumentPeriod | undefined
}

/**
 * Shows the document with a list of its signed copies. Its authors get links to the scans, to the wording editor and to the
 * form for a further copy. Other readers get neither the scan nor the text of the signer's changes, because an author's
 * print may show more than theirs.
 */
export async function showWithSignedCopies(
  ctx: Ctx,
  deps: Deps,
  {name, requireAuthor, recurringKind}: Pick<DocumentTemplate, 'name' | 'requireAuthor' | 'recurringKind'>,
  subjectId: string,
  {view, model, notes = [], isDraft = false, period, wordingId = subjectId, wordingPeriod}: ShownSheet,
): Promise<void> {
  const t = translatorFor(ctx)
  const author = await requireAuthor?.(deps, deps.db, ctx.state.caller, subjectId).catch(nullIfRefused)
  const copiesPath = signedCopiesPath(name, subjectId)
  const copies = (await listSignedCopies(deps.db, name, subjectId)).flatMap((copy) => {
    const text = signedCopyLabel(copy, t)
    const entry = {text, href: author && copy.fileId ? `${copiesPath}/${copy.edition}/scan` : null}
    if (!copy.signerChanges) return [entry]
    const changes = author ? copy.signerChanges : t('print.withheld')
    return [entry, {text: t('original.copy.changed', {day: copy.signedOn, changes}), href: null}]
  })
  const caveat = copies.length > 0 ? [{text: t('original.copy.drawnToday'), href: null}] : []
  const own = recurringKind && (await findCustomWording(deps.db, recurringKind, subjectId))
  const reworded = own ? [{text: t('original.copy.reworded', {day: bangkokDay(own.recordedAt)}), href: null}] : []
  const editor = withQuery(wordingPath(name, wordingId), periodQuery(wordingPeriod))
  const actions = [
    ...(author?.stage === 'draft' ? [{label: t('wording.form.edit.title'), href: editor}] : []),
    ...(author
      ? [{label: t('original.form.addCopy.title'), href: withQuery(copiesPath, {period, periodTo: wordingPeriod?.to})}]
      : []),
  ]
  await sendDocument(ctx, deps, view, model, {notes: [...notes, ...reworded, ...caveat, ...copies], actions, isDraft})
}
