import type {Translate} from '#core'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {budgetSources, factorKeys, type PlanningBasis, scales} from '../plan/planning-basis.ts'
import type {PlanningBasisTable, RiskAssessmentTable, RiskOpinionTable} from '../tables.ts'
import type {AuditableRow} from '../universe/auditable.store.ts'
import {auditablePath, universePath} from '../universe/auditable.ts'
import {trackText} from '../universe/track-record.ts'
import {carryPath, notWhole, riskPath} from './risk-assessment.ts'
import {gridPathOf} from './risk-grid.ts'
import type {Grounded} from './risk-grounds.store.ts'

/** The reader's own scores, beside those of the previous year. */
export function opinionForm(
  {
    row,
    basis,
    own,
    grounds: {last, track, suggested},
  }: {row: AuditableRow; basis: PlanningBasis; own: RiskOpinionTable | undefined; grounds: Grounded},
  formState: FormState,
  t: Translate,
) {
  const back = auditablePath(row.id)
  const scores = own ? (JSON.parse(own.scores) as Record<string, number>) : {}
  const before = (last?.opinions ?? []).map(({scores: text, accountName}) => ({
    name: accountName,
    scores: JSON.parse(text) as Record<string, number>,
  }))
  const fields: FieldDefinition[] = [
    ...factorKeys.map(
      (key): FieldDefinition => ({
        name: key,
        kind: 'radios',
        label: `audit.factor.${key}`,
        help: `audit.factorHelp.${key}`,
        options: Array.from({length: basis.scale}, (_, at) => at + 1).map((score) => ({
          value: String(score),
          label: t(`audit.score.${basis.scale}.${score}`),
          ...helpOf(before, key, score, suggested[key] === score, t),
        })),
      }),
    ),
    {name: 'reason', kind: 'textarea', label: 'audit.risk.reason', help: 'audit.risk.reasonHelp', max: 4000},
    {
      name: 'evidence',
      kind: 'textarea',
      label: 'audit.risk.evidence',
      help: 'audit.risk.evidenceHelp',
      optional: true,
      max: 4000,
      rows: 2,
    },
  ]
  const values = own
    ? {
        ...Object.fromEntries(factorKeys.map((key) => [key, String(scores[key] ?? '')])),
        reason: own.reason,
        evidence: own.evidence ?? '',
      }
    : {}
  return formPage(
    {
      title: t('audit.risk.scoreTitle'),
      lead: `${t('audit.risk.scoreLead', {name: row.name, agency: row.agencyName, year: row.fiscalYear})} · ${trackText(track, t)}`,
      verb: t('audit.risk.scoreSubmit'),
      above: [
        {label: t('audit.universe.title'), href: `${universePath}?year=${row.fiscalYear}`},
        {label: row.name, href: back},
      ],
      action: `${back}/risk`,
      back,
    },
    fields,
    formState,
    t,
    values,
  )
}

function helpOf(
  before: {name: string; scores: Record<string, number>}[],
  key: string,
  score: number,
  isSuggested: boolean,
  t: Translate,
) {
  const names = before.filter(({scores}) => scores[key] === score).map(({name}) => name)
  const said = [
    ...(names.length > 0 ? [t('audit.risk.lastScored', {names: names.join(', ')})] : []),
    ...(isSuggested ? [t('risk.grid.suggested')] : []),
  ]
  return said.length > 0 ? {help: said.join(' · ')} : {}
}

/** While things have no score, it says so and leads to both ways of giving them one. */
export function conclusionForm(assessment: RiskAssessmentTable, formState: FormState, t: Translate) {
  const year = assessment.fiscalYear
  const page = summaryForm(year, formState, t)
  const title = assessment.completedOn || assessment.frozenAt ? null : notWhole(assessment, t)
  const items = [
    {text: t('risk.grid.title'), href: gridPathOf(year, {show: 'none'})},
    {text: t('risk.carry.title'), href: `${carryPath}?year=${year}`},
  ]
  return title ? {...page, refused: {tone: 'attention', title, text: t('risk.problem.notWhole'), items}} : page
}

const summaryForm = (year: number, formState: FormState, t: Translate) =>
  formPage(
    {
      title: t('audit.risk.conclude'),
      lead: t('audit.risk.concludeLead', {year}),
      verb: t('audit.risk.conclude'),
      above: [{label: t('audit.risk.title'), href: `${riskPath}?year=${year}`}],
      action: `${riskPath}/conclusion`,
      back: `${riskPath}?year=${year}`,
      hidden: [{name: 'year', value: String(year)}],
    },
    [
      {
        name: 'summary',
        kind: 'textarea',
        label: 'audit.risk.summary',
        help: 'audit.risk.summaryHelp',
        max: 8000,
        rows: 6,
      },
    ],
    formState,
    t,
  )

/** The form of the planning basis from a fiscal year on, filled with the present one. */
export function basisForm(
  {basis, year, rows}: {basis: PlanningBasis; year: number; rows: PlanningBasisTable[]},
  formState: FormState,
  t: Translate,
) {
  const decimal = (hundredths: number) => (hundredths / 100).toFixed(2)
  const weight = (key: string): FieldDefinition => ({
    name: key,
    kind: 'text',
    width: 'short',
    label: `audit.factor.${key}`,
    max: 4,
  })
  const fields: FieldDefinition[] = [
    {name: 'fromYear', kind: 'number', label: 'audit.basis.fromYear', help: 'audit.basis.fromYearHelp'},
    {
      name: 'scale',
      kind: 'radios',
      label: 'audit.basis.scale',
      options: scales.map((value) => ({value, label: t(`audit.basis.scales.${value}`)})),
    },
    ...factorKeys.map((key, at) => ({...weight(key), ...(at === 0 ? {help: 'audit.basis.weightHelp'} : {})})),
    {
      name: 'highFrom',
      kind: 'text',
      width: 'short',
      label: 'audit.basis.highFrom',
      help: 'audit.basis.highFromHelp',
      max: 4,
    },
    {
      name: 'sources',
      kind: 'checkboxes',
      label: 'audit.basis.sources',
      help: 'audit.basis.sourcesHelp',
      optional: true,
      options: budgetSources.map((value) => ({value, label: t(`audit.source.${value}`)})),
    },
    {name: 'reason', kind: 'textarea', label: 'audit.basis.reason', max: 2000, rows: 3},
  ]
  const values = {
    fromYear: String(year),
    scale: String(basis.scale),
    ...Object.fromEntries(basis.factors.map(({key, weight: of}) => [key, decimal(of)])),
    highFrom: decimal(basis.highFrom),
    sources: basis.sources,
  }
  const back = `${riskPath}?year=${year}`
  return formPage(
    {
      title: t('audit.basis.title'),
      lead: t(rows.length > 0 ? 'audit.basis.lead' : 'audit.basis.leadShipped'),
      verb: t('audit.basis.submit'),
      above: [{label: t('audit.risk.title'), href: back}],
      action: `${riskPath}/basis`,
      back,
    },
    fields,
    formState,
    t,
    values,
  )
}
