// Live pages: a module's report on a year, built on each request, to serve as evidence or to be published.

import type {Deps, Reader, Translate} from '#core'
import {findUnrecordedPeriod, type RecordKeepingStartSource} from '#services/settings'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'

/**
 * A part of a live page: an optional heading, text and table, shown in that order. All content is formatted Thai text.
 */
export type GeneratedReportBlock = {
  heading?: string
  text?: string
  table?: {head: string[]; rows: string[][]}
  /**
   * Set if this block only explains why the page's content is missing: the data is not recorded, or it would identify
   * someone. A page with such a block is not ready for publication.
   */
  missingBecause?: 'unrecorded' | 'identifying'
}

/**
 * The input for building a live page. `on` is today. A page about a past year shows the state at the end of that year,
 * where known.
 */
export type GeneratedReportContext = {
  deps: Deps
  db: Reader
  provinceId: string
  fiscalYear: number
  on: Day
  t: Translate
  /** Loads this report page's content as it was last published for the given fiscal year. */
  readPublished?: (fiscalYear: number) => Promise<GeneratedReportBlock[] | undefined>
}

/**
 * Builds a module's report on a year, or returns null if there is nothing to report yet. No permission is checked and
 * the page may be published, so it must contain only counts and generally issued information, never personal data or
 * secrets. The title is the message `live.<name>`.
 */
export type YearlyReportGenerator = ((context: GeneratedReportContext) => Promise<GeneratedReportBlock[] | null>) & {
  counts?: RecordKeepingStartSource
  /**
   * Identifies the records on which part of this page reports, so that periods before they were kept in Mukda can be
   * detected. Use it instead of `counts` if the rest of the page does not depend on those records. The page must then
   * add the note about such periods itself.
   */
  alsoCounts?: RecordKeepingStartSource
}

/**
 * Wraps a report page whose figures are counted from records. For a year before the office began keeping those records
 * in Mukda, the page shows an explanatory note instead of figures.
 */
export const withUnrecordedPeriodNote = (
  counts: RecordKeepingStartSource,
  page: YearlyReportGenerator,
): YearlyReportGenerator =>
  Object.assign(
    async (context: GeneratedReportContext) => {
      const blocks = await page(context)
      return blocks && addIncompleteRecordsNote(context, counts, blocks)
    },
    {counts},
  )

/**
 * Adds a note if the records begin after the first day of the year. If the whole year is unrecorded, returns only the
 * note.
 */
export async function addIncompleteRecordsNote(
  {db, fiscalYear, on, t}: Pick<GeneratedReportContext, 'db' | 'fiscalYear' | 'on' | 't'>,
  counts: RecordKeepingStartSource,
  blocks: GeneratedReportBlock[],
): Promise<GeneratedReportBlock[]> {
  const year = {from: fiscalYearStart(fiscalYear), until: fiscalYearEnd(fiscalYear), today: on}
  const unrecorded = await findUnrecordedPeriod(db, counts, year, t)
  if (!unrecorded) return blocks
  if (unrecorded.isWhole) return [{text: unrecorded.text, missingBecause: 'unrecorded'}]
  return [{text: unrecorded.text}, ...blocks.filter(({text}) => text !== unrecorded.text)]
}

export const collectYearlyReportGenerators = ({modules}: Pick<Deps, 'modules'>): Map<string, YearlyReportGenerator> =>
  new Map(modules.flatMap(({livePages: live = {}}) => Object.entries(live)))

/** Converts blocks to the view model of the partial `paper/blocks`. */
export const buildReportBlocksModel = (blocks: readonly GeneratedReportBlock[]) =>
  blocks.map(({heading = null, text = null, table = null}) => ({heading, text, table}))

declare module '#core' {
  interface Module {
    /** The report pages that the module generates from current data, keyed by names such as `hr-report`. */
    livePages?: Record<string, YearlyReportGenerator>
  }
}
