// A live page: what a slice knows about a year, drawn whenever it is asked for, to serve as evidence or to be published.
import type {Reader} from './db/database.ts'
import type {Translate} from './messages/index.ts'
import type {Parts} from './slice.ts'
import type {Day} from './thai/day.ts'

/** A heading, a text, a table, or several of them in this order. All is written out, in Thai. */
export type Block = {heading?: string; text?: string; table?: {head: string[]; rows: string[][]}}

/** `on` is today; a page about a year that is over tells how things stood at its end, where that is known. */
export type LiveAsked = {parts: Parts; db: Reader; provinceId: string; fiscalYear: number; on: Day; t: Translate}

/**
 * It is drawn without a reader, for all who work in the province and perhaps for the public: it holds counts and what
 * was issued to all, never a person's data or a secret. Null where there is nothing to tell of that year yet. Its title
 * is the message `live.<name>`.
 */
export type LivePage = (asked: LiveAsked) => Promise<Block[] | null>

export const livePagesOf = ({slices}: Pick<Parts, 'slices'>): Map<string, LivePage> =>
  new Map(slices.flatMap(({live = {}}) => Object.entries(live)))

/** For the partial `paper/blocks`. */
export const blocksModel = (blocks: readonly Block[]) =>
  blocks.map(({heading = null, text = null, table = null}) => ({heading, text, table}))
