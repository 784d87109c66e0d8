// Shows an issued document as it was archived, with later changes as notes beside it, or else its draft.

import {type Deps, recordKinds, type Translate, yieldToEventLoop} from '#core'
import {notFound, orNotFound, pluckIds} from '#lib'
import {signaturePath} from '#services/signatures'
import {type Ctx, parseQueryParams, show, translatorFor} from '#web'
import {applyWording} from './draft/apply-choices.ts'
import {noteCopyForSigning, notePrintedDraft} from './draft/printed-draft.ts'
import {loadEditionApprovals} from './edition-approval.ts'
import {parseArchivedDocumentViewModel} from './frozen-content.ts'
import {buildDocumentVerificationMark} from './imprint.ts'
import {type EditionSummary, listDocumentEditions, loadDocumentEdition} from './issued.store.ts'
import {layOutDocument} from './layout/layout-thread.ts'
import {showWithSignedCopies} from './original/copies.page.ts'
import {buildSignedOriginalNotes, sendEditionScan} from './original/original.page.ts'
import {findSignedOriginal} from './original/original.store.ts'
import {canEditDocumentWording, canOpenEditionScan} from './original/original.ts'
import {editDocumentWordingPath, signedOriginalPath} from './paths.ts'
import {type DocumentPeriod, periodLabel} from './period.ts'
import {escapeDocumentHtmlText} from './sheet-html.ts'
import {
  currentPathWithQuery,
  type DocumentNote,
  type DocumentPage,
  isDocumentJsonRequested,
  sendDocument,
  sendPrintOrWordDocument,
} from './show-document.ts'
import type {IssuedDocumentTable} from './tables.ts'
import {type DocumentTemplate, nullIfRefused, readNamedRecords} from './template.ts'
import {
  fillRestrictedPassages,
  fillRestrictedPassagesInModel,
  type RestrictedPassageTexts,
  redactModelPassages,
  redactPassages,
} from './withheld.ts'
import {listEditorLinks} from './wording/editor-title.ts'

type ShowIssuedOptions = {
  /** Returns whether the user may read the restricted passage of the document that `what` identifies. */
  may?: (what: string) => boolean
  fill?: RestrictedPassageTexts
  /** If true, only the first withheld passage of each name gets a notice, and the others are left out. */
  withholdsOnce?: boolean
  /** If true, the user may open the scan of a document with restricted passages without being its author. */
  opensScan?: boolean
  /** If true, a new edition is being drafted, and the draft is shown unless an archived edition is requested. */
  drafting?: boolean
  /** If true, the document has been submitted and will be signed as it is, so it has no draft mark. */
  isProposed?: boolean
  /**
   * Notes to display beside the document or its draft. Most describe changes to the underlying record after the
   * document was issued.
   */
  since?: DocumentNote[]
  /** A line in Thai that is printed above the archived text, such as that the document has been replaced. */
  stamp?: string
  /** The target of the back link, if it is not the record's page. */
  back?: string
  /** If true, the user may see only the latest edition, not the text before a correction. */
  latestOnly?: boolean
  /** Hides later editions, which are other letters about the same record. */
  upToEdition?: number | undefined
  /**
   * If true, a hash of the audit trail (its seal) is printed on the document. Recipients outside the office then hold
   * evidence against later changes to the trail.
   */
  withSeal?: boolean
  /** Sets `DocumentPage.secretTitle`, including for editions that were archived without it. */
  secretTitle?: string
  /** The days that a recurring report covers. */
  period?: DocumentPeriod
}

/**
 * Responds with a document's archived copy, or with a draft if it has not been issued yet. If it was corrected after
 * being issued, the query parameter `edition` selects an earlier copy by its number, or the last `approved` one.
 */
export async function showIssuedDocument(
  ctx: Ctx,
  deps: Deps,
  form: DocumentTemplate,
  subjectId: string,
  {
    may = () => true,
    fill = {},
    withholdsOnce,
    opensScan = false,
    drafting = false,
    isProposed = false,
    since = [],
    stamp,
    back,
    latestOnly,
    upToEdition = Number.POSITIVE_INFINITY,
    withSeal = false,
    secretTitle,
    period,
  }: ShowIssuedOptions = {},
): Promise<void> {
  const editions = (await listDocumentEditions(deps.db, form.name, subjectId))
    .filter(({edition}) => edition <= upToEdition)
    .slice(latestOnly ? -1 : 0)
  const announced = () => (withholdsOnce ? new Set<string>() : undefined)
  const shown = (model: DocumentPage) =>
    redactModelPassages(
      fillRestrictedPassagesInModel({...model, ...(back && {back}), ...(secretTitle && {secretTitle})}, fill),
      may,
      announced(),
    )
  const {as, edition: requested} = parseQueryParams(ctx)
  const approvals = await loadEditionApprovals(deps, form.name, subjectId)
  const edition =
    editions.findLast((each) =>
      requested === 'approved' ? approvals.has(each.id) : each.edition === Number(requested),
    ) ?? (drafting ? undefined : editions.at(-1))
  const t = translatorFor(ctx)
  const author = (await form.requireAuthor?.(deps, deps.db, ctx.state.caller, subjectId).catch(nullIfRefused)) ?? null
  const editor = editDocumentWordingPath(form.name, subjectId)
  if (!edition) {
    if (as === 'scan') throw notFound()
    const drawn = await applyWording(
      deps.db,
      form.name,
      subjectId,
      orNotFound(await form.draw(deps, deps.db, subjectId)),
    )
    if (form.isNeverArchived) {
      const sheet = {view: form.view, model: shown(drawn.model), notes: since, isDraft: drafting}
      return showWithSignedCopies(ctx, deps, form, subjectId, {
        ...sheet,
        period: period && periodLabel(period),
        wordingPeriod: period,
        editable: drawn,
      })
    }
    const unitId = author?.record.unitId
    if (isProposed && unitId) await noteCopyForSigning(ctx, deps, {template: form, subjectId}, unitId)
    const printed =
      isProposed || since.some(({withholdsCleanCopy}) => withholdsCleanCopy)
        ? []
        : await notePrintedDraft(ctx, deps, {kind: form.name, subjectId}, drawn, {view: form.view, model: drawn.model})
    const mayEdit = author !== null && author.stage !== 'frozen'
    return sendDocument(ctx, deps, form.view, shown(drawn.model), {
      notes: [...since, ...(mayEdit ? printed : [])],
      listActions: (letters) => (mayEdit ? listEditorLinks(t, editor, {...drawn, letters}) : []),
      isDraft: !isProposed,
    })
  }
  const row = await loadDocumentEdition(deps.db, form.name, subjectId, edition.edition)
  if (as === 'scan') return sendEditionScan(ctx, deps, {template: form, row, author, opensScan})
  await yieldToEventLoop()
  const model = parseArchivedDocumentViewModel(row.model) as DocumentPage
  if (isDocumentJsonRequested(ctx)) return show(ctx, deps, form.view, shown(model))
  const original = await findSignedOriginal(deps.db, row.id)
  await yieldToEventLoop()
  const notes = [
    ...(await buildSignedOriginalNotes(ctx, deps, {template: form, row, author, opensScan}, editions)),
    // While an amendment is drafted, the warnings for its signer do not concern the archived text.
    ...since.filter(({forSigner}) => !drafting || !forSigner),
    ...(await listRenamingNotes(deps, row, t)),
    ...editionNotes(ctx, row, editions, t),
  ]
  const recordOriginal = {
    label: t('paperRecord.form.record.title'),
    href: original
      ? `${signaturePath(original.signature.id)}/correction`
      : signedOriginalPath(form.name, subjectId, row.edition),
  }
  await yieldToEventLoop()
  const filled = fillRestrictedPassages(row.sheet, fill, escapeDocumentHtmlText)
  await yieldToEventLoop()
  const html = redactPassages(filled, may, announced())
  const approval = approvals.get(row.id)
  const document = await layOutDocument({sheet: {html, original, stamp}, notes, approval, isFinal: true})
  const parts = {wording: true, signing: 'signature' in model, letters: document.letters}
  const actions = [
    ...(author?.stage === 'unsigned' && (await canEditDocumentWording(deps.db, author.stage, editions.at(-1)))
      ? listEditorLinks(t, editor, parts)
      : []),
    ...(author && canOpenEditionScan(form, row, author) ? [recordOriginal] : []),
  ]
  const site = deps.config.publicUrl ?? `${ctx.protocol}://${ctx.host}`
  await yieldToEventLoop()
  const imprint = await buildDocumentVerificationMark(deps, row, {site, withSeal, isSecret: document.isSecret})
  // The text comes from the archived sheet, so the page needs only these parts of the model.
  const page = shown({
    title: model.title,
    crumbs: [],
    back: model.back,
    ...(model.secretTitle && {secretTitle: model.secretTitle}),
  })
  await sendPrintOrWordDocument(ctx, deps, document, page, {notes, imprint, actions, issuedOn: row.issuedOn})
}

/** Notes on the people and units that were renamed since the document was issued. */
async function listRenamingNotes(deps: Deps, {named}: IssuedDocumentTable, t: Translate): Promise<DocumentNote[]> {
  const notes: DocumentNote[] = []
  for (const [kind, those] of Map.groupBy(readNamedRecords(named), (each) => each.kind)) {
    const record = recordKinds(deps).get(kind)
    const ids = pluckIds(those)
    const names = await (record?.letterheads?.(deps.db, ids) ?? record?.names?.(deps.db, ids, 'th'))
    const renamed = those.filter(({id, name}) => names?.get(id) && names.get(id) !== name)
    if (renamed.length === 0) continue
    const since = await record?.namedSince?.(deps.db, ids, deps.clock.today())
    for (const {id, name} of renamed) {
      const now = names?.get(id) ?? ''
      const day = since?.get(id)
      notes.push({text: day ? t('print.renamedOn', {name, now, day}) : t('print.renamed', {name, now}), href: null})
    }
  }
  return notes
}

function editionNotes(
  ctx: Ctx,
  row: IssuedDocumentTable,
  editions: readonly EditionSummary[],
  t: Translate,
): DocumentNote[] {
  const others = editions.filter(({edition}) => edition !== row.edition)
  return [
    ...(row.afterwards === 1 ? [{text: t('print.afterwards'), href: null}] : []),
    ...(row.reason === null ? [] : [{text: t('print.corrected', {reason: row.reason}), href: null}]),
    ...others.map(({edition, issuedOn: day}) => ({
      text: t(edition > row.edition ? 'print.laterEdition' : 'print.earlierEdition', {edition, day}),
      href: currentPathWithQuery(ctx, {edition: String(edition)}),
    })),
  ]
}
