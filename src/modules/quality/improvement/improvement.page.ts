import {type Action, can} from '#core'
import type {filesFor} from '#services/files'
import {type History, historyModel} from '#services/history'
import {formatDay} from '#thai'
import {fact, type PageReader, pageHead} from '#web'
import {assessmentPath} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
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
  history: History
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
  return {
    ...pageHead(nameOf(row, reader), {label: t('improvement.many'), href: improvementsPath}),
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
      fact(t('improvement.fact.assessment'), assessmentName(assessment, lang, t), {
        href: assessmentPath(assessment.id),
      }),
      fact(t('improvement.fact.owner'), row.ownerName),
      fact(t('improvement.fact.dueOn'), day(row.dueOn)),
      fact(t('improvement.fact.doneOn'), day(row.doneOn)),
      fact(t('improvement.fact.closedOn'), day(row.closedOn)),
      ...(row.carriedFromId
        ? [
            fact(t('improvement.fact.carriedFrom'), t('improvement.earlierPlan'), {
              href: improvementPath(row.carriedFromId),
            }),
          ]
        : []),
    ],
    followUps: followUps.map((each) => ({
      id: each.id,
      badge: {tone: tones[each.kind], label: t(`improvement.followed.${each.kind}`)},
      day: formatDay(each.onDay, lang, 'short'),
      words: each.kind === 'carried' ? t('improvement.carriedTo', {year: each.words}) : each.words,
      who: each.recordedByName,
      mistake:
        row.state !== 'carried' && can(ability, 'improve', 'ImprovementAction', row)
          ? `${path}/follow-ups/${each.id}/mistake`
          : null,
    })),
    files,
    ...historyModel(history),
  }
}
