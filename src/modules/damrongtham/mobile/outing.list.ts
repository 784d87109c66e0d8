// The list of the mobile unit's outings in a fiscal year, or in all years.

import {canSome} from '#core'
import {pluckIds} from '#lib'
import {defineList, type ListColumn, type ListRequest, notApplicable, translatedCodes} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {fiscalYearOf} from '#thai'
import {loadPriorYearBacklogCard} from '#web'
import {readYearFilter} from '#web/fields'
import {centreTabs} from '../desk/tabs.ts'
import {centreRecordKeepingStartSource} from '../records-begin.store.ts'
import {outingName, outingYearPath, sumOutings} from './outing.page.ts'
import {listEarlierUnreportedOutings, listFiscalYearOutings, listOutingMatters, outings} from './outing.store.ts'
import {
  getOutingProgress,
  mobileUnitPath,
  type OutingTable,
  outingBadge,
  outingPath,
  outingProgressCodes,
  outingSubject,
} from './outing.ts'

type ListedOuting = OutingTable & {matters: number}

function buildColumns({today, t}: ListRequest): ListColumn<ListedOuting>[] {
  const named = (name: string) => ({name, label: t(`outing.field.${name}`)})
  const quantity = {kind: 'number', sortOnly: true} as const
  return [
    {...named('villages'), value: (row) => row.villages, sortOnly: true},
    {...named('district'), value: (row) => row.district},
    {...named('subdistrict'), value: (row) => row.subdistrict, under: 'district'},
    {...named('onDay'), kind: 'day', value: (row) => row.onDay},
    {
      ...named('state'),
      value: (row) => getOutingProgress(row, today),
      ...translatedCodes(outingProgressCodes, 'outing', t),
      tone: (row) => outingBadge(row, today, t).tone,
    },
    {
      ...named('people'),
      ...quantity,
      value: (row) =>
        row.state === 'held' || getOutingProgress(row, today) === 'unreported' ? row.people : notApplicable,
    },
    {name: 'matters', label: t('outing.matters'), ...quantity, value: (row) => row.matters},
  ]
}

const loadEarlierOutings = ({deps, ability, today, lang, t}: ListRequest, year: number) =>
  loadPriorYearBacklogCard(year, {today, t}, async () =>
    (await listEarlierUnreportedOutings(deps.db, ability, year)).map((outing) => ({
      label: outingName(outing, lang),
      note: t('outing.unreported'),
      href: outingPath(outing.id),
    })),
  )

export const outingList = defineList<ListedOuting>({
  path: mobileUnitPath,
  title: 'outing.many',
  allows: (ability) => canSome(ability, 'read', outingSubject),
  isGrouped: true,
  exports: true,
  view: 'damrongtham/mobile/index',
  area: 'complaints',
  liftedDefaults: {year: 'dates'},
  recordsBegin: createStartDateFinder(centreRecordKeepingStartSource),
  async open(request) {
    const {deps, ability, query, today, t} = request
    const {db} = deps
    const year = query.year === 'all' ? null : (readYearFilter(query) ?? fiscalYearOf(today))
    const all = await (year === null
      ? outings.all(db, ability).orderBy('onDay').orderBy('id').execute()
      : listFiscalYearOutings(db, ability, year))
    const matters = await listOutingMatters(db, ability, pluckIds(all))
    const byOuting = Map.groupBy(matters, ({outingId}) => outingId)
    const {totals, services} = sumOutings(all, matters)
    const middle = year ?? fiscalYearOf(today)
    return {
      ...(year !== null && {title: t('outing.year', {year})}),
      columns: buildColumns(request),
      readAll: () => all.map((outing) => ({...outing, matters: byOuting.get(outing.id)?.length ?? 0})),
      href: ({id}) => outingPath(id),
      uncounted: {column: 'state', label: t('outing.uncounted'), test: ({state}) => state === 'cancelled'},
      page: async ({isPlain}) => ({
        lead: t('outing.totals', totals),
        tabs: centreTabs(ability, mobileUnitPath, t),
        years: [
          ...[middle - 1, middle, middle + 1].map((it) => ({year: it, href: outingYearPath(it), current: it === year})),
          {label: t('outing.allYears'), href: `${mobileUnitPath}?year=all`, current: year === null},
        ],
        add: canSome(ability, 'edit', outingSubject) && {label: t('outing.way.new'), href: outingPath('new')},
        links: [year !== null && {label: t('outing.printYear'), href: `${mobileUnitPath}/print?year=${year}`}],
        empty: {why: t('outing.none')},
        slots: {
          earlier: year === null ? null : await loadEarlierOutings(request, year),
          services: isPlain ? services : [],
        },
      }),
    }
  },
})
