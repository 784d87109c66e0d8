import {type Action, can} from '#core'
import type {PageReader} from '#modules/audit'
import type {filesFor} from '#services/files'
import type {TimelineEvent} from '#services/history'
import {formatDay} from '#thai'
import {type FormState, formPage} from '#web'
import {assessmentPath} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import type {Colleague} from '../colleagues.ts'
import {qualityTabs} from '../quality-tabs.ts'
import {improvementPath, improvementsPath, isLate, isStanding} from './improvement.ts'
import {actionBadge, actionRows} from './improvement-rows.page.ts'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

export type ShownList = 'standing' | 'closed'

/** `/audit/quality/improvements` */
export function improvementsPage(rows: readonly ImprovementActionTable[], which: ShownList, reader: PageReader) {
  const {ability, today, t} = reader
  const late = rows.filter((row) => isLate(row, today)).length
  return {
    title: t('improvement.many'),
    ...qualityTabs('improvements', ability, t),
    lead: t(`improvement.lead.${which}`, {count: rows.length, late}),
    other:
      which === 'standing'
        ? {label: t('improvement.list.closed'), href: `${improvementsPath}?show=closed`}
        : {label: t('improvement.list.standing'), href: improvementsPath},
    items: actionRows(rows, reader),
    next: null,
    total: rows.length,
    empty: {why: t(`improvement.none.${which}`), todo: t('improvement.noneTodo'), action: null},
  }
}

export type ImprovementRead = {
  row: ImprovementActionTable
  assessment: QualityAssessmentTable
  /** This reader reported it as done himself, so somebody else has to verify it. */
  own: boolean
  followUps: readonly ImprovementFollowUpTable[]
  files: Awaited<ReturnType<typeof filesFor>>
  history: {events: TimelineEvent[]; all: string | null}
}

const tones = {
  progress: 'info',
  done: 'attention',
  'not-done': 'attention',
  closed: 'good',
  carried: 'neutral',
} as const

const nameOf = ({practice}: ImprovementActionTable, {t}: Pick<PageReader, 't'>) => t('improvement.name', {practice})

/** `/audit/quality/improvements/:id` */
export function improvementPage(
  {row, assessment, own, followUps, files, history}: ImprovementRead,
  reader: PageReader,
) {
  const {ability, lang, t} = reader
  const path = improvementPath(row.id)
  const may = (action: Action<'ImprovementAction'>) => isStanding(row) && can(ability, action, 'ImprovementAction', row)
  const day = (value: string | null) => (value === null ? null : formatDay(value, lang, 'long'))
  const fact = (label: string, value: string | null, href: string | null = null) => ({
    label: t(`improvement.fact.${label}`),
    value,
    href,
    note: null,
  })
  return {
    title: nameOf(row, reader),
    crumbs: [
      {label: t('improvement.many'), href: improvementsPath},
      {label: nameOf(row, reader), href: null},
    ],
    badge: actionBadge(row, reader),
    plan: may('plan') ? `${path}/plan` : null,
    follow: may('improve') ? `${path}/follow-ups/new` : null,
    awaits: own ? t('improvement.awaitsOther') : null,
    verify: row.state === 'done' && !own && may('verify') ? `${path}/verification` : null,
    parts: [
      {id: 'gap', label: t('improvement.gap'), text: row.gap},
      {id: 'remedy', label: t('improvement.remedy'), text: row.remedy},
    ],
    facts: [
      fact('assessment', assessmentName(assessment, lang, t), assessmentPath(assessment.id)),
      fact('owner', row.ownerName),
      fact('dueOn', day(row.dueOn)),
      fact('doneOn', day(row.doneOn)),
      fact('closedOn', day(row.closedOn)),
      ...(row.carriedFromId
        ? [fact('carriedFrom', t('improvement.earlierPlan'), improvementPath(row.carriedFromId))]
        : []),
    ],
    followUps: followUps.map((each) => ({
      id: each.id,
      badge: {tone: tones[each.kind], label: t(`improvement.followed.${each.kind}`)},
      day: formatDay(each.onDay, lang, 'short'),
      words: each.kind === 'carried' ? t('improvement.carriedTo', {year: each.words}) : each.words,
      who: each.recordedByName,
    })),
    files,
    history: history.events,
    allHistory: history.all,
  }
}

const placeOf = (row: ImprovementActionTable, verb: string, reader: PageReader) => ({
  title: reader.t(`improvement.${verb}.title`),
  lead: row.remedy,
  verb: reader.t(`improvement.${verb}.submit`),
  above: [
    {label: reader.t('improvement.many'), href: improvementsPath},
    {label: nameOf(row, reader), href: improvementPath(row.id)},
  ],
  back: improvementPath(row.id),
  version: row.version,
})

export const planForm = (
  row: ImprovementActionTable,
  colleagues: readonly Colleague[],
  formState: FormState,
  reader: PageReader,
) =>
  formPage(
    {...placeOf(row, 'planForm', reader), lead: row.gap, action: `${improvementPath(row.id)}/plan`},
    [
      {name: 'remedy', kind: 'textarea', label: 'improvement.remedy', max: 8000},
      {
        name: 'ownerId',
        kind: 'select',
        label: 'improvement.fact.owner',
        options: colleagues.map(({id, name}) => ({value: id, label: name})),
      },
      {name: 'dueOn', kind: 'date', label: 'improvement.fact.dueOn'},
    ],
    formState,
    reader.t,
    {
      remedy: row.remedy,
      ownerId: row.ownerId ?? '',
      dueOn: row.dueOn === null ? '' : formatDay(row.dueOn, reader.lang, 'numeric'),
    },
  )

const outcomeForm =
  (verb: 'followUpForm' | 'verificationForm', path: string, outcomes: readonly string[], files: boolean) =>
  (row: ImprovementActionTable, formState: FormState, reader: PageReader) => {
    const {lang, today, t} = reader
    return formPage(
      {...placeOf(row, verb, reader), action: `${improvementPath(row.id)}/${path}`},
      [
        {
          name: 'outcome',
          kind: 'radios',
          label: 'improvement.outcome',
          options: outcomes.map((value) => ({value, label: t(`improvement.followed.${value}`)})),
        },
        {name: 'onDay', kind: 'date', label: 'improvement.onDay'},
        {name: 'words', kind: 'textarea', label: 'improvement.words', max: 8000},
        ...(files
          ? [{name: 'files', kind: 'file' as const, label: 'improvement.files', optional: true, multiple: true}]
          : []),
      ],
      formState,
      t,
      {onDay: formatDay(today, lang, 'numeric')},
    )
  }

export const followUpForm = outcomeForm('followUpForm', 'follow-ups', ['progress', 'done'], true)
export const verificationForm = outcomeForm('verificationForm', 'verification', ['closed', 'not-done'], false)
