// The types for a book: a PDF that combines Mukda's own text, uploaded PDFs and pictures, in sections that each begin
// on a new page.

export type PdfTextStyle = 'title' | 'subtitle' | 'heading' | 'label' | 'text' | 'note' | 'entry' | 'subentry'

/**
 * A paragraph of a book. `pageOf` is the ID of a section whose first page number is printed and linked at the right
 * margin. In the style `text`, tab-separated rows are laid out as a table.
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
   * Replacement text that is printed instead of the content, on at most as many pages. An empty list prints nothing.
   */
  instead?: PdfParagraph[]
  /**
   * The page numbers to print, if they do not simply continue from the previous section. If the replacement text in
   * `instead` is shorter, blank pages are added so that every number has a page.
   */
  labels?: string[]
  /** The text at the top of each page. */
  header?: string
  bookmark?: {title: string; nested: boolean}
  /** The text next to the page number. If omitted, as on a cover, no page number is printed. */
  footer?: string
  /** A marking printed in red at the top and bottom of each page. */
  mark?: string
  /** The name of the stamp printed on the section's pages. The stamp's text differs for each copy. */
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

/** A placeholder for a stamp: its name, the page orientation, and the PDF object number reserved for it. */
export type StampPlaceholder = {stamp: string; isWide: boolean; object: number}

/**
 * The part of a combined PDF that all copies share. Each copy is completed by appending its own stamp texts and the PDF
 * trailer, so `body` alone is not a valid PDF.
 */
export type UnstampedPdf = {body: Uint8Array<ArrayBuffer>; end: PendingPdfTrailer; blanks: StampPlaceholder[]}

/** The text of each stamp by its name. */
export type PdfStampTexts = Record<string, string>

/**
 * The result of examining an uploaded PDF. In `text`, a form feed ends each page. `flat` is set if a browser would fail
 * to show some form fields or comments, and is a copy with those drawn into the pages. `unfaithful` means that the file
 * opens, but its pages would look different once merged into a combined PDF.
 */
export type PdfExamination =
  | {outcome: 'pages'; pages: number; text: string; flat?: Uint8Array}
  | {outcome: 'encrypted' | 'broken' | 'unfaithful'}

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
