// The list of tort cases. It has no names of people who may be liable.

import {canSome} from '#core'
import {unitColumn, unitDirectory} from '#modules/personnel'
import {
  ageInDays,
  buildListExportEvent,
  defineList,
  type ListColumn,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {createStartDateFinder} from '#services/settings'
import {daysBetween, endOfTime} from '#thai'
import {choiceFilter, readFilters} from '#web/fields'
import {listDestroyedDataNotes} from '../../disposal/gap.store.ts'
import {listOwnAuditUnits} from '../../own-unit.ts'
import {earliestAuditDatesSource} from '../../records-begin.store.ts'
import {findingsBoardCrumb} from '../finding/finding-forms.ts'
import {getTortState, groundlessText, tortStateTones} from './tort.page.ts'
import {listTortSummaries, type TortSummary} from './tort.store.ts'
import {tortPath, tortStages, tortsPath} from './tort.ts'

const scopeLabels = {open: 'tort.list.open', closed: 'tort.state.closed', all: 'list.all'}
const scopes = ['open', 'closed', 'all'] as const
const bases = ['finding', 'reported', 'ruling', 'opinion', 'order', 'no-liability', 'closed']

/** Lists the open cases by their due dates, and then the closed ones, the latest first. */
async function listTorts({deps: {db}, ability, today}: ListRequest, scope: (typeof scopes)[number]) {
  const open = scope === 'closed' ? [] : await listTortSummaries(db, ability, 'open', today)
  const closed = scope === 'open' ? [] : await listTortSummaries(db, ability, 'closed', today)
  return [
    ...open.toSorted((one, other) => (one.due?.on ?? endOfTime).localeCompare(other.due?.on ?? endOfTime)),
    ...closed.toSorted((one, other) => (other.closedOn ?? '').localeCompare(one.closedOn ?? '')),
  ]
}

async function buildColumns({deps, today, t}: ListRequest): Promise<ListColumn<TortSummary>[]> {
  const agency = {name: 'agency', label: t('followUp.column.agency'), unitOf: (tort: TortSummary) => tort.agencyId}
  const money = (name: 'amount' | 'recovered' | 'outstanding'): ListColumn<TortSummary> => ({
    name,
    label: t(`tort.list.${name}`),
    kind: 'money',
    value: (tort) => tort[name],
    summed: true,
  })
  return [
    {
      name: 'title',
      label: t('finding.one'),
      value: (tort) => tort.title,
      remarks: (tort) => [groundlessText(tort, t)],
      sortOnly: true,
      width: 'wide',
    },
    {
      ...unitColumn(await unitDirectory(deps.db), t, {...agency, dayOf: (tort) => tort.closedOn ?? undefined}),
      under: 'title',
    },
    {
      name: 'next',
      label: t('tort.list.next'),
      value: (tort) => tort.next ?? notApplicable,
      ...translatedCodes(Object.keys(tortStages), 'tort.next', t),
    },
    {name: 'dueOn', label: t('tort.list.dueOn'), kind: 'day', value: (tort) => tort.due?.on ?? notApplicable},
    money('amount'),
    money('recovered'),
    money('outstanding'),
    {
      name: 'state',
      label: t('followUp.column.state'),
      value: (tort) => getTortState(tort, today),
      ...translatedCodes(Object.keys(tortStateTones), 'tort.state', t),
      tone: (tort) => tortStateTones[getTortState(tort, today)],
      width: 'nowrap',
    },
    {
      name: 'closedOn',
      label: t('tort.field.closedOn'),
      kind: 'day',
      value: (tort) => tort.closedOn ?? notApplicable,
      under: 'state',
    },
    {
      name: 'basis',
      label: t('tort.list.basis'),
      value: (tort) => tort.basis ?? 'finding',
      ...translatedCodes(bases, 'tort.basis', t),
    },
    {name: 'issuedOn', label: t('tort.list.issuedOn'), kind: 'day', value: (tort) => tort.issuedOn},
    {
      name: 'daysOverdue',
      label: t('followUp.column.daysOverdue'),
      ...ageInDays,
      value: ({due}) => (due && due.on < today ? daysBetween(due.on, today) : notApplicable),
      notApplicableLabel: t('followUp.board.notOverdue'),
    },
  ]
}

export const tortList = defineList<TortSummary>({
  path: tortsPath,
  title: 'tort.many',
  allows: (ability) => canSome(ability, 'read', 'TortCase'),
  isGrouped: true,
  exports: true,
  area: 'audit',
  liftedDefaults: {state: ['closedOn']},
  recordsBegin: createStartDateFinder(earliestAuditDatesSource),
  reports: [
    {title: 'tort.reports.open', query: {sort: '-outstanding'}, keywords: 'ชดใช้ ค่าเสียหาย damages liability'},
    {
      title: 'tort.reports.byAgency',
      query: {countBy: 'agency', measure: 'sum:outstanding'},
      keywords: 'ชดใช้ ค่าเสียหาย damages liability',
    },
  ],
  async open(request) {
    const {deps, ability, query, today, purpose, t} = request
    const {state} = readFilters(query, {state: choiceFilter(scopes)})
    const scope = state ?? 'open'
    const torts = await listTorts(request, scope)
    const units = scope === 'open' ? [] : await listOwnAuditUnits(deps.db, ability, 'read', 'TortCase')
    const late = torts.filter((tort) => getTortState(tort, today) === 'late').length
    return {
      columns: await buildColumns(request),
      shown: [
        'title',
        'agency',
        ...(scope === 'closed' ? [] : ['next', 'dueOn']),
        'amount',
        'recovered',
        'outstanding',
        'state',
        'closedOn',
      ],
      readAll: () => torts,
      href: ({id}) => tortPath(id),
      filters: () => [
        {
          name: 'state',
          label: 'followUp.stateLabel',
          options: (['closed', 'all'] as const).map((value) => ({value, label: t(scopeLabels[value])})),
          blank: scopeLabels.open,
        },
      ],
      notes: [t('tort.list.overlapsFindings'), ...(await listDestroyedDataNotes(deps.db, units, t))],
      page: () => ({
        above: [findingsBoardCrumb(t)],
        lead: t(`tort.list.lead.${scope}`, {count: torts.length, late}),
        tabs: scopes.map((each) => ({
          label: t(scopeLabels[each]),
          href: each === 'open' ? tortsPath : `${tortsPath}?state=${each}`,
          current: each === scope,
        })),
        empty: {why: t('tort.list.none'), todo: t('tort.list.todo')},
      }),
      ...(purpose === 'export' && {exportEventOf: await buildListExportEvent(deps.db, 'audit.torts.exported')}),
    }
  },
})
