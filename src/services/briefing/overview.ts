// What modules contribute to the province's overview. Their own overviews begin with the same cards.
import {type Caller, type Deps, modulesFor, type Reader, type Translate} from '#core'
import {type RecordSource, unrecordedOf} from '#services/settings'
import type {PageReader} from '#web'
import type {Chart} from '#web/charts'

/** One question: a figure with its `unit`, a picture, and at `href` the list that the figure counts. */
export type Card = {
  id: string
  title: string
  href: string
  figure: string | null
  unit: string | null
  isBreach: boolean
  late: {label: string; href: string} | null
  chart: Chart | null
  /** Records by name, in place of a figure and a picture. */
  rows: {label: string; note: string; href: string}[]
  note: {label: string; href: string | null} | null
  isWide: boolean
}

type Heading = Pick<Card, 'id' | 'title' | 'href'>

const blank = {figure: null, unit: null, isBreach: false, late: null, chart: null, rows: [], note: null, isWide: false}

export const card = (content: Heading & Partial<Card>): Card => ({...blank, ...content})

/** A card without a figure, because a zero would read as 'none'. */
export const unrecordedCard = (heading: Heading, why: string, t: Translate): Card =>
  card({...heading, figure: '–', unit: t('setting.records.missing'), note: {label: why, href: null}})

/** For a card that counts nothing: what stands in its place while the module's records have not begun, else null. */
export async function beforeRecords(db: Reader, source: RecordSource, heading: Heading, {today, t}: PageReader) {
  const unrecorded = await unrecordedOf(db, source, {from: today, until: today, today}, t)
  return unrecorded && unrecordedCard(heading, unrecorded.text, t)
}

/** The cards of the province's overview, by their ids. Others follow them. */
const order = ['sign', 'cycle', 'engagements', 'findings', 'agreement', 'breaches', 'due', 'matters']

export async function overviewCards(deps: Deps, caller: Caller, reader: PageReader): Promise<Card[]> {
  const cards = (
    await Promise.all(modulesFor(deps, caller).map((module) => module.overview?.(deps, reader, caller) ?? []))
  ).flat()
  const rank = ({id}: Card) => (order.includes(id) ? order.indexOf(id) : order.length)
  return cards.sort((one, other) => rank(one) - rank(other))
}

declare module '#core' {
  interface Module {
    /** Its cards of the province's overview; none that the reader may not see. */
    overview?(deps: Deps, reader: PageReader, caller: Caller): Promise<Card[]>
  }
}
