import {can, canSome, type Translate} from '#core'
import {formPage, type Given} from '#web'
import {itemAddress, itemKinds} from '../agenda/agenda-item.ts'
import type {MeetingReader} from '../meeting/meeting-reading.ts'
import {decidedIn} from '../resolution/decided.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import type {ResolutionRow, TaskRow} from './register.store.ts'
import {resolutionsAddress, taskAddress, tasksAddress} from './register.ts'

const tabsOf = (current: 'resolutions' | 'tasks', t: Translate) => ({
  tabsLabel: t('resolutions.title'),
  tabs: [
    {label: t('resolutions.title'), href: resolutionsAddress, current: current === 'resolutions'},
    {label: t('resolutions.tasks.title'), href: tasksAddress, current: current === 'tasks'},
  ],
})

type Asked = {q: string; committee: string; kind: string; after: string}

const addressWith = (asked: Partial<Asked>): string => {
  const given = Object.entries(asked).filter(([, value]) => value !== '')
  return given.length === 0 ? resolutionsAddress : `${resolutionsAddress}?${new URLSearchParams(given)}`
}

type Found = {rows: ResolutionRow[]; more: boolean; asked: Asked; committees: {id: string; name: string}[]}

export function resolutionsPage({rows, more, asked, committees}: Found, {ability, t}: MeetingReader) {
  const title = t('resolutions.title')
  const {q, committee, kind} = asked
  const chosen = committees.find(({id}) => id === committee)
  const last = rows.at(-1)
  const next = more && last ? addressWith({q, committee, kind, after: `${last.resolvedOn} ${last.id}`}) : null
  const keep = Object.entries({committee, kind}).filter(([, value]) => value !== '')
  return {
    title,
    crumbs: [{label: title, href: null}],
    lead: t('resolutions.lead'),
    ...tabsOf('resolutions', t),
    search: {
      action: resolutionsAddress,
      q,
      label: t('resolutions.search'),
      placeholder: t(
        canSome(ability, 'keep', resolutionSubject) ? 'resolutions.searchPeopleHelp' : 'resolutions.searchHelp',
      ),
      keep: keep.map(([name, value]) => ({name, value})),
    },
    committees: committees.map(({id, name}) => ({label: name, href: addressWith({q, committee: id, kind})})),
    kinds: itemKinds.map((each) => ({label: t(`agenda.kind.${each}`), href: addressWith({q, committee, kind: each})})),
    chips: [
      ...(chosen ? [{label: chosen.name, href: addressWith({q, kind})}] : []),
      ...(kind ? [{label: t(`agenda.kind.${kind}`), href: addressWith({q, committee})}] : []),
    ],
    clear: resolutionsAddress,
    items: rows.map((row) => ({
      id: row.id,
      href: itemAddress({id: row.itemId, meetingId: row.meetingId}),
      title: row.title,
      text: decidedIn(row, t),
      committee: row.committeeName,
      meeting: `${row.number}/${row.year}`,
      resolvedOn: row.resolvedOn,
      badge: {
        tone: row.carried === 1 ? 'good' : 'neutral',
        label: t(row.carried === 1 ? 'resolutions.carried' : 'resolutions.lost'),
      },
    })),
    next,
    total: null,
    pager: {
      more: asked.after !== '' || more,
      first: asked.after === '' ? null : addressWith({q, committee, kind}),
      next,
    },
    empty: {
      why: t(q || committee || kind ? 'resolutions.noneFound' : 'resolutions.none'),
      todo: t('resolutions.noneTodo'),
      action: null,
    },
  }
}

export function tasksPage(rows: TaskRow[], {ability, today, t}: MeetingReader) {
  const title = t('resolutions.tasks.title')
  return {
    title,
    crumbs: [
      {label: t('resolutions.title'), href: resolutionsAddress},
      {label: title, href: null},
    ],
    lead: t('resolutions.tasks.lead'),
    ...tabsOf('tasks', t),
    items: rows.map((row) => {
      const late = row.dueOn !== null && row.dueOn < today
      return {
        id: row.id,
        href: itemAddress({id: row.itemId, meetingId: row.meetingId}),
        what: row.what,
        who: row.who,
        about: row.title,
        committee: row.committeeName,
        dueOn: row.dueOn,
        badge: late ? {tone: 'attention', label: t('resolutions.tasks.late')} : null,
        done: can(ability, 'keep', resolutionSubject, row) ? taskAddress(row.id) : null,
      }
    }),
    next: null,
    total: rows.length,
    empty: {why: t('resolutions.tasks.none'), todo: t('resolutions.tasks.noneTodo'), action: null},
  }
}

export const donePage = (row: TaskRow, given: Given, {t}: MeetingReader) =>
  formPage(
    {
      title: t('resolutions.done.title'),
      lead: `${row.what} · ${row.who}`,
      verb: t('resolutions.done.submit'),
      above: [{label: t('resolutions.tasks.title'), href: tasksAddress}],
      action: taskAddress(row.id),
      back: tasksAddress,
      version: row.version,
    },
    [
      {name: 'doneOn', kind: 'date', label: 'resolutions.field.doneOn'},
      {name: 'outcome', kind: 'textarea', label: 'resolutions.field.outcome', max: 8000, rows: 4},
    ],
    given,
    t,
  )
