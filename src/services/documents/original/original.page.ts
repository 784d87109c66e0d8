// What a print page says about signed originals, and the download of their scans.
import {extname} from 'node:path'
import type {Ability, Deps} from '#core'
import {notFound, orNotFound} from '#lib'
import {fileById, readFileName, sendFile} from '#services/files'
import {type Ctx, parseQueryParams, translatorFor} from '#web'
import {type EditionSummary, loadDocumentEdition} from '../issued.store.ts'
import {currentPathWithQuery, type DocumentNote} from '../show-document.ts'
import type {IssuedDocumentTable} from '../tables.ts'
import type {DocumentAuthorAccess, DocumentTemplate} from '../template.ts'
import {findSignedOriginal} from './original.store.ts'
import {canOpenEditionScan} from './original.ts'

declare module '#core' {
  interface Module {
    /**
     * Lists the URLs of the scans that the module stores for an archived edition, limited to those that the user may
     * open.
     */
    signedScans?(deps: Deps, ability: Ability, edition: IssuedDocumentTable): Promise<string[]>
  }
}

type ShownEdition = {
  template: DocumentTemplate
  row: IssuedDocumentTable
  author: DocumentAuthorAccess | null
  opensScan: boolean
}

/**
 * Sends the scan of an edition's signed original. The calling code must have checked that the user may open the
 * edition.
 * @throws Refusal not-found
 */
export async function sendEditionScan(
  ctx: Ctx,
  deps: Deps,
  {template, row, author, opensScan}: ShownEdition,
): Promise<void> {
  const fileId = (await findSignedOriginal(deps.db, row.id, parseQueryParams(ctx).letter === '2'))?.fileId
  if (!fileId || author?.scanRefusal || !(opensScan || canOpenEditionScan(template, row, author))) throw notFound()
  await sendScanFile(ctx, deps, fileId)
}

/** Sends a scan under a name that reveals nothing of its document. The caller has checked the permission. */
export async function sendScanFile(ctx: Ctx, deps: Deps, fileId: string): Promise<void> {
  const file = orNotFound(await fileById(deps.db, fileId))
  await sendFile(ctx, deps, file, true, {name: `ต้นฉบับ${extname(readFileName(deps, file))}`})
}

/**
 * Builds the notes about the signed paper original of the displayed document edition. If the edition has its own scan,
 * only that scan is linked. Otherwise the notes link to scans stored elsewhere, such as with the approval request.
 */
export async function buildSignedOriginalNotes(
  ctx: Ctx,
  deps: Deps,
  shown: ShownEdition,
  editions: EditionSummary[],
): Promise<DocumentNote[]> {
  const notes = await archivedNotes(ctx, deps, shown, editions)
  if ((await findSignedOriginal(deps.db, shown.row.id))?.fileId) return notes
  const {ability} = ctx.state.caller
  const scans = (
    await Promise.all(deps.modules.map((each) => each.signedScans?.(deps, ability, shown.row) ?? []))
  ).flat()
  const text = translatorFor(ctx)('original.note.scan')
  return [
    ...scans.map((href, at) => ({text: scans.length > 1 ? `${text} ${at + 1}/${scans.length}` : text, href})),
    ...notes,
  ]
}

/**
 * Builds the notes that link to a document's signed scan and show the signer's handwritten changes. If the displayed
 * edition is a correction that has neither, the notes come from the latest earlier edition that does.
 */
async function archivedNotes(
  ctx: Ctx,
  {db}: Deps,
  shown: ShownEdition,
  editions: EditionSummary[],
): Promise<DocumentNote[]> {
  const t = translatorFor(ctx)
  const {template, row, author} = shown
  for (const {id, edition} of editions.filter((each) => each.edition <= row.edition).reverse()) {
    const {fileId, signerChanges} = (await findSignedOriginal(db, id)) ?? {}
    const second = template.hasSecondLetter ? await findSignedOriginal(db, id, true) : undefined
    if (!fileId && !signerChanges && !second?.fileId) continue
    const mayOpen =
      shown.opensScan ||
      canOpenEditionScan(template, await loadDocumentEdition(db, row.kind, row.subjectId, edition), author)
    const refusal = mayOpen ? author?.scanRefusal : 'original.note.scanWithheld'
    const link = (key: string, letter: string | null) => ({
      text: t(refusal ?? key),
      href: refusal ? null : currentPathWithQuery(ctx, {edition: String(edition), as: 'scan', letter}),
    })
    const changes = refusal ? t(mayOpen ? refusal : 'print.withheld') : (signerChanges ?? '')
    const notes = [
      ...(fileId ? [link(second?.fileId ? 'original.note.firstScan' : 'original.note.scan', null)] : []),
      ...(second?.fileId && !(refusal && fileId) ? [link('original.note.secondScan', '2')] : []),
      ...(signerChanges ? [{text: t('original.note.changed', {changes}), href: null}] : []),
    ]
    if (id === row.id) return notes
    return notes.map((note) => ({...note, text: t('original.note.ofEdition', {edition, note: note.text})}))
  }
  return []
}
