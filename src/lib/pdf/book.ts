// The types for a book: a PDF that combines Mukda's own text, uploaded PDFs and pictures, in sections that each begin
// on a new page.

export type PdfTextStyle = 'title' | 'subtitle' | 'heading' | 'label' | 'text' | 'note' | 'entry' | 'subentry'

/**
 * A paragraph of a generated PDF. If `pageOf` holds a section's ID, that section's page number is printed as a link at
 * the right margin, as in a table of contents. In the style `text`, tab-separated rows are laid out as a table.
 */
export type PdfParagraph = {style: PdfTextStyle; text: string; pageOf?: string}

/** The content of a section. `pdf` and `picture` are indexes into the book's list of files. */
type SectionContent = {blocks: PdfParagraph[]} | {pdf: number; pages: number} | {picture: number}

export type PdfSection = {
  id: string
  /**
   * The section's content. Its length determines how many page numbers are reserved for the section, even when the
   * replacement text in `instead` is printed in its place.
   */
  content: SectionContent
  /**
   * Text to print in place of the section's `content`. It takes up no more pages than the content would. An empty list
   * prints nothing.
   */
  instead?: PdfParagraph[]
  /**
   * The page numbers to print on this section's pages. By default, numbering continues from the previous section. If
   * the text in `instead` fills fewer pages than there are numbers, blank pages are added.
   */
  labels?: string[]
  /** The text at the top of each page. */
  header?: string
  bookmark?: {title: string; nested: boolean}
  /** The text next to the page number. If omitted, as on a cover, no page number is printed. */
  footer?: string
  /** A marking printed in red at the top and bottom of each page. */
  mark?: string
  /**
   * Names a placeholder for text that is stamped on this section's pages. Each copy of the PDF fills it with its own
   * text.
   */
  stamp?: string
}

export type CombinedPdfDefinition = {
  title: string
  /** The word before a page number. */
  pageWord: string
  sections: PdfSection[]
  attachments: {name: string; mediaType: string; file: number}[]
}

/**
 * The data needed to finish a PDF later: the byte offset of each object by number, the length so far, and the numbers
 * of the root and info objects.
 */
export type PendingPdfTrailer = {offsets: (number | undefined)[]; length: number; root: number; info: number}

/**
 * Reserves a PDF object for a stamp, which is text on the pages that differs in each copy. `stamp` is the stamp's name,
 * `isWide` means landscape pages, and `object` is the reserved object number.
 */
export type StampPlaceholder = {stamp: string; isWide: boolean; object: number}

/**
 * The part of a combined PDF that is the same in every copy. `body` alone is not a valid PDF. Each copy is completed by
 * appending the texts stamped on its pages, which fill the placeholders in `blanks`, and then the PDF trailer.
 */
export type UnstampedPdf = {body: Uint8Array<ArrayBuffer>; end: PendingPdfTrailer; blanks: StampPlaceholder[]}

/** The texts to stamp on one copy of a PDF, keyed by the name of the placeholder that each fills. */
export type PdfStampTexts = Record<string, string>

/**
 * The result of checking an uploaded PDF. `text` is its text, with a form feed after each page. If a browser would not
 * show some form fields or comments, `flat` is a copy with those drawn into the pages. The outcome `unfaithful` means
 * that the pages would look different when merged into a larger PDF.
 */
export type PdfInspectionResult =
  {outcome: 'pages'; pages: number; text: string; flat?: Uint8Array} | {outcome: 'encrypted' | 'broken' | 'unfaithful'}

/** The size of an A4 page in points. */
export const a4 = {width: 595.28, height: 841.89}

export const a4PageSize = (isWide: boolean): [number, number] =>
  isWide ? [a4.height, a4.width] : [a4.width, a4.height]

/** The height of the header and footer areas, which imported content never covers. */
export const headerFooterHeight = 40

export const pdfLimits = {pages: 2000, characters: 300_000, secondsEach: 60, heapMb: 512, bufferMb: 768}

/** The left and right margin of the header and footer. */
export const headerFooterMargin = 36

export const headerFooterStyles = {
  footer: {font: 'regular', size: 9, colour: '#444444'},
  mark: {font: 'bold', size: 13, colour: '#c00000'},
  pageNumber: {font: 'bold', size: 12},
} as const
