import {type Action, can, type Translate} from '#core'
import {type CompletedEngagement, engagementPath} from '#modules/audit'
import {formatDay} from '#thai'
import {fact, type PageReader, pageHead} from '#web'
import {assessmentSubject, isCompleted} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {aboveAssessment} from '../assessment/practice-score.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {type Member, samplePath} from './engagement-sample.ts'
import type {EngagementSampleTable, SampledEngagementTable} from './tables.ts'

type EngagementSamplePageData = {
  assessment: QualityAssessmentTable
  sample: EngagementSampleTable | null
  rows: readonly SampledEngagementTable[]
  engagements: ReadonlyMap<string, CompletedEngagement>
}

const stratumText = (strata: EngagementSampleTable['strata'], stratum: string, t: Translate): string =>
  strata === 'kind' ? t(`audit.kind.${stratum}`) : t('assessor.sample.ofYear', {year: stratum})

/** `/audit/quality/assessments/:id/sample` */
export function samplePage(
  {assessment, sample, rows, engagements}: EngagementSamplePageData,
  {ability, lang, t}: PageReader,
) {
  const path = samplePath(assessment.id)
  const may = (action: Action<'QualityAssessment'>) =>
    !isCompleted(assessment) && can(ability, action, assessmentSubject, assessment)
  const draw = may('sample') ? `${path}/new` : null
  const shown = rows.flatMap((row) => {
    const engagement = engagements.get(row.engagementId)
    return engagement ? [{row, engagement}] : []
  })
  const current = shown.filter(({row}) => row.dropped === 0)
  const cancelled = current.filter(({engagement}) => engagement.state === 'cancelled')
  return {
    ...pageHead(t('assessor.sample.title'), ...aboveAssessment(assessment, lang, t)),
    lead: t('assessor.sample.lead', {count: current.length, assessment: assessmentName(assessment, lang, t)}),
    draw,
    drawAgain: sample !== null,
    add: may('edit') ? `${path}/engagements/new` : null,
    notice:
      cancelled.length === 0
        ? null
        : {
            tone: 'attention',
            title: t('assessor.sample.cancelled', {count: cancelled.length}),
            text: t('assessor.sample.cancelledTodo'),
            items: cancelled.map(({row, engagement}) => ({
              text: engagement.title,
              href: may('sample') ? `${path}/engagements/${row.id}/replacement` : null,
            })),
          },
    items: current.map(({row, engagement}) => ({
      id: engagement.id,
      href: can(ability, 'read', 'Engagement', engagement) ? engagementPath(engagement.id) : null,
      title: engagement.title,
      agency: engagement.agencyName,
      stratum:
        row.stratum === null || sample === null
          ? t('assessor.sample.askedFor')
          : stratumText(sample.strata, row.stratum, t),
      reason: row.stratum === null ? row.reason : null,
      completedOn: engagement.completedOn,
      cancelled: engagement.state === 'cancelled' ? {tone: 'attention', label: t('engagement.state.cancelled')} : null,
      replace: may('sample') ? `${path}/engagements/${row.id}/replacement` : null,
    })),
    dropped: shown
      .filter(({row}) => row.dropped === 1)
      .map(({row, engagement}) => ({title: engagement.title, reason: row.reason})),
    facts: sample === null ? [] : factsOf(sample, lang, t),
    strata: sample === null ? [] : strataOf(sample, rows, t),
    empty: {
      why: t('assessor.sample.none'),
      todo: draw === null ? null : t('assessor.sample.noneTodo'),
      action: draw === null ? null : {label: t('assessor.sample.draw'), href: draw},
    },
  }
}

/** Everything that is needed to draw the same sample again. */
function factsOf(sample: EngagementSampleTable, lang: PageReader['lang'], t: Translate) {
  const day = (value: string) => formatDay(value, lang, 'short')
  return [
    fact(
      t('assessor.sample.fact.completed'),
      t('assessor.sample.between', {from: day(sample.fromDay), to: day(sample.toDay)}),
    ),
    fact(t('assessor.sample.fact.strata'), t(`assessor.sample.strata.${sample.strata}`)),
    fact(t('assessor.sample.fact.size'), String(sample.size)),
    fact(t('assessor.sample.fact.seed'), sample.seed),
    fact(t('assessor.sample.fact.population'), sample.populationHash.slice(0, 16), {
      note: t('assessor.sample.fact.hashNote'),
    }),
    fact(t('assessor.sample.fact.drawn'), day(sample.recordedAt.slice(0, 10)), {note: sample.recordedByName}),
    ...(sample.reason === null ? [] : [fact(t('assessor.sample.fact.reason'), sample.reason)]),
  ]
}

function strataOf(sample: EngagementSampleTable, rows: readonly SampledEngagementTable[], t: Translate) {
  const strata = Map.groupBy(JSON.parse(sample.population) as Member[], ({stratum}) => stratum)
  return [...strata]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([stratum, members]) => ({
      name: stratumText(sample.strata, stratum, t),
      count: members.length,
      drawn: rows.filter((row) => row.stratum === stratum && row.dropped === 0).length,
    }))
}
