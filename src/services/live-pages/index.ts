// Live pages: a module's report on a year, built on each request, to serve as evidence or to be published.

import type {Deps, Reader, Translate} from '#core'
import {type RecordSource, unrecordedOf} from '#services/settings'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'

/** A heading, a text, a table, or several of them in this order. All is written out, in Thai. */
export type Block = {
  heading?: string
  text?: string
  table?: {head: string[]; rows: string[][]}
  /** Marks a note that stands in place of the page's content. A page with such a note is not ready for publication. */
  missingBecause?: 'unrecorded' | 'identifying'
}

/** `on` is today; a page about a past year shows how things stood at its end, where that is known. */
export type LivePageRequest = {
  deps: Deps
  db: Reader
  provinceId: string
  fiscalYear: number
  on: Day
  t: Translate
  /** Reads the last published edition of the same page about a fiscal year. */
  readPublished?: (fiscalYear: number) => Promise<Block[] | undefined>
}

/**
 * It is built without a permission check, for all who work in the province and perhaps for the public: it holds counts
 * and what was issued to all, never a person's data or a secret. Null where there is nothing to report for that year
 * yet. Its title is the message `live.<name>`.
 */
export type LivePage = ((context: LivePageRequest) => Promise<Block[] | null>) & {
  counts?: RecordSource
  /** In place of `counts`, for a page that also states what is true without records, and so writes its own note. */
  alsoCounts?: RecordSource
}

/** Wraps a page that counts records: for a year before they begin, it shows a note in place of its figures. */
export const counting = (counts: RecordSource, page: LivePage): LivePage =>
  Object.assign(
    async (context: LivePageRequest) => {
      const blocks = await page(context)
      return blocks && asFarAsRecorded(context, counts, blocks)
    },
    {counts},
  )

/** Adds a note when the records begin after the year's first day; for a year without any, only the note stays. */
export async function asFarAsRecorded(
  {db, fiscalYear, on, t}: Pick<LivePageRequest, 'db' | 'fiscalYear' | 'on' | 't'>,
  counts: RecordSource,
  blocks: Block[],
): Promise<Block[]> {
  const year = {from: fiscalYearStart(fiscalYear), until: fiscalYearEnd(fiscalYear), today: on}
  const unrecorded = await unrecordedOf(db, counts, year, t)
  if (!unrecorded) return blocks
  if (unrecorded.isWhole) return [{text: unrecorded.text, missingBecause: 'unrecorded'}]
  return [{text: unrecorded.text}, ...blocks.filter(({text}) => text !== unrecorded.text)]
}

export const livePagesOf = ({modules}: Pick<Deps, 'modules'>): Map<string, LivePage> =>
  new Map(modules.flatMap(({livePages: live = {}}) => Object.entries(live)))

/** For the partial `paper/blocks`. */
export const blocksModel = (blocks: readonly Block[]) =>
  blocks.map(({heading = null, text = null, table = null}) => ({heading, text, table}))

declare module '#core' {
  interface Module {
    /** By names such as `hr-report`. */
    livePages?: Record<string, LivePage>
  }
}
