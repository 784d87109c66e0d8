// The list of the referrals that the user may open. An agency has only those that were sent to it.

import {type Ability, canSome} from '#core'
import {type UnitDirectory, unitColumn, unitDirectory} from '#modules/personnel'
import {
  buildListExportEvent,
  defineList,
  type ListColumn,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {daysBetween} from '#thai'
import {buildTranslatedOptions, withQuery} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {centreRecordKeepingStartSource} from '../records-begin.store.ts'
import {referralRecipientUnitKinds} from './letter.ts'
import {type ListedReferral, listFilteredReferrals, type ReferralListFilter, referralListFilters} from './link.store.ts'
import {
  getReferralProgress,
  isReferralOverdue,
  referralBadge,
  referralPath,
  referralProgressCodes,
  referralSubject,
  serviceLinksPath,
} from './link.ts'

const agencyFilters: readonly ReferralListFilter[] = ['sent', 'overdue', 'all']

const isInsideOffice = (ability: Ability) => canSome(ability, 'read', referralSubject)

function buildColumns(directory: UnitDirectory, {today, t}: ListRequest): ListColumn<ListedReferral>[] {
  const named = (name: string) => ({name, label: t(`link.field.${name}`)})
  const day = (name: 'sentOn' | 'dueOn' | 'receivedOn' | 'reportedOn'): ListColumn<ListedReferral> => ({
    ...named(name),
    kind: 'day',
    value: (row) => (row.sentOn ? row[name] : notApplicable),
  })
  const dayCount = {kind: 'number', sortOnly: true, averagedOnly: true, bands: [16, 31, 61, 91]} as const
  const tallied = (name: string, test: (row: ListedReferral) => boolean): ListColumn<ListedReferral> => ({
    name,
    label: t(`link.list.tally.${name}`),
    kind: 'number',
    value: (row) => Number(test(row)),
    sortOnly: true,
    beside: 'avg:daysToAnswer',
  })
  return [
    {...named('title'), value: (row) => row.title, sortOnly: true},
    {...named('letter'), value: (row) => row.letter, sortOnly: true, under: 'title'},
    {
      // A body outside the register of units has only its name.
      ...unitColumn(directory, t, {
        name: 'agency',
        label: t('link.field.agencyName'),
        unitOf: (row: ListedReferral) => row.agencyId ?? row.agencyName,
      }),
      valueLabel: (key) => directory.get(key)?.label ?? key,
      text: (row) => row.agencyName,
    },
    day('sentOn'),
    day('dueOn'),
    {
      ...named('state'),
      value: (row) => getReferralProgress(row, today, row.ending),
      ...translatedCodes(referralProgressCodes, 'link', t),
      tone: (row) => referralBadge(row, today, t, row.ending).tone,
      remarks: ({reminders}) => [reminders > 0 && t('link.list.reminded', {count: reminders})],
    },
    day('receivedOn'),
    {...day('reportedOn'), label: t('link.list.reportedOn')},
    {
      name: 'answeredOn',
      label: t('link.list.answeredOn'),
      kind: 'day',
      value: (row) => row.answeredOn ?? notApplicable,
    },
    {
      name: 'daysOverdue',
      label: t('link.list.daysOverdue'),
      value: (row) => (row.dueOn && isReferralOverdue(row, today) ? daysBetween(row.dueOn, today) : notApplicable),
      notApplicableLabel: t('link.list.notOverdue'),
      ...dayCount,
    },
    {
      name: 'daysToAnswer',
      label: t('link.list.daysToAnswer'),
      value: ({sentOn, answeredOn}) => (sentOn && answeredOn ? daysBetween(sentOn, answeredOn) : notApplicable),
      ...dayCount,
    },
    tallied('answered', (row) => row.answeredOn !== null),
    tallied('overdue', (row) => isReferralOverdue(row, today)),
    tallied('returned', (row) => row.reportedOn !== null && row.reportedOn !== row.answeredOn),
  ]
}

const keywords = 'ร้องทุกข์ ร้องเรียน ดำรงธรรม ส่งต่อ ค้าง ล่าช้า petition referral Damrongtham late'

export const referralList = defineList<ListedReferral>({
  path: serviceLinksPath,
  title: 'link.many',
  allows: (ability) => canSome(ability, 'open', referralSubject),
  isGrouped: true,
  // No column describes a petitioner, and a letter's title may not name one.
  exports: {allows: isInsideOffice},
  area: 'complaints',
  liftedDefaults: {show: ['receivedOn', 'reportedOn', 'daysToAnswer', 'answeredOn', 'answered', 'returned']},
  recordsBegin: createStartDateFinder(centreRecordKeepingStartSource),
  reports: [
    {title: 'link.reports.overdue', query: {countBy: 'agency,daysOverdue:band'}, keywords, allows: isInsideOffice},
    {
      title: 'link.reports.daysToAnswer',
      // A period would leave out the letters that have been overdue longest.
      query: {show: 'all', countBy: 'agency', measure: 'avg:daysToAnswer'},
      keywords: `${keywords} ช้าที่สุด เกินกำหนด slowest overdue`,
      allows: isInsideOffice,
    },
  ],
  async open(request) {
    const {deps, ability, query, purpose, today, t} = request
    const isInside = isInsideOffice(ability)
    const offered = isInside ? referralListFilters : agencyFilters
    const directory = await unitDirectory(deps.db)
    const {show: shelf = 'sent', agency = null} = readFilters(query, {
      show: choiceFilter(offered),
      agency: (id) => (isInside && directory.has(id) ? id : undefined),
    })
    const read = (range?: {offset: number; limit: number}) =>
      listFilteredReferrals(deps.db, ability, {shelf, agencyId: agency, range}, today)
    const listAgencies = () =>
      [...directory.values()]
        .filter(({id, kind}) => referralRecipientUnitKinds.includes(kind) || id === agency)
        .map(({id, name}) => ({value: id, label: name}))
    return {
      columns: buildColumns(directory, request),
      shown: ['title', 'letter', 'agency', 'sentOn', 'dueOn', 'state'],
      notes: [
        ...(isInside ? [] : [t('list.covers.units')]),
        ...(query.measure === 'avg:daysToAnswer' ? [t('link.list.averageNote')] : []),
      ],
      readAll: () => read(),
      async readPage({from = ''}, limit) {
        const offset = /^\d{1,9}$/.test(from) ? Number(from) : 0
        const rows = await read({offset, limit: limit + 1})
        return {rows: rows.slice(0, limit), next: rows.length > limit ? {from: offset + limit} : null}
      },
      href: ({id}) => referralPath(id),
      filters: () => [
        {
          name: 'show',
          label: 'link.list.shelf',
          options: buildTranslatedOptions(offered, 'link.shelf', t),
          blank: 'link.shelf.sent',
        },
        isInside && {name: 'agency', label: 'link.field.agencyName', options: listAgencies()},
      ],
      ...(shelf === 'all' && {
        uncounted: {column: 'state', label: t('link.list.uncounted'), test: (row) => row.sentOn === null},
      }),
      page: () => ({
        lead: query.sort
          ? null
          : t(shelf === 'all' ? 'link.list.leadAll' : 'link.list.lead', {shelf: t(`link.shelf.${shelf}`)}),
        tabs: offered.map((show) => ({
          label: t(`link.shelf.${show}`),
          href: withQuery(serviceLinksPath, {show: show === 'sent' ? null : show, agency}),
          current: show === shelf,
        })),
        empty: {why: t(isInside ? 'link.list.none' : 'list.noneReadable'), todo: isInside ? t('link.list.todo') : null},
      }),
      ...(purpose === 'export' && {
        exportEventOf: await buildListExportEvent(deps.db, 'damrongtham.referrals.exported'),
      }),
    }
  },
})
