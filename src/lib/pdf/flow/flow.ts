// A document's text as paragraphs and tables, which flow to the width of a screen.

export type FlowCell = {text: string; columns: number; rows: number}
export type FlowBlock = {kind: 'paragraph'; text: string} | {kind: 'table'; rows: FlowCell[][]}

/** The text of one page. `hasPictures` says that the page also has pictures or drawings, which are left out. */
export type FlowPage = {blocks: FlowBlock[]; hasPictures: boolean}

/** A document's pages. A page that is null or missing must be shown as the original. */
export type FlowPages = (FlowPage | null)[]

export const flowLimits = {megabytes: 50, pages: 200, characters: 300_000, seconds: 15, marksOnPage: 20_000}

/** Thrown where text might be hidden from a reader of the original, or might read differently there. */
class UncertainText extends Error {}

export function requireCertain(condition: unknown, doubt: string): asserts condition {
  if (!condition) throw new UncertainText(doubt)
}

/** Text below this size in points cannot be read. */
export const minTextSize = 3
