// The list of the centre's matters, the newest first, and the results of a search by petitioner.

import {canSome} from '#core'
import {unitDirectory} from '#modules/personnel'
import {buildListExportEvent, defineList, type ListRequest, type OpenedList} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {fiscalYearOf} from '#thai'
import {centreTabs} from '../desk/tabs.ts'
import {newMatterPath} from '../entry/entry.ts'
import {matterPath, matterSubject, mattersPath} from '../matter/matter.ts'
import {loadCentreOptionLists} from '../option-lists.ts'
import {centreRecordKeepingStartSource} from '../records-begin.store.ts'
import {buildMatterFilters} from './list.page.ts'
import {type ListedMatter, listAllMatchingMatters, listMattersOnPage} from './list.store.ts'
import {matterPageSize, parseMatterListQuery} from './list.ts'
import {buildMatterColumns} from './matter.columns.ts'
import {searchMattersByPetitioner} from './similar.ts'

async function describeMatterRows(request: ListRequest) {
  const {deps, query, today, t} = request
  return {
    columns: buildMatterColumns(await unitDirectory(deps.db), request),
    shown: ['title', 'topic', 'number', 'receivedOn', 'district', 'subdistrict', 'state'],
    href: ({id}) => matterPath(id),
    // The date of receipt offers the periods, and a year beside it could contradict them. An address may still name one.
    filters: async () =>
      buildMatterFilters(await loadCentreOptionLists(deps.db, today), fiscalYearOf(today), t).filter(
        ({name}) => name !== 'year' || query.year,
      ),
    search: {hint: 'desk.list.search', isOwn: true},
  } satisfies OpenedList<ListedMatter>
}

function buildPageParts({ability, t}: ListRequest, person: string) {
  const canEdit = canSome(ability, 'edit', matterSubject)
  const search = {action: mattersPath, name: 'person', value: person, hint: t('desk.list.person')}
  return {
    tabs: centreTabs(ability, mattersPath, t),
    add: canEdit && {label: t('desk.entry.title'), href: newMatterPath},
    slots: {privateSearch: canEdit ? {...search, label: t('desk.list.findPerson')} : null},
  }
}

const keywords = 'ร้องทุกข์ ร้องเรียน ดำรงธรรม 1567 petition complaint Damrongtham'
const receivedThisYear = {'in.receivedOn': 'thisFiscalYear'}

export const matterList = defineList<ListedMatter>({
  path: mattersPath,
  title: 'matter.many',
  allows: (ability) => canSome(ability, 'know', matterSubject),
  isGrouped: true,
  exports: true,
  view: 'damrongtham/list/index',
  pageSize: matterPageSize,
  area: 'complaints',
  recordsBegin: createStartDateFinder(centreRecordKeepingStartSource),
  reports: [
    {title: 'desk.reports.byTopicAndDistrict', query: {...receivedThisYear, countBy: 'topic,district'}, keywords},
    {title: 'desk.reports.byMonth', query: {'in.receivedOn': 'last12Months', countBy: 'receivedOn:month'}, keywords},
    {title: 'desk.reports.byChannel', query: {...receivedThisYear, countBy: 'channel'}, keywords},
    {
      title: 'desk.reports.openByAge',
      query: {state: 'open', countBy: 'agency,daysOpen:band'},
      keywords: `${keywords} ค้าง backlog`,
    },
    {
      title: 'desk.reports.daysToClose',
      query: {'in.closedOn': 'last12Months', countBy: 'topic', measure: 'avg:daysToClose'},
      keywords: `${keywords} ระยะเวลา duration`,
    },
    {
      title: 'desk.reports.closedByQuarter',
      query: {'in.receivedOn': 'last3FiscalYears', countBy: 'receivedOn:quarter', measure: 'avg:closedRate'},
      keywords: `${keywords} สัดส่วน อัตรา ไตรมาส share rate resolved`,
    },
    {title: 'desk.reports.byOutcome', query: {'in.closedOn': 'thisFiscalYear', countBy: 'outcome'}, keywords},
  ],
  async open(request) {
    const {deps, ability, query, purpose, t} = request
    const filter = parseMatterListQuery(query)
    return {
      ...(await describeMatterRows(request)),
      readAll: () => listAllMatchingMatters(deps.db, ability, filter),
      async readPage(position, limit) {
        const page = parseMatterListQuery({...query, before: position.before ?? ''})
        const found = await listMattersOnPage(deps.db, ability, page, limit)
        const rows = found.slice(0, limit)
        const last = found.length > limit && rows.at(-1)
        return {rows, total: page.before || last ? null : rows.length, next: last ? {before: last.id} : null}
      },
      uncounted: {
        // To ask for the closed matters is not to ask for those that were entered in error.
        column: filter.state === 'closed' ? 'outcome' : 'state',
        label: t('desk.list.uncounted'),
        test: ({state, outcome}) => state === 'joined' || state === 'handed-over' || outcome === 'mistaken',
      },
      notes: [t('desk.list.onlyReadable')],
      page: ({rows, total}) => ({
        ...buildPageParts(request, ''),
        lead: total === null ? t('desk.list.some', {count: rows.length}) : t('desk.list.all', {count: total}),
        empty: {why: t('desk.list.none')},
      }),
      ...(purpose === 'export' && {exportEventOf: await buildListExportEvent(deps.db, 'damrongtham.matters.exported')}),
    }
  },
})

/** The matters of one petitioner. They have no address, so they cannot be sorted, counted or exported. */
export const definePetitionerMatterList = (person: string) =>
  defineList<ListedMatter>({
    path: mattersPath,
    title: 'matter.many',
    allows: (ability) => canSome(ability, 'edit', matterSubject),
    isGrouped: false,
    exports: false,
    pageSize: 200,
    async open(request) {
      const {deps, caller, t} = request
      return {
        ...(await describeMatterRows(request)),
        readPage: async (_, limit) => ({
          rows: await searchMattersByPetitioner(deps, caller, {name: person, phone: person}, limit),
          next: null,
        }),
        page: ({rows}) => ({
          ...buildPageParts(request, person),
          lead: t('desk.list.ofPerson', {count: rows.length}),
          empty: {
            why: t('desk.list.nothingFound'),
            todo: t('desk.list.tryExact'),
            action: {label: t('desk.list.showAll'), href: mattersPath},
          },
        }),
      }
    },
  })
