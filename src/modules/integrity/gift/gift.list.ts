// The list of the gift declarations that the user may read.

import {canSome} from '#core'
import {sumCounts} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {type UnitDirectory, unitColumn, unitDirectory} from '#modules/personnel'
import {countDeletedInYear, findFirstYearWithDeletions} from '#services/disposal'
import {
  buildListExportEvent,
  defineList,
  type ListColumn,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {fiscalYearOf} from '#thai'
import {toFiscalYearOptions, withQuery} from '#web'
import {readYearFilter} from '#web/fields'
import {giftRecordsStartDateSource} from '../records-begin.store.ts'
import {getGiftProgress, giftBadge, giftProgressCodes, giftTabs} from './gift.page.ts'
import {findFirstGiftDate, listVisibleGifts} from './gift.store.ts'
import {giftName, giftOutcomes, giftPath, giftSubject, giftsPath, giverTypes} from './gift.ts'
import type {GiftTable} from './tables.ts'

function buildColumns(directory: UnitDirectory, {t}: ListRequest): ListColumn<GiftTable>[] {
  const named = (name: string) => ({name, label: t(`gift.field.${name}`)})
  return [
    {name: 'name', label: t('gift.field.what'), value: giftName, sortOnly: true},
    {...named('reporter'), value: (gift) => gift.reporter},
    {...named('giver'), value: (gift) => gift.giver},
    {...named('receivedOn'), kind: 'day', value: (gift) => gift.receivedOn},
    {name: 'amount', label: t('gift.baht'), kind: 'money', value: (gift) => gift.amount, summed: true},
    {
      name: 'state',
      label: t('gift.standing'),
      value: getGiftProgress,
      ...translatedCodes(giftProgressCodes, 'gift', t),
      tone: (gift) => giftBadge(gift, t).tone,
    },
    {
      ...named('outcome'),
      value: (gift) => gift.outcome ?? notApplicable,
      ...translatedCodes(giftOutcomes, 'gift.outcome', t),
      notApplicableLabel: t('gift.list.noOutcome'),
    },
    {name: 'reporterAgency', label: t('gift.field.agency'), value: (gift) => gift.agency},
    {...named('giverIs'), value: (gift) => gift.giverIs, ...translatedCodes(giverTypes, 'gift.giverIs', t)},
    unitColumn(directory, t, {
      name: 'giverAgency',
      label: t('gift.field.agencyId'),
      unitOf: (gift: GiftTable) => gift.agencyId,
      dayOf: (gift) => gift.receivedOn,
    }),
    {...named('reportedOn'), kind: 'day', value: (gift) => gift.reportedOn},
    {...named('decidedOn'), kind: 'day', value: (gift) => gift.decidedOn ?? notApplicable},
    {...named('settledOn'), kind: 'day', value: (gift) => gift.settledOn ?? notApplicable},
  ]
}

/** Lists the fiscal years since the first gift, the newest first. A year whose gifts were all destroyed is among them. */
async function listGiftYears({deps: {db}, ability, today}: ListRequest): Promise<number[]> {
  const firstStored = fiscalYearOf((await findFirstGiftDate(db, ability)) ?? today)
  const first = Math.min(firstStored, (await findFirstYearWithDeletions(db, giftSubject)) ?? firstStored)
  const thisYear = fiscalYearOf(today)
  return Array.from({length: thisYear - first + 1}, (_, back) => thisYear - back)
}

export const giftList = defineList<GiftTable>({
  path: giftsPath,
  title: 'gift.nav',
  allows: (ability) => canSome(ability, 'read', giftSubject),
  isGrouped: true,
  exports: true,
  area: 'complaints',
  coverage: {wholeFor: ['governor', 'hr-head', 'hr-officer'], note: 'list.covers.readable'},
  liftedDefaults: {year: 'dates'},
  recordsBegin: createStartDateFinder(giftRecordsStartDateSource),
  reports: [
    {
      title: 'gift.reports.byOutcome',
      query: {year: 'all', countBy: 'outcome,receivedOn'},
      keywords: 'ของขวัญ ของกำนัล ส่งคืน No Gift Policy',
      // Any other official reads only their own gifts.
      allows: (ability) => canSome(ability, 'record', giftSubject) || canSome(ability, 'decide', giftSubject),
    },
  ],
  async open(request) {
    const {deps, ability, query, purpose, today, t} = request
    const {db} = deps
    const thisYear = fiscalYearOf(today)
    const chosen = query.year === 'all' ? 'all' : readYearFilter(query)
    const year = chosen ?? thisYear
    const years = await listGiftYears(request)
    const unitId = await findRootUnitId(db)
    const countDeleted = (each: number) => countDeletedInYear(db, giftSubject, unitId ?? '', each)
    const deleted = sumCounts(await Promise.all((year === 'all' ? years : [year]).map(countDeleted)))
    const allYears = t('dockets.anyYear')
    return {
      columns: buildColumns(await unitDirectory(db), request),
      shown: ['name', 'reporter', 'giver', 'receivedOn', 'amount', 'state'],
      readAll: () => listVisibleGifts(db, ability, {year, withOpen: chosen === undefined}),
      href: ({id}) => giftPath(id),
      filters: () => [
        {
          name: 'year',
          label: 'gift.list.year',
          options: [{value: 'all', label: allYears}, ...toFiscalYearOptions(years, t)],
          blank: 'gift.list.thisYearAndOpen',
        },
      ],
      uncounted: {column: 'state', label: t('gift.list.uncounted'), test: ({state}) => state === 'withdrawn'},
      notes: deleted > 0 ? [t(year === 'all' ? 'gift.list.deleted' : 'gift.deleted', {count: deleted})] : [],
      page: () => ({
        lead: chosen === undefined ? t('gift.lead', {year}) : t('gift.list.whoReads'),
        add: {label: t('gift.add'), href: `${giftsPath}/new`},
        tabs: giftTabs(giftsPath, request).tabs,
        years: [
          ...[...new Set([...years, ...(year === 'all' ? [] : [year])])].map((each) => ({
            year: each,
            href: withQuery(giftsPath, {year: each === thisYear ? null : each}),
            current: each === year,
          })),
          {label: allYears, href: `${giftsPath}?year=all`, current: year === 'all'},
        ],
        empty: {why: t('gift.none')},
      }),
      ...(purpose === 'export' && {exportEventOf: await buildListExportEvent(db, 'integrity.gifts.exported')}),
    }
  },
})
