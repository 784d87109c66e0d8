// What a book is made from: own text, other people's PDFs and pictures, in sections that each begin on a new page.

export type Style = 'title' | 'subtitle' | 'heading' | 'label' | 'text' | 'note' | 'entry' | 'subentry'

/**
 * `pageOf`: the id of a section, whose first page is printed at the right margin and linked.
 * In the style `text`, rows with tabs between their cells are set as a table.
 */
export type Block = {style: Style; text: string; pageOf?: string}

/** `file` is the place of the bytes among the book's files. */
type Content = {blocks: Block[]} | {pdf: number; pages: number} | {picture: number}

export type Section = {
  id: string
  /** Decides how many page numbers the section takes, also where `instead` is printed. */
  content: Content
  /** Printed in place of the content, on no more pages than that would take; nothing at all if empty. */
  instead?: Block[]
  /** Its page numbers, if they do not simply count on. `instead` is filled up to them with blank pages. */
  labels?: string[]
  /** Stands at the head of each page. */
  header?: string
  bookmark?: {title: string; nested: boolean}
  /** Stands beside the page number. Without it, as on a cover, no number is printed. */
  footer?: string
  /** Stands in red at the head and foot of each page. */
  mark?: string
  /** Its pages bear the stamp of this name, which differs from copy to copy. */
  stamp?: string
}

export type Book = {
  title: string
  /** The word before a page number. */
  pageWord: string
  sections: Section[]
  attachments: {name: string; mediaType: string; file: number}[]
}

/** The end of a PDF as it is known before it is written: where each object begins, by its number, and two of them. */
export type OpenEnd = {offsets: (number | undefined)[]; length: number; root: number; info: number}

/** A stamp that pages draw, and the number of the object that they expect it in. */
export type Blank = {stamp: string; isWide: boolean; object: number}

/** A book but for its end, which holds the stamps of one copy. `body` alone is no PDF. */
export type BoundBook = {body: Uint8Array<ArrayBuffer>; end: OpenEnd; blanks: Blank[]}

/** The text of each stamp by its name. */
export type Stamps = Record<string, string>

/**
 * A form feed ends each page of `text`. `flat`: the PDF with the fields and comments drawn that a browser would leave out.
 * `unfaithful`: it opens, but its pages in a book would not show what a viewer does.
 */
export type Examined =
  | {outcome: 'pages'; pages: number; text: string; flat?: Uint8Array}
  | {outcome: 'encrypted' | 'broken' | 'unfaithful'}

/** Sizes are in points. */
export const a4 = {width: 595.28, height: 841.89}

export const sizeFor = (isWide: boolean): [number, number] => (isWide ? [a4.height, a4.width] : [a4.width, a4.height])

/** The bands at the head and foot of a page, into which nothing foreign is drawn. */
export const band = 40

export const pdfLimits = {pages: 2000, characters: 300_000, secondsEach: 60, heapMb: 512, bufferMb: 768}

/** The margin of what stands in the bands. */
export const side = 36

export const types = {
  footer: {font: 'regular', size: 9, colour: '#444444'},
  mark: {font: 'bold', size: 13, colour: '#c00000'},
  pageNumber: {font: 'bold', size: 12},
} as const
