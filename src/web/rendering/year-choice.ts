// Builds the year selector (`partials/years`) from a page's links to years.

/**
 * A link in the year selector. Its year is `year`, or else the four digits in `label`. A link without a year, such as
 * 'all years', keeps its label.
 */
type YearLink = {href: string; label?: string; year?: number; current?: boolean}

const getLinkYear = ({year, label = ''}: YearLink): number => year ?? Number(/\d{4}/.exec(label)?.[0] ?? Infinity)

/**
 * Builds the view model of the year selector, whose arrows lead to the nearest available years. `shown` is the page's
 * year, used if no link is marked as current.
 */
export function buildYearSelector(links: readonly YearLink[], shown?: number) {
  const all = links
    .map((link) => {
      const year = getLinkYear(link)
      const label = Number.isFinite(year) ? String(year) : (link.label ?? '')
      return {year, label, href: link.href, current: link.current ?? false}
    })
    .sort((a, b) => b.year - a.year)
  const current = all.find((link) => link.current) ?? {year: shown ?? Infinity, label: String(shown ?? '')}
  const isYear = Number.isFinite(current.year)
  const years = isYear ? all.filter(({year}) => Number.isFinite(year)) : []
  const previous = years.find(({year}) => year < current.year) ?? null
  const next = years.findLast(({year}) => year > current.year) ?? null
  const hasMore = all.some((link) => link !== current && link !== previous && link !== next)
  return {shown: current.label, isYear, previous, next, menu: hasMore ? all : []}
}
