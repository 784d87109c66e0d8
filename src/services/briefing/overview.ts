// The cards that modules contribute to the province overview. Each module's own overview page starts with the same
// cards.
import {type Caller, type Deps, listEnabledModules, type Reader, type Translate} from '#core'
import {findUnrecordedPeriod, type RecordKeepingStartSource} from '#services/settings'
import type {PageViewerContext} from '#web'
import type {Chart} from '#web/charts'

/**
 * A card on an overview page: a key figure with its `unit`, an optional chart, and a link (`href`) to the list that the
 * figure counts.
 */
export type OverviewCard = {
  id: string
  title: string
  href: string
  figure: string | null
  unit: string | null
  isBreach: boolean
  late: {label: string; href: string} | null
  chart: Chart | null
  /** Individual records to list instead of a figure and a chart, or further overdue work (`isLate`) below the figure. */
  rows: {label: string; note: string; href: string; isLate: boolean; icon?: string}[]
  note: {label: string; href: string | null} | null
  isWide: boolean
}

type Heading = Pick<OverviewCard, 'id' | 'title' | 'href'>

const blank = {figure: null, unit: null, isBreach: false, late: null, chart: null, rows: [], note: null, isWide: false}

export const buildOverviewCard = (content: Heading & Partial<OverviewCard>): OverviewCard => ({...blank, ...content})

/** Builds a card for data that has not been recorded. It shows a dash, because a zero would be read as 'none'. */
export const buildNoDataCard = (heading: Heading, why: string, t: Translate): OverviewCard =>
  buildOverviewCard({...heading, figure: '–', unit: t('setting.records.missing'), note: {label: why, href: null}})

/**
 * Returns a 'not recorded' card to replace an empty card if the office has not yet started keeping the module's
 * records. Otherwise returns null.
 */
export async function buildNoDataCardIfModuleUnused(
  db: Reader,
  source: RecordKeepingStartSource,
  heading: Heading,
  {today, t}: PageViewerContext,
) {
  const unrecorded = await findUnrecordedPeriod(db, source, {from: today, until: today, today}, t)
  return unrecorded && buildNoDataCard(heading, unrecorded.text, t)
}

/** The display order of the overview's cards, by id. Unlisted cards come last. */
const order = ['sign', 'cycle', 'engagements', 'findings', 'agreement', 'breaches', 'due', 'matters']

export async function loadOverviewCards(
  deps: Deps,
  caller: Caller,
  reader: PageViewerContext,
): Promise<OverviewCard[]> {
  const cards = (
    await Promise.all(listEnabledModules(deps, caller).map((module) => module.overview?.(deps, reader, caller) ?? []))
  ).flat()
  const rank = ({id}: OverviewCard) => (order.includes(id) ? order.indexOf(id) : order.length)
  return cards.sort((one, other) => rank(one) - rank(other))
}

declare module '#core' {
  interface Module {
    /** Returns the module's cards for the province overview, limited to those that the user may see. */
    overview?(deps: Deps, reader: PageViewerContext, caller: Caller): Promise<OverviewCard[]>
  }
}
