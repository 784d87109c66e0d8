// The shared template of the personal data module's documents. Official documents are in Thai for every reader.
import type {Deps, Reader} from '#core'
import {
  applyWording,
  blockToPlainLines,
  buildBodyFromStandardWording,
  type DocumentBody,
  loadDocumentSigning,
  toDocumentView,
  type Wording,
} from '#services/documents'
import {buildReportBlocksModel, type GeneratedReportBlock} from '#services/live-pages'
import {loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {privacyDelegableDocuments} from './privacy.ts'

export const privacyDocumentView = 'privacy/paper'

type Sheet = {title: string; on: Day; back: string; blocks: GeneratedReportBlock[]}

/** Builds the view model of a plain document, which has no addressee and no signature. */
export async function buildPrivacyDocument(deps: Deps, db: Reader, unitId: string, {on, blocks, ...sheet}: Sheet) {
  const {unit: province} = await loadOfficeNames(deps, db, unitId)
  const head = {province, date: formatDay(on, 'th', 'long'), to: null, letter: null, signerName: null}
  return {model: {...sheet, ...head, crumbs: [], blocks: buildReportBlocksModel(blocks)}, named: []}
}

/**
 * Converts a document's body to the blocks that the privacy document view renders. Each heading is merged into one
 * block with the paragraph below the heading.
 */
function convertBodyToBlocks({opening, blocks, closing}: DocumentBody): GeneratedReportBlock[] {
  const converted: GeneratedReportBlock[] = opening ? [{text: opening}] : []
  for (const block of blocks) {
    const text = blockToPlainLines(block).join('\n')
    const last = converted.at(-1)
    if (block.kind === 'heading') converted.push({heading: text})
    else if (last && !last.text) last.text = text
    else converted.push({text})
  }
  return closing ? [...converted, {text: closing}] : converted
}

/**
 * The details of a letter. `name` is the name of its template; `refers` is the number and date of an earlier letter.
 */
type Letter = Omit<Sheet, 'blocks'> & {
  name: string
  subjectId: string
  to: string
  letter: string | null
  refers?: string | null
}

export const loadPrivacyLetterSigning = (deps: Deps, db: Reader, unitId: string, day?: Letter['on']) =>
  loadDocumentSigning(deps, db, {unitId, matter: privacyDelegableDocuments.matter, day})

/** Builds the view model of a letter from the province, using the office's own wording. */
export async function buildPrivacyLetter(
  deps: Deps,
  db: Reader,
  {name, subjectId, to, letter, refers = null, ...sheet}: Letter,
  wording: Wording,
) {
  const {model: frame} = await buildPrivacyDocument(deps, db, wording.unitId, {...sheet, blocks: []})
  const signing = await loadPrivacyLetterSigning(deps, db, wording.unitId, sheet.on)
  const shipped = {
    ...frame,
    ...signing.model,
    to,
    letter,
    refers,
    document: toDocumentView(buildBodyFromStandardWording(wording).document),
  }
  // Take only the body. The editor reads Mukda's own proposal for the head from this model.
  const {document} = (await applyWording(db, name, subjectId, {model: shipped, wording, named: []})).model
  const blocks = buildReportBlocksModel(convertBodyToBlocks(document))
  return {model: {...shipped, document, blocks}, wording, signing, named: []}
}
