import {can, canSome, type Translate} from '#core'
import {type PersonalReader, pageHead, pagerOf, withQuery} from '#web'
import {itemKinds, itemPath} from '../agenda/agenda-item.ts'
import {assignedTaskPath, hasOwner} from '../assignment/assignment.ts'
import {decidedIn} from '../resolution/decided.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {ResolutionRow, TaskRow} from './register.store.ts'
import {resolutionsPath, taskPath, tasksPath} from './register.ts'

const tabsOf = (current: 'resolutions' | 'tasks', t: Translate) => ({
  tabsLabel: t('resolutions.title'),
  tabs: [
    {label: t('resolutions.title'), href: resolutionsPath, current: current === 'resolutions'},
    {label: t('resolutions.tasks.title'), href: tasksPath, current: current === 'tasks'},
  ],
})

type RegisterParams = {q: string; committee: string; kind: string; after: string}

type Found = {rows: ResolutionRow[]; more: boolean; asked: RegisterParams; committees: {id: string; name: string}[]}

export function resolutionsPage({rows, more, asked: params, committees}: Found, {ability, t}: PersonalReader) {
  const {q, committee, kind} = params
  const chosen = committees.find(({id}) => id === committee)
  const last = rows.at(-1)
  const next =
    more && last ? withQuery(resolutionsPath, {q, committee, kind, after: `${last.resolvedOn} ${last.id}`}) : null
  const hiddenFields = Object.entries({committee, kind}).filter(([, value]) => value !== '')
  return {
    ...pageHead(t('resolutions.title')),
    lead: t('resolutions.lead'),
    ...tabsOf('resolutions', t),
    search: {
      action: resolutionsPath,
      q,
      label: t('resolutions.search'),
      placeholder: t(
        canSome(ability, 'edit', resolutionSubject) ? 'resolutions.searchPeopleHelp' : 'resolutions.searchHelp',
      ),
      keep: hiddenFields.map(([name, value]) => ({name, value})),
    },
    committees: committees.map(({id, name}) => ({
      label: name,
      href: withQuery(resolutionsPath, {q, committee: id, kind}),
    })),
    kinds: itemKinds.map((each) => ({
      label: t(`agenda.kind.${each}`),
      href: withQuery(resolutionsPath, {q, committee, kind: each}),
    })),
    chips: [
      ...(chosen ? [{label: chosen.name, href: withQuery(resolutionsPath, {q, kind})}] : []),
      ...(kind ? [{label: t(`agenda.kind.${kind}`), href: withQuery(resolutionsPath, {q, committee})}] : []),
    ],
    clear: resolutionsPath,
    items: rows.map((row) => ({
      id: row.id,
      href: itemPath({id: row.itemId, meetingId: row.meetingId}),
      title: row.title,
      text: decidedIn(row, t),
      committee: row.committeeName,
      meeting: `${row.number}/${row.year}`,
      resolvedOn: row.resolvedOn,
      badge: {
        tone: row.carried === 1 && row.way !== 'minutes' ? 'good' : 'neutral',
        label: t(
          row.way === 'minutes'
            ? 'resolution.outcome.minutes'
            : row.carried === 1
              ? 'resolutions.carried'
              : 'resolutions.lost',
        ),
      },
    })),
    next,
    total: null,
    pager: pagerOf(params.after === '' ? null : withQuery(resolutionsPath, {q, committee, kind}), next),
    empty: {
      why: t(q || committee || kind ? 'resolutions.noneFound' : 'resolutions.none'),
      todo: t('resolutions.noneTodo'),
      action: null,
    },
  }
}

export function tasksPage(rows: TaskRow[], {ability, today, t}: PersonalReader) {
  return {
    ...pageHead(t('resolutions.tasks.title'), {label: t('resolutions.title'), href: resolutionsPath}),
    lead: t('resolutions.tasks.lead'),
    ...tabsOf('tasks', t),
    items: rows.map((row) => {
      const canEdit = can(ability, 'edit', resolutionSubject, row)
      const late = row.dueOn !== null && row.dueOn < today
      return {
        id: row.id,
        href: itemPath({id: row.itemId, meetingId: row.meetingId}),
        what: row.what,
        who: row.who,
        state: assignedTaskPath(row.id),
        hasOwner: hasOwner(row),
        reportedOn: row.answeredOn,
        giveOwner: canEdit && !hasOwner(row) ? `${taskPath(row.id)}/correction` : null,
        about: row.title,
        committee: row.committeeName,
        dueOn: row.dueOn,
        badge: late ? {tone: 'attention', label: t('resolutions.tasks.late')} : null,
        done: canEdit ? taskPath(row.id) : null,
      }
    }),
    next: null,
    total: rows.length,
    empty: {why: t('resolutions.tasks.none'), todo: t('resolutions.tasks.noneTodo'), action: null},
  }
}
