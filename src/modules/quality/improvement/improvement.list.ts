// The improvement actions that assessments recommended, by due date.
import {canSome} from '#core'
import {ageInDays, defineList, type ListColumn, notApplicable, translatedCodes} from '#services/lists'
import {daysBetween} from '#thai'
import {choiceFilter, readFilters} from '#web/fields'
import {visibleAssessments} from '../assessment/assessment.store.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {qualityPath, qualityTabs} from '../quality-tabs.ts'
import {clearDepartedOwners, listVisibleImprovements} from './improvement.store.ts'
import {improvementPath, improvementsPath, isImprovementOverdue} from './improvement.ts'
import {getImprovementProgress, improvementProgress} from './improvement-rows.page.ts'
import type {ImprovementActionTable} from './tables.ts'

/** An action that is followed up under another is in none of these, so that nothing is counted twice. */
const statesShown = {standing: ['open', 'done'], closed: ['closed'], all: ['open', 'done', 'closed']} as const

type Column = ListColumn<ImprovementActionTable>

export const improvementList = defineList<ImprovementActionTable>({
  path: improvementsPath,
  title: 'improvement.many',
  allows: (ability) => canSome(ability, 'read', 'ImprovementAction'),
  isGrouped: true,
  exports: true,
  area: 'audit',
  liftedDefaults: {show: ['doneOn', 'closedOn']},
  reports: [
    {
      title: 'improvement.reports.overdue',
      query: {'is.state': 'late', sort: '-daysOverdue'},
      keywords: 'ประกันคุณภาพ ประเมินคุณภาพ ล่าช้า QAIP late',
    },
    {
      title: 'improvement.reports.byAssessment',
      query: {show: 'all', countBy: 'assessment,stage'},
      keywords: 'ประกันคุณภาพ ข้อเสนอแนะ ความคืบหน้า QAIP recommendations',
    },
  ],
  async open({deps: {db}, ability, query, lang, today, t}) {
    const {show = 'standing'} = readFilters(query, {show: choiceFilter(['standing', 'closed', 'all'])})
    const rows = await clearDepartedOwners(db, await listVisibleImprovements(db, ability, statesShown[show]), today)
    const sources = new Map(
      (await visibleAssessments(db, ability)).map((row) => [row.id, assessmentName(row, lang, t)]),
    )
    const states = new Map(Object.entries(improvementProgress).map(([state, {key}]) => [state, t(key)]))
    const day = (name: string, value: Column['value']): Column => ({
      name,
      label: t(`improvement.fact.${name}`),
      kind: 'day',
      value,
    })
    const late = rows.filter((row) => isImprovementOverdue(row, today)).length
    return {
      columns: [
        {name: 'remedy', label: t('improvement.remedy'), value: (row) => row.remedy, sortOnly: true, width: 'widest'},
        {name: 'gap', label: t('improvement.gap'), value: (row) => row.gap, sortOnly: true, under: 'remedy'},
        {
          name: 'recommendation',
          label: t('improvement.field.recommendation'),
          value: (row) => row.recommendation,
          sortOnly: true,
        },
        {name: 'practice', label: t('improvement.fact.practice'), value: (row) => row.practice, width: 'nowrap'},
        {
          name: 'assessment',
          label: t('improvement.fact.assessment'),
          value: (row) => row.assessmentId,
          valueLabel: (id) => sources.get(id) ?? t('layout.none'),
        },
        {name: 'owner', label: t('improvement.fact.owner'), value: (row) => row.ownerName},
        day('dueOn', (row) => row.dueOn),
        {
          name: 'state',
          label: t('audit.state.title'),
          value: (row) => getImprovementProgress(row, today),
          valueLabel: (state) => states.get(state) ?? state,
          order: [...states.keys()],
          tone: (row) => improvementProgress[getImprovementProgress(row, today)].tone,
        },
        {
          name: 'stage',
          label: t('improvement.fact.stage'),
          value: (row) => row.state,
          ...translatedCodes(statesShown.all, 'improvement.state', t),
        },
        {
          name: 'daysOverdue',
          label: t('improvement.fact.daysOverdue'),
          ...ageInDays,
          value: (row) =>
            row.dueOn && isImprovementOverdue(row, today) ? daysBetween(row.dueOn, today) : notApplicable,
        },
        day('doneOn', (row) => row.doneOn ?? notApplicable),
        day('closedOn', (row) => row.closedOn ?? notApplicable),
      ],
      readAll: () => rows,
      shown: ['remedy', 'gap', 'practice', 'assessment', 'owner', 'dueOn', 'state'],
      href: ({id}) => improvementPath(id),
      filters: () => [
        {
          name: 'show',
          label: 'improvement.show.label',
          options: (['closed', 'all'] as const).map((value) => ({value, label: t(`improvement.show.${value}`)})),
          blank: 'improvement.show.standing',
        },
      ],
      page: () => ({
        above: [{label: t('quality.nav'), href: qualityPath}],
        tabs: qualityTabs('improvements', ability, t).tabs,
        lead: t(`improvement.lead.${show}`, {count: rows.length, late}),
        links: [
          show === 'standing'
            ? {label: t('improvement.list.closed'), href: `${improvementsPath}?show=closed`}
            : {label: t('improvement.list.standing'), href: improvementsPath},
        ],
        empty: {why: t('improvement.none.standing'), todo: t('improvement.noneTodo')},
      }),
    }
  },
})
