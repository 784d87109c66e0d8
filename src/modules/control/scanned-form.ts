// For an internal control form that was signed on paper, shows its scan instead of a generated document. Only part of
// such a form is typed into Mukda, and that partial content must never be printed as if it had been signed.
import type {Deps} from '#core'
import {textBlock} from '#services/approvals'
import {
  blockToPlainLines,
  type DocumentTemplate,
  listDocumentEditions,
  loadDocumentEdition,
  parseArchivedDocumentViewModel,
  showDocument,
} from '#services/documents'
import {type DatedSignature, listPaperEntries, parseScanIds} from '#services/signatures'
import {type Ctx, parseQueryParams, translatorFor} from '#web'
import {assessmentSubject} from './control.ts'
import {type ControlFormPage, controlPrintViewName, formatLongThaiDate, paperOnlyFormPlaceholder} from './sheet.ts'

type ArchivedLeaf = ControlFormPage & {signature: string[]}
type ArchivedModel = {title: string; back: string; leaves: [ArchivedLeaf, ...ArchivedLeaf[]]}

/**
 * Whether a page of an internal control form is effectively blank. It either just tells the reader to see the scan, or
 * has a table in which every answer is '-'.
 */
function hasNoContent({blocks: [first]}: ControlFormPage): boolean {
  if (first?.kind === 'table') return first.rows.length > 0 && first.rows.every(([, answer]) => answer?.text === '-')
  return first !== undefined && blockToPlainLines(first).includes(paperOnlyFormPlaceholder)
}

const describePaper = ({paperNumber, doneOn, signer}: DatedSignature): string =>
  `ต้นฉบับ${paperNumber ? `ที่ ${paperNumber} ` : ''}ลงวันที่ ${formatLongThaiDate(doneOn)}${signer ? ` ลงนามโดย ${signer}` : ''}`

/**
 * If the requested edition of a form was entered from a paper original, responds with an unsigned cover sheet that
 * links to the scans. The caller must already have checked that the user may see the record.
 * @returns whether a response was sent
 */
export async function showScanCoverSheetIfOnPaper(
  ctx: Ctx,
  deps: Deps,
  {name}: DocumentTemplate,
  {subject, id, drafting}: {subject: string; id: string; drafting: boolean},
): Promise<boolean> {
  const query = parseQueryParams(ctx)
  const editions = await listDocumentEditions(deps.db, name, id)
  const shown = editions.find(({edition}) => edition === Number(query.edition)) ?? (drafting ? null : editions.at(-1))
  if (!shown) return false
  const {title, back, leaves} = parseArchivedDocumentViewModel(
    (await loadDocumentEdition(deps.db, name, id, shown.edition)).model,
  ) as ArchivedModel
  const entry = (await listPaperEntries(deps.db, {subject, id})).findLast(({doneOn}) => doneOn === shown.issuedOn)
  // Detect an assessment that an agency sent as a paper letter. The secretary enters only the parts that the province's
  // report needs, so only the scan has the full text.
  const isAgencyLetter = subject === assessmentSubject && entry && leaves[0].signature[0] === `(${entry.signer ?? ''})`
  if (!isAgencyLetter && !hasNoContent(leaves[0])) return false

  const t = translatorFor(ctx)
  const scans = (entry ? parseScanIds(entry) : []).map((fileId, at) => ({
    text: t('control.openScan', {number: at + 1}),
    href: `/files/${fileId}`,
  }))
  const otherEditions = editions
    .filter((each) => each !== shown)
    .map(({edition, issuedOn: day}) => ({
      text: t(edition > shown.edition ? 'print.laterEdition' : 'print.earlierEdition', {edition, day}),
      href: `${ctx.path}?edition=${edition}`,
    }))
  const blocks = [textBlock(paperOnlyFormPlaceholder), ...(entry ? [textBlock(describePaper(entry))] : [])]
  const cover = {form: null, head: [title], to: null, wide: false, draft: false, blocks, signature: []}
  await showDocument(ctx, deps, controlPrintViewName, {title, crumbs: [], back, leaves: [cover]}, [
    ...scans,
    ...otherEditions,
  ])
  return true
}
