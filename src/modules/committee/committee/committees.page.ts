import {can, canSome} from '#core'
import {formModel, type PageReader, pageHead, withQuery} from '#web'
import type {CommitteeFilter} from './committee.store.ts'
import {committeePath, committeesPath} from './committee.ts'
import {committeeKinds, kindName} from './committee-kind.ts'
import {type CommitteeRead, vacant} from './read-committee.ts'

const pathOf = ({kind, closed, text}: CommitteeFilter): string =>
  withQuery(committeesPath, {q: text, kind, closed: closed ? 'yes' : null})

/** `/committees` */
export function committeesPage(read: readonly CommitteeRead[], filter: CommitteeFilter, reader: PageReader) {
  const {ability, lang, t} = reader
  const title = t('committee.many')
  const canEdit = canSome(ability, 'edit', 'Committee')
  const {kind, closed, text} = filter
  const isNarrowed = kind !== null || text !== ''
  return {
    ...pageHead(title),
    lead: t(closed ? 'committee.list.closedLead' : 'committee.list.lead', {count: read.length}),
    add: canEdit ? `${committeesPath}/new` : null,
    search: {
      action: committeesPath,
      q: text,
      label: t('committee.list.search'),
      placeholder: t('committee.list.search'),
      keep: [...(kind ? [{name: 'kind', value: kind}] : []), ...(closed ? [{name: 'closed', value: 'yes'}] : [])],
    },
    filters: {
      fields: kindFilter(kind, reader),
      action: committeesPath,
      count: kind === null ? 0 : 1,
      keep: [...(text ? [{name: 'q', value: text}] : []), ...(closed ? [{name: 'closed', value: 'yes'}] : [])],
    },
    chips: kind ? [{label: kindName(kind, lang), href: pathOf({...filter, kind: null})}] : [],
    clear: pathOf({...filter, kind: null, text: ''}),
    tabs: [false, true].map((each) => ({
      label: t(each ? 'committee.list.closed' : 'committee.list.open'),
      href: pathOf({...filter, closed: each}),
      current: each === closed,
    })),
    tabsLabel: title,
    items: read.map((each) => itemOf(each, reader)),
    next: null,
    total: read.length,
    empty: {
      why: t(isNarrowed ? 'committee.list.notFound' : closed ? 'committee.list.noneClosed' : 'committee.list.none'),
      todo: canEdit && !isNarrowed && !closed ? t('committee.list.noneTodo') : null,
      action: null,
    },
  }
}

const kindFilter = (kind: string | null, {lang, t}: PageReader) =>
  formModel(
    {
      fields: [
        {
          name: 'kind',
          kind: 'select',
          label: 'committee.kind',
          blank: 'list.all',
          optional: true,
          options: committeeKinds.map((value) => ({value, label: kindName(value, lang)})),
        },
      ],
      submission: null,
    },
    {kind},
    [],
    t,
  ).list

function itemOf(read: CommitteeRead, {ability, lang, t}: PageReader) {
  const {row, members, seats} = read
  const ends = members.flatMap(({id}) => seats.find((seat) => seat.id === id)?.toDay ?? []).sort()
  const missing = vacant(read)
  return {
    id: row.id,
    href: committeePath(row.id),
    name: row.name,
    kind: kindName(row.kind, lang),
    members: members.filter(({counted}) => counted).length,
    termEnds: ends[0] ?? null,
    vacant: missing,
    badge: missing > 0 ? {tone: 'attention', label: t('committee.vacantCount', {count: missing})} : null,
    keeps: can(ability, 'edit', 'Committee', row),
  }
}
