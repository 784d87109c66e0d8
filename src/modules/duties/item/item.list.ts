// The items of all yearly duties, and those of them that are late or have no owner.
import {can, canSome} from '#core'
import {
  ageInDays,
  defineList,
  fiscalYearColumn,
  type ListColumn,
  type ListRequest,
  notApplicable,
  translatedCodes,
} from '#services/lists'
import {daysBetween} from '#thai'
import {choiceFilter, fiscalYearFilter, listRelativeYearOptions, readFilters} from '#web/fields'
import {dutiesPath, dutyItemPath, dutyItemSubject, dutyKinds, dutySubject} from '../duty.ts'
import {dutyItemsPath, dutyTabs, lateDutyItemsPath} from '../tabs.ts'
import {type DutyItemSummary, listOpenDutyItems, listVisibleDutyItems} from './summary.store.ts'
import {dutyItemTones, isDutyItemOverdue, isDutyItemUnowned} from './summary.ts'

const states = ['late', 'open', 'done', 'waived'] as const

function buildColumns({today, t}: ListRequest): ListColumn<DutyItemSummary>[] {
  const named = (name: string) => ({name, label: t(`dutyItem.field.${name}`)})
  const stateOf = (item: DutyItemSummary) => (isDutyItemOverdue(item, today) ? 'late' : item.state)
  return [
    {...named('title'), value: ({code, title}) => `${code} ${title}`, sortOnly: true, width: 'widest'},
    {
      name: 'kind',
      label: t('duty.field.kind'),
      value: (item) => item.kind,
      ...translatedCodes(dutyKinds, 'duty.kind', t),
      under: 'title',
    },
    {...fiscalYearColumn(t), under: 'title'},
    {
      ...named('owner'),
      value: (item) => item.owner,
      unrecordedLabel: t('dutyItem.nobody'),
      remarks: (item) => [item.owner && isDutyItemUnowned(item) && {text: t('dutyItem.ownerLeft'), tone: 'attention'}],
      width: 'wide',
    },
    {...named('dueOn'), kind: 'day', value: (item) => item.dueOn},
    {
      ...named('state'),
      value: stateOf,
      ...translatedCodes(states, 'dutyItem.state', t),
      tone: (item) => dutyItemTones[stateOf(item)],
    },
    {...named('doneOn'), kind: 'day', value: (item) => (item.state === 'done' ? item.doneOn : notApplicable)},
    {
      name: 'daysOverdue',
      label: t('dutyItem.daysOverdue'),
      ...ageInDays,
      value: (item) => (isDutyItemOverdue(item, today) ? daysBetween(item.dueOn, today) : notApplicable),
    },
    {...named('evidence'), kind: 'number', value: (item) => Number(item.evidence)},
  ]
}

const buildCommonParts = (request: ListRequest, path: string, texts: {lead: string; none: string}) => ({
  columns: buildColumns(request),
  shown: ['title', 'kind', 'fiscalYear', 'owner', 'dueOn', 'state'],
  href: ({id}: DutyItemSummary) => dutyItemPath(id),
  page: () => ({
    above: [{label: request.t('duty.many'), href: dutiesPath}],
    tabs: dutyTabs(request.ability, path, request.t),
    lead: request.t(texts.lead),
    empty: {why: request.t(texts.none)},
  }),
})

export const dutyItemList = defineList<DutyItemSummary>({
  path: dutyItemsPath,
  title: 'dutyItem.many',
  allows: (ability) => canSome(ability, 'read', dutySubject),
  isGrouped: true,
  exports: true,
  area: 'governance',
  reports: [
    {
      title: 'dutyItem.reports.dueSoon',
      query: {show: 'open', 'in.dueOn': 'pastOrNext90Days', sort: 'dueOn'},
      keywords: 'ล่าช้า ใกล้ครบกำหนด งานค้าง ITA OIT PMQA late deadline',
    },
    {
      title: 'dutyItem.reports.byState',
      query: {year: 'this', countBy: 'kind,state'},
      keywords: 'ความคืบหน้า ความก้าวหน้า ITA OIT PMQA progress',
    },
  ],
  open(request) {
    const {deps, ability, query, today, t} = request
    const {show, year} = readFilters(query, {show: choiceFilter(['open']), year: fiscalYearFilter(today)})
    return {
      ...buildCommonParts(request, dutyItemsPath, {lead: 'duty.lead.allItems', none: 'duty.noneItems'}),
      readAll: async () =>
        (await listVisibleDutyItems(deps.db, ability)).filter(
          ({state, fiscalYear}) => (!show || state === 'open') && (!year || fiscalYear === year),
        ),
      filters: () => [
        {name: 'show', label: 'dutyItem.show.label', options: [{value: 'open', label: t('dutyItem.show.open')}]},
        {name: 'year', label: 'list.relativeYear', options: listRelativeYearOptions(today, t)},
      ],
      search: {},
    }
  },
})

export const lateDutyItemList = defineList<DutyItemSummary>({
  path: lateDutyItemsPath,
  title: 'duty.late',
  allows: (ability) => canSome(ability, 'read', dutySubject),
  isGrouped: true,
  exports: true,
  open: (request) => ({
    ...buildCommonParts(request, lateDutyItemsPath, {lead: 'duty.lead.late', none: 'duty.noneLate'}),
    readAll: async () =>
      (await listOpenDutyItems(request.deps.db))
        .filter((item) => isDutyItemOverdue(item, request.today) || isDutyItemUnowned(item))
        .filter((item) => can(request.ability, 'read', dutyItemSubject, item)),
  }),
})
