// The panels above a list that count and sort it, and that limit its dates (partial `list/arrange`). Like the filters,
// they are fetched on demand, because few readers open them. Their address is the list's own with `panel` added.
import type {Lang} from '#thai'
import {withQuery} from '#web'
import type {buildSortAndGroupMenus, SortAndGroupContext} from './arrangement.page.ts'
import type {ListQueryParameters} from './arrangement.ts'
import {buildDateRangeFields, parseDateBounds} from './date-range.ts'

export const panelParameter = 'panel'

type Menus = ReturnType<typeof buildSortAndGroupMenus>['menus']

/** Returns the panel to show open. A date that cannot be used opens its panel, which shows the problem. */
export function findOpenPanel<Row>({source}: SortAndGroupContext<Row>, query: ListQueryParameters) {
  if (parseDateBounds(query, source.columns).problems.length > 0) return 'dates'
  return (['count', 'dates'] as const).find((name) => name === query[panelParameter]) ?? null
}

export function buildListPanels<Row>(
  {source, linkTo, t}: SortAndGroupContext<Row>,
  menus: Menus,
  open: ReturnType<typeof findOpenPanel>,
  query: ListQueryParameters,
  lang: Lang,
) {
  const linkToPanel = (name: typeof open) => withQuery(linkTo({}), {[panelParameter]: name})
  function buildDatesForm() {
    const [action, others] = linkTo({dateBounds: []}).split('?')
    const keep = [...new URLSearchParams(others)].map(([name, value]) => ({name, value}))
    return {action, keep, fields: buildDateRangeFields(query, source.columns, t, lang)}
  }
  const last = menus.at(-1)
  const hasDates = source.columns.some(({kind}) => kind === 'day')
  return {
    datesPanel: hasDates ? {href: linkToPanel('dates'), form: open === 'dates' ? buildDatesForm() : null} : null,
    countPanel: last
      ? {
          label: last.label,
          phoneLabel: menus.length > 1 ? t('list.countOrSort') : last.label,
          href: linkToPanel('count'),
          menus: open === 'count' ? menus.toReversed() : null,
        }
      : null,
  }
}
