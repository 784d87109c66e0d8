import {type Action, can, type Translate} from '#core'
import {type CompletedEngagement, engagementPath, type PageReader} from '#modules/audit'
import {fiscalYearEnd, fiscalYearOf, fiscalYearStart, formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {assessmentSubject, isCompleted} from '../assessment/assessment.ts'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {aboveAssessment} from '../assessment/practice-score.page.ts'
import type {QualityAssessmentTable} from '../assessment/tables.ts'
import {type Member, samplePath, strataKinds} from './engagement-sample.ts'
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
  const kept = shown.filter(({row}) => row.dropped === 0)
  const cancelled = kept.filter(({engagement}) => engagement.state === 'cancelled')
  return {
    title: t('assessor.sample.title'),
    crumbs: [...aboveAssessment(assessment, lang, t), {label: t('assessor.sample.title'), href: null}],
    lead: t('assessor.sample.lead', {count: kept.length, assessment: assessmentName(assessment, lang, t)}),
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
    items: kept.map(({row, engagement}) => ({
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
  const fact = (key: string, value: string, note: string | null = null) => ({
    label: t(`assessor.sample.fact.${key}`),
    value,
    href: null,
    note,
  })
  const day = (value: string) => formatDay(value, lang, 'short')
  return [
    fact('completed', t('assessor.sample.between', {from: day(sample.fromDay), to: day(sample.toDay)})),
    fact('strata', t(`assessor.sample.strata.${sample.strata}`)),
    fact('size', String(sample.size)),
    fact('seed', sample.seed),
    fact('population', sample.populationHash.slice(0, 16), t('assessor.sample.fact.hashNote')),
    fact('drawn', day(sample.recordedAt.slice(0, 10)), sample.recordedByName),
    ...(sample.reason === null ? [] : [fact('reason', sample.reason)]),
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

const field = (name: string, kind: FieldDefinition['kind'], more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name,
  kind,
  label: `assessor.sample.field.${name}`,
  ...more,
})

const placeOf = (
  assessment: QualityAssessmentTable,
  key: string,
  path: string,
  {lang, t}: Pick<PageReader, 'lang' | 't'>,
) => {
  const back = samplePath(assessment.id)
  return {
    title: t(`assessor.sample.form.${key}.title`),
    lead: t(`assessor.sample.form.${key}.lead`),
    verb: t(`assessor.sample.form.${key}.submit`),
    above: [...aboveAssessment(assessment, lang, t), {label: t('assessor.sample.title'), href: back}],
    action: `${back}${path}`,
    back,
  }
}

type Drawing = {assessment: QualityAssessmentTable; before: EngagementSampleTable | null}

/** Proposes the last three full fiscal years, or what was asked for when the sample was drawn before. */
export function drawForm({assessment, before}: Drawing, formState: FormState, reader: PageReader) {
  const {lang, today, t} = reader
  const year = fiscalYearOf(today) - 1
  const day = (value: string) => formatDay(value, lang, 'numeric')
  return formPage(
    {...placeOf(assessment, before ? 'again' : 'draw', '', reader), version: before?.version ?? 0},
    [
      field('fromDay', 'date'),
      field('toDay', 'date'),
      field('strata', 'radios', {
        options: strataKinds.map((value) => ({value, label: t(`assessor.sample.strata.${value}`)})),
      }),
      field('size', 'number', {width: 'short'}),
      field('seed', 'text', {help: 'assessor.sample.seedHelp', optional: true, max: 60, autocomplete: 'off'}),
      ...(before ? [field('reason', 'textarea', {help: 'assessor.sample.againHelp', max: 2000, rows: 3})] : []),
    ],
    formState,
    t,
    {
      fromDay: day(before?.fromDay ?? fiscalYearStart(year - 2)),
      toDay: day(before?.toDay ?? fiscalYearEnd(year)),
      strata: before?.strata ?? 'kind',
      size: String(before?.size ?? 5),
    },
  )
}

export function addForm(
  assessment: QualityAssessmentTable,
  open: readonly CompletedEngagement[],
  formState: FormState,
  reader: PageReader,
) {
  const options = open.map(({id, title, agencyName}) => ({value: id, label: `${title} · ${agencyName}`}))
  return formPage(
    placeOf(assessment, 'add', '/engagements', reader),
    [field('engagementId', 'select', {options}), field('reason', 'textarea', {max: 2000, rows: 3})],
    formState,
    reader.t,
  )
}

type Replacing = {assessment: QualityAssessmentTable; row: SampledEngagementTable; engagement: CompletedEngagement}

export function replacementForm({assessment, row, engagement}: Replacing, formState: FormState, reader: PageReader) {
  const key = row.stratum === null ? 'drop' : 'replace'
  const place = placeOf(assessment, key, `/engagements/${row.id}/replacement`, reader)
  return formPage(
    {...place, lead: `${engagement.title} ${place.lead}`},
    [field('reason', 'textarea', {max: 2000, rows: 3})],
    formState,
    reader.t,
  )
}
