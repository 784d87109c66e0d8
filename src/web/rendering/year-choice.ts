// Builds the year selector (`partials/years`) from a page's links to years.
import type {Translate} from '#core'

/**
 * A link in the year selector. Its Buddhist Era year is `year`, or else the one in `label`. A link without a year, such
 * as 'all years', keeps its label.
 */
type YearLink = {href: string; label?: string; year?: number; current?: boolean}

const getLinkYear = ({year, label = ''}: YearLink): number => year ?? Number(/2[4-7]\d\d/.exec(label)?.[0] ?? Infinity)

/** The messages that name a year on its own, and in the selector's menu. */
const messages = {
  fiscal: {name: 'list.ofYear', label: 'date.fy'},
  calendar: {name: 'list.ofCalendarYear', label: 'date.calendarYear'},
}

/**
 * Builds the view model of the year selector, whose arrows lead to the nearest available years. `shown` is the page's
 * year, used if no link is marked as current.
 */
export function buildYearSelector(
  links: readonly YearLink[],
  kind: keyof typeof messages,
  t: Translate,
  shown?: number,
) {
  const nameOf = (year: number) => t(messages[kind].name, {year})
  const all = links
    .map((link) => {
      const year = getLinkYear(link)
      const label = Number.isFinite(year) ? t(messages[kind].label, {year}) : (link.label ?? '')
      return {
        year,
        label,
        name: Number.isFinite(year) ? nameOf(year) : label,
        href: link.href,
        current: link.current ?? false,
      }
    })
    .sort((a, b) => b.year - a.year)
  const current = all.find((link) => link.current) ?? {year: shown ?? Infinity, name: shown ? nameOf(shown) : ''}
  const isYear = Number.isFinite(current.year)
  const years = isYear ? all.filter(({year}) => Number.isFinite(year)) : []
  const previous = years.find(({year}) => year < current.year) ?? null
  const next = years.findLast(({year}) => year > current.year) ?? null
  const hasMore = all.some((link) => link !== current && link !== previous && link !== next)
  return {shown: current.name, previous, next, menu: hasMore ? all : []}
}
