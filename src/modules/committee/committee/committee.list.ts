// The list of the committees that the reader may see, by name.
import {canSome} from '#core'
import {defineList, type ListColumn, type ListRequest, notApplicable} from '#services/lists'
import {withQuery} from '#web'
import {choiceFilter, flagFilter, readFilters} from '#web/fields'
import {isInquiryCommittee} from '../meeting/meeting.ts'
import type {CommitteeTable} from '../tables.ts'
import {visibleCommittees} from './committee.store.ts'
import {committeePath, committeeSeatsPath, committeesPath} from './committee.ts'
import {committeeKindName, committeeKinds} from './committee-kind.ts'
import {type CommitteeDetails, countVacantSeats, readCommittees} from './read-committee.ts'

type Row = CommitteeTable & {members: number; termEndsOn: string | null; vacancies: number}

const toRow = (details: CommitteeDetails): Row => ({
  ...details.row,
  members: details.members.filter(({counted}) => counted).length,
  termEndsOn:
    details.members.flatMap(({id}) => details.seats.find((it) => it.id === id)?.toDay ?? []).sort()[0] ?? null,
  vacancies: countVacantSeats(details),
})

const buildColumns = ({lang, t}: ListRequest): ListColumn<Row>[] => [
  {name: 'name', label: t('committee.one'), value: (row) => row.name, sortOnly: true, width: 'widest'},
  {
    name: 'kind',
    label: t('committee.kind'),
    value: (row) => row.kind,
    valueLabel: (kind) => (committeeKinds.includes(kind) ? committeeKindName(kind, lang) : kind),
  },
  {name: 'members', label: t('committee.members'), kind: 'number', value: (row) => row.members, sortOnly: true},
  {
    name: 'termEndsOn',
    label: t('committee.termEnds'),
    kind: 'day',
    value: (row) => row.termEndsOn ?? notApplicable,
    notApplicableLabel: t('committee.noTerm'),
  },
  {
    name: 'vacancies',
    label: t('committee.vacancies'),
    kind: 'number',
    value: (row) => row.vacancies,
    format: (count) => t(count > 0 ? 'committee.vacantCount' : 'committee.noVacancy', {count}),
    tone: (row) => (row.vacancies > 0 ? 'attention' : null),
    sortOnly: true,
  },
  {name: 'establishedOn', label: t('committee.establishedOn'), kind: 'day', value: (row) => row.establishedOn},
  {name: 'closedOn', label: t('committee.closedOn'), kind: 'day', value: (row) => row.closedOn ?? notApplicable},
]

export const committeeList = defineList<Row>({
  path: committeesPath,
  title: 'committee.many',
  allows: (ability) => canSome(ability, 'read', 'Committee'),
  isGrouped: true,
  // A fact-finding committee is often named after the accused.
  exports: false,
  area: 'committees',
  coverage: {wholeFor: ['governor', 'hr-head', 'committee-secretary'], note: 'list.covers.readable'},
  liftedDefaults: {closed: ['closedOn']},
  open(request) {
    const {deps, ability, query, today, lang, t} = request
    const {kind = null, closed = false} = readFilters(query, {
      kind: choiceFilter(committeeKinds),
      closed: (text) => (text === 'all' ? text : flagFilter(text)),
    })
    const text = query.q?.trim().slice(0, 200) ?? ''
    const canEdit = canSome(ability, 'edit', 'Committee')
    return {
      columns: buildColumns(request),
      shown: ['name', 'kind', 'members', 'termEndsOn', 'vacancies'],
      readAll: async () =>
        (await readCommittees(deps, await visibleCommittees(deps.db, ability, {kind, closed, text}), today)).map(toRow),
      href: ({id}) => committeePath(id),
      isSecretRow: ({kind}) => isInquiryCommittee({committeeKind: kind}),
      search: {hint: 'committee.list.search', isOwn: true},
      filters: () => [
        {
          name: 'kind',
          label: 'committee.kind',
          options: committeeKinds.map((value) => ({value, label: committeeKindName(value, lang)})),
        },
        {
          name: 'closed',
          label: 'committee.list.shown',
          options: [
            {value: 'yes', label: t('committee.list.closed')},
            {value: 'all', label: t('list.all')},
          ],
          blank: 'committee.list.open',
        },
      ],
      page: ({total}) => ({
        lead:
          closed === 'all'
            ? null
            : t(closed ? 'committee.list.closedLead' : 'committee.list.lead', {count: total ?? 0}),
        add: canEdit && {label: t('committee.form.new.title'), href: `${committeesPath}/new`},
        links: [{label: t('committee.seatList.title'), href: committeeSeatsPath}],
        tabs: [false, true].map((isClosed) => ({
          label: t(isClosed ? 'committee.list.closed' : 'committee.list.open'),
          href: withQuery(committeesPath, {q: text, kind, closed: isClosed ? 'yes' : null}),
          current: isClosed === closed,
        })),
        empty: {
          why: t(closed ? 'committee.list.noneClosed' : 'committee.list.none'),
          todo: canEdit && !closed ? t('committee.list.noneTodo') : null,
        },
      }),
    }
  },
})
