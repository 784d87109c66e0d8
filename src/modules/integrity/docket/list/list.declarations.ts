// The lists of the complaints and disciplinary cases that the user may read, and the results of a search among them.

import {unitDirectory} from '#modules/personnel'
import {defineList, type List, type ListRequest, type OpenedList} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {fiscalYearOf} from '#thai'
import {buildTranslatedOptions, toFiscalYearOptions} from '#web'
import {complaintRecordsStartDateSource} from '../../records-begin.store.ts'
import {complaintsPath, disciplinaryCasesPath, docketPath, docketSubject, penaltiesPath} from '../docket.ts'
import {canEnterComplaint, canListDockets, docketTabs} from '../tabs.ts'
import {buildDocketColumns} from './list.columns.ts'
import {type ListedDocket, listAllMatchingDockets, listDocketsOnPage} from './list.store.ts'
import {
  type DocketListName,
  docketPageSize,
  docketStateFilters,
  parseDocketCursor,
  parseDocketListQuery,
  parseDocketSearch,
} from './list.ts'

export const docketListView = 'integrity/docket/index'

const yearsOffered = 12

const describeDocketRows = async (request: ListRequest): Promise<OpenedList<ListedDocket>> => ({
  columns: buildDocketColumns(await unitDirectory(request.deps.db), request),
  shown: ['title', 'category', 'reference', 'accused', 'receivedOn', 'stage'],
  href: ({id}) => docketPath(id),
  isSecret: true,
})

function buildPageParts({ability, t}: ListRequest, path: string, searched: string) {
  const canEnter = canEnterComplaint(ability)
  const search = {action: complaintsPath, name: 'words', value: searched, hint: t('dockets.sought')}
  return {
    tabs: docketTabs(ability, path, t).tabs,
    add: canEnter && {label: t('dockets.addComplaint'), href: `${complaintsPath}/new`},
    links: [
      canEnter && {label: t('dockets.addGrievance'), href: '/integrity/grievances/new'},
      path === disciplinaryCasesPath && {label: t('dockets.penalties.title'), href: penaltiesPath},
    ],
    slots: {privateSearch: {...search, label: t('list.search')}},
  }
}

const defineDocketList = (name: DocketListName, head: Pick<List, 'path' | 'title' | 'reports'>) =>
  defineList<ListedDocket>({
    ...head,
    allows: canListDockets,
    isGrouped: true,
    exports: true,
    view: docketListView,
    pageSize: docketPageSize,
    area: 'complaints',
    liftedDefaults: {state: ['closedOn'], ...(name === 'complaints' && {cases: ['caseOn']})},
    recordsBegin: createStartDateFinder(complaintRecordsStartDateSource),
    async open(request) {
      const {deps, ability, query, today, t} = request
      const filter = parseDocketListQuery(name, query)
      const years = Array.from({length: yearsOffered}, (_, back) => fiscalYearOf(today) - back)
      return {
        ...(await describeDocketRows(request)),
        readAll: () => listAllMatchingDockets(deps.db, ability, filter),
        async readPage({after}, limit) {
          const found = await listDocketsOnPage(deps.db, ability, {...filter, after: parseDocketCursor(after)}, limit)
          const last = found.more && found.rows.at(-1)
          return {rows: found.rows, next: last ? {after: `${last.receivedOn}_${last.id}`} : null}
        },
        filters: () => [
          {
            name: 'state',
            label: 'docket.field.state',
            options: buildTranslatedOptions(docketStateFilters, 'dockets.state', t),
            ...(filter.year === null && {blank: 'dockets.state.open'}),
          },
          {name: 'year', label: 'dockets.year', options: toFiscalYearOptions(years, t)},
          name === 'complaints' && {
            name: 'cases',
            label: 'dockets.list.cases',
            options: [{value: 'all', label: t('dockets.list.withCases')}],
            blank: 'dockets.list.withoutCases',
          },
        ],
        uncounted: {
          column: 'stage',
          label: t('dockets.list.uncounted'),
          test: ({state}) => state === 'withdrawn' || state === 'joined',
        },
        notes: [t('dockets.list.onlyReadable')],
        page: () => ({
          ...buildPageParts(request, head.path, ''),
          lead: t(`dockets.lead.${filter.state}`, {what: t(`dockets.what.${name}`)}),
          // These words are the same whether no dockets exist or the user may not see any.
          empty: {why: t('dockets.none'), todo: t('dockets.onlyOwn')},
        }),
        // An event of the province would tell outsiders that dockets exist.
        exportEvents: ({rows}) =>
          rows.map(({id, unitId}) => ({
            type: 'integrity.docket.list-exported',
            subject: docketSubject,
            subjectId: id,
            unitId,
          })),
      }
    },
  })

const keywords = 'ร้องเรียนเจ้าหน้าที่ วินัย ทุจริต complaint discipline misconduct'
const allComplaints = {state: 'all', cases: 'all', 'is.kind': 'complaint'}

export const complaintList = defineDocketList('complaints', {
  path: complaintsPath,
  title: 'docket.listTitle',
  reports: [
    {title: 'dockets.reports.byCategory', query: {...allComplaints, countBy: 'category,receivedOn'}, keywords},
    {title: 'dockets.reports.byAgency', query: {...allComplaints, countBy: 'agency,receivedOn'}, keywords},
  ],
})

export const disciplinaryCaseList = defineDocketList('cases', {
  path: disciplinaryCasesPath,
  title: 'docket.cases',
  reports: [{title: 'dockets.reports.byStage', query: {countBy: 'stage'}, keywords: `${keywords} สอบสวน inquiry`}],
})

/** The dockets that match a search. They have no address, so they cannot be sorted, counted or exported. */
export const defineDocketSearchList = (text: string) =>
  defineList<ListedDocket>({
    path: complaintsPath,
    title: 'docket.listTitle',
    allows: canListDockets,
    isGrouped: false,
    exports: false,
    pageSize: 200,
    async open(request) {
      const {deps, ability, t} = request
      const search = parseDocketSearch(text)
      return {
        ...(await describeDocketRows(request)),
        async readPage(_, limit) {
          const {rows, more} = await listDocketsOnPage(deps.db, ability, search, limit)
          return {rows, next: null, total: more ? null : rows.length}
        },
        page: ({rows, total}) => ({
          ...buildPageParts(request, complaintsPath, search.q),
          lead: t(total === null ? 'dockets.list.foundMany' : 'dockets.list.found', {count: rows.length}),
          empty: {why: t('dockets.notFound', {q: search.q}), todo: t('dockets.list.onlyReadable')},
        }),
      }
    },
  })
