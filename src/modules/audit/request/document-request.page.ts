import type {Translate} from '#core'
import type {ShownFile} from '#services/files'
import {linePath} from '#services/notifications'
import {type Day, formatDay} from '#thai'
import {type FormState, formPage} from '#web'
import {agencyRequestPath} from '../auditee/notice.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath, engagementsPath} from '../engagement/engagement.ts'
import type {DocumentRequestTable} from '../engagement/tables.ts'
import type {PageReader} from '../reader.ts'
import {requestsPath, requestTones, standingOf} from './document-request.ts'

/** The state of a request in words. */
export function requestBadge(row: DocumentRequestTable, today: Day, t: Translate) {
  const {state, days} = standingOf(row, today)
  const key = days === 0 && state !== 'withdrawn' ? `${state}Now` : state
  return {tone: requestTones[state], label: t(`auditee.request.standing.${key}`, {days})}
}

const crumbsOf = ({id, title}: Pick<EngagementRow, 'id' | 'title'>, t: Translate) => [
  {label: t('auditee.request.engagements'), href: engagementsPath},
  {label: title, href: engagementPath(id)},
]

type ListRead = {
  engagement: EngagementRow
  rows: DocumentRequestTable[]
  files: ReadonlyMap<string, ShownFile[]>
  /** What can be done, or why nothing can be requested. */
  may: {ask: boolean; notNotified: boolean}
}

/** All requests to an agency in one engagement, those still waiting first. */
export function requestsPage({engagement, rows, files, may}: ListRead, {lang, today, t}: PageReader) {
  const path = requestsPath(engagement.id)
  const items = rows.map((row) => {
    const open = row.deliveredOn === null && row.withdrawnReason === null
    return {
      id: row.id,
      what: row.what,
      letter: row.letter,
      askedOn: row.askedOn,
      dueOn: row.dueOn,
      badge: requestBadge(row, today, t),
      delivered: row.deliveredOn
        ? t('auditee.request.deliveredBy', {
            day: formatDay(row.deliveredOn, lang, 'short'),
            name: row.deliveredByName ?? '',
          })
        : null,
      note: row.deliveryNote,
      withdrawnReason: row.withdrawnReason,
      files: files.get(row.id) ?? [],
      delivery: open && may.ask ? `${path}/${row.id}/delivery` : null,
      line: open && may.ask ? linePath('request', agencyRequestPath(row.id), row.dueOn) : null,
      withdrawal: open && may.ask ? `${path}/${row.id}/withdrawal` : null,
    }
  })
  const rank = {late: 0, due: 1, delivered: 2, withdrawn: 3}
  const place = (id: string) => rank[standingOf(rows.find((row) => row.id === id) as DocumentRequestTable, today).state]
  const open = rows.filter(({deliveredOn, withdrawnReason}) => deliveredOn === null && withdrawnReason === null)
  const late = open.filter((row) => standingOf(row, today).state === 'late').length
  const title = t('auditee.request.title')
  return {
    title,
    crumbs: [...crumbsOf(engagement, t), {label: title, href: null}],
    lead: t('auditee.request.lead', {agency: engagement.agencyName, count: rows.length, open: open.length, late}),
    notNotified: may.notNotified ? t('auditee.problem.notNotified') : null,
    ask: may.ask ? `${path}/new` : null,
    items: items.sort((a, b) => place(a.id) - place(b.id)),
    next: null,
    total: items.length,
    empty: {why: t('auditee.request.none'), todo: may.ask ? t('auditee.request.noneTodo') : null, action: null},
  }
}

export function askForm(engagement: EngagementRow, formState: FormState, t: Translate, today: string) {
  const back = requestsPath(engagement.id)
  return formPage(
    {
      title: t('auditee.askForm.title'),
      lead: t('auditee.askForm.lead', {agency: engagement.agencyName}),
      verb: t('auditee.askForm.submit'),
      above: [...crumbsOf(engagement, t), {label: t('auditee.request.title'), href: back}],
      action: back,
      back,
    },
    [
      {name: 'what', kind: 'textarea', label: 'auditee.askForm.what', help: 'auditee.askForm.whatHelp', rows: 8},
      {name: 'letter', kind: 'text', label: 'auditee.askForm.letter', optional: true, max: 120},
      {name: 'askedOn', kind: 'date', label: 'auditee.askForm.askedOn'},
      {name: 'dueOn', kind: 'date', label: 'auditee.askForm.dueOn'},
    ],
    formState,
    t,
    {askedOn: today},
  )
}

type Place = {engagement: EngagementRow; row: DocumentRequestTable}

const placeOf = ({engagement, row}: Place, form: 'withdrawalForm' | 'handForm', end: string, t: Translate) => {
  const back = requestsPath(engagement.id)
  return {
    title: t(`auditee.${form}.title`),
    lead: row.what,
    verb: t(`auditee.${form}.submit`),
    above: [...crumbsOf(engagement, t), {label: t('auditee.request.title'), href: back}],
    action: `${back}/${row.id}/${end}`,
    back,
    version: row.version,
  }
}

export const withdrawalForm = (place: Place, formState: FormState, t: Translate) =>
  formPage(
    placeOf(place, 'withdrawalForm', 'withdrawal', t),
    [{name: 'reason', kind: 'textarea', label: 'auditee.withdrawalForm.reason', max: 2000}],
    formState,
    t,
  )

export const handForm = (place: Place, formState: FormState, t: Translate, today: string) =>
  formPage(
    placeOf(place, 'handForm', 'delivery', t),
    [
      {name: 'deliveredOn', kind: 'date', label: 'auditee.handForm.deliveredOn'},
      {name: 'deliveredByName', kind: 'text', label: 'auditee.handForm.by', max: 240},
      {name: 'note', kind: 'textarea', label: 'auditee.handForm.note', optional: true, max: 4000},
    ],
    formState,
    t,
    {deliveredOn: today},
  )
