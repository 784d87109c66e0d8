import type {PublishableKind} from '#lib/file-kinds'
import {serveWorkerTasks} from '#lib/sheets'
import {countSectionPages, renderCombinedPdf} from './bind.ts'
import type {CombinedPdfDefinition, PdfInspectionResult, PdfSection, PdfStampTexts, UnstampedPdf} from './book.ts'
import {prepareForConversion} from './convert-source.ts'
import {examinePdfOrPicture, type ImportedPdfOrPicture} from './examine.ts'
import type {FlowPages} from './flow/flow.ts'
import {readPdfFlow} from './flow/pdf.ts'
import {readWordFlow} from './flow/word.ts'
import {type ExternalLinkRemovalResult, removeLinks} from './links/remove-links.ts'
import type {PublicCopy} from './public-copy/findings.ts'
import {makePublicCopy} from './public-copy/public-copy.ts'
import {buildPdfStampsAndTrailer} from './stamp.ts'

export type PdfWorkerTask =
  | {foreign: readonly ImportedPdfOrPicture[]}
  | {officeFile: Uint8Array; extension: string}
  | {publicFile: Uint8Array; kind: PublishableKind}
  | {flowFile: Uint8Array; kind: 'pdf' | 'docx'}
  | {book: CombinedPdfDefinition; files: Uint8Array[]}
  | {contents: PdfSection['content'][]}
  | {bound: Omit<UnstampedPdf, 'body'>; stamps: PdfStampTexts}

// Silence pdf-lib, which warns about every flaw that it skips and quotes the file's content.
console.warn = () => {}

await serveWorkerTasks<
  PdfWorkerTask,
  PdfInspectionResult | 'begun' | number,
  UnstampedPdf | Uint8Array | ExternalLinkRemovalResult | PublicCopy | FlowPages | number[] | null
>(
  async (task, send) => {
    if ('officeFile' in task) {
      const source = await prepareForConversion(task.officeFile, task.extension)
      // Links are removed last. Otherwise a later edit could add a link that is never checked.
      return source ? removeLinks(source, task.extension) : 'unfaithful'
    }
    if ('publicFile' in task) return makePublicCopy(task.publicFile, task.kind)
    if ('flowFile' in task)
      return (task.kind === 'pdf' ? readPdfFlow(task.flowFile) : Promise.all([readWordFlow(task.flowFile)])).catch(
        () => [],
      )
    if ('book' in task) return renderCombinedPdf(task.book, task.files, send)
    if ('contents' in task) return countSectionPages(task.contents)
    if ('bound' in task) return buildPdfStampsAndTrailer(task.bound, task.stamps)
    send('begun')
    for (const file of task.foreign) send(await examinePdfOrPicture(file))
    return null
  },
  (result) => (result && typeof result === 'object' && 'body' in result ? [result.body.buffer] : []),
)
