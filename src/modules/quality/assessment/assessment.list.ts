// The quality assessments of the audit unit, with its cycle of external assessments.
import {canSome} from '#core'
import {pluckIds} from '#lib'
import {listOwnAuditUnits} from '#modules/audit'
import {defineList} from '#services/lists'
import {buildAssessmentTimelinePanel} from '../cycle/cycle.page.ts'
import {loadAssessmentCycle} from '../cycle/unit-cycle.ts'
import {qualityTabs} from '../quality-tabs.ts'
import {requireStandardsEdition} from '../standard/standard.ts'
import {visibleAssessments} from './assessment.store.ts'
import {assessmentPath, assessmentsPath, externalAssessmentsPath, isAssessmentCompleted} from './assessment.ts'
import {assessmentBadge, assessmentName} from './assessment-text.page.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {calculateAssessmentResult} from './practice-score.ts'
import type {QualityAssessmentTable} from './tables.ts'
import {getManuallyEnteredVerdict} from './verdict.ts'

export const assessmentList = defineList<QualityAssessmentTable>({
  path: assessmentsPath,
  title: 'quality.nav',
  allows: (ability) => canSome(ability, 'read', 'QualityAssessment'),
  isGrouped: false,
  exports: false,
  view: 'quality/assessment/index',
  async open({deps, ability, lang, today, t}) {
    const rows = await visibleAssessments(deps.db, ability)
    const completed = rows.filter(isAssessmentCompleted)
    const scores = await scoresOfAssessments(deps.db, pluckIds(completed))
    const byAssessment = Map.groupBy(scores, ({assessmentId}) => assessmentId)
    const percentOf = ({id, edition}: QualityAssessmentTable) =>
      calculateAssessmentResult(byAssessment.get(id) ?? [], requireStandardsEdition(edition).scale)?.percent ?? null
    function concludedAs(row: QualityAssessmentTable) {
      const percent = percentOf(row)?.toFixed(1)
      return getManuallyEnteredVerdict(row, scores) ?? (percent ? t('assessment.scoreOnly', {percent}) : null)
    }
    return {
      columns: [
        {name: 'name', label: t('assessment.one'), value: (row) => assessmentName(row, lang, t), sortOnly: true},
        {
          name: 'state',
          label: t('audit.state.title'),
          value: (row) => assessmentBadge(row, t).label,
          tone: (row) => assessmentBadge(row, t).tone,
        },
        {name: 'conclusion', label: t('assessment.conclusion'), value: concludedAs},
        {
          name: 'statedScore',
          label: t('assessment.field.statedScore'),
          value: ({statedScore}) => statedScore && `${t('assessment.field.statedScore')} ${statedScore}`,
          sortOnly: true,
          under: 'conclusion',
        },
        {
          name: 'percent',
          label: t('assessment.percent'),
          kind: 'number',
          value: percentOf,
          format: (percent) => percent.toFixed(1),
        },
        {name: 'completedOn', label: t('assessment.fact.completedOn'), kind: 'day', value: (row) => row.completedOn},
      ],
      readAll: () => rows,
      href: ({id}) => assessmentPath(id),
      async page() {
        const [unit] = await listOwnAuditUnits(deps.db, ability, 'read', 'ImprovementAction')
        const cycle = unit ? await loadAssessmentCycle(deps, unit.id) : null
        const canEdit = canSome(ability, 'edit', 'QualityAssessment')
        const canCompare = canSome(ability, 'read', 'ImprovementAction') && completed.length > 1
        return {
          tabs: qualityTabs('assessments', ability, t).tabs,
          add: canSome(ability, 'prepare', 'QualityAssessment') && {
            label: t('assessment.newSelf.title'),
            href: `${assessmentsPath}/new`,
          },
          links: [
            canEdit && {label: t('assessment.newExternal.title'), href: `${externalAssessmentsPath}/new`},
            canEdit && {
              label: t('assessment.receivedReport.title'),
              href: `${externalAssessmentsPath}/received-report`,
            },
          ],
          empty: {why: t('assessment.none'), todo: t('assessment.noneTodo')},
          slots: {
            comparison: canCompare ? `${assessmentsPath}/comparison` : null,
            cycle: cycle && buildAssessmentTimelinePanel({cycle, rows}, {lang, today, t}),
          },
        }
      },
    }
  },
})
