import type {Translate} from '#core'
import {formatDay} from '#thai'
import {type Crumb, type FieldDefinition, type FormState, formPage, type Option} from '#web'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import type {AuditProcedureTable, ProcedureTemplateTable} from '../engagement/tables.ts'
import type {Period} from './due-days.ts'
import {type ProcedureTexts, procedurePath, programmePath} from './procedure.ts'
import {libraryPath, templatePath} from './procedure-template.ts'
import {above} from './programme-reading.ts'

const label = (name: string) => `programme.field.${name}`

const wordFields = (populationHelp: 'populationHelp' | 'populationKindHelp'): FieldDefinition[] => [
  {name: 'subject', kind: 'text', label: label('subject'), help: label('subjectHelp'), max: 240},
  {name: 'purpose', kind: 'textarea', label: label('purpose'), max: 2000, rows: 2},
  {name: 'what', kind: 'textarea', label: label('what'), help: label('whatHelp'), max: 8000, rows: 6},
  {
    name: 'population',
    kind: 'textarea',
    label: label('population'),
    help: label(populationHelp),
    optional: true,
    max: 2000,
    rows: 2,
  },
  {
    name: 'sample',
    kind: 'textarea',
    label: label('sample'),
    help: label('sampleHelp'),
    optional: true,
    max: 2000,
    rows: 2,
  },
]

const valuesOf = (row: ProcedureTexts) => ({
  subject: row.subject,
  purpose: row.purpose,
  what: row.what,
  population: row.population ?? '',
  sample: row.sample ?? '',
})

export const programmeCrumbs = (engagement: EngagementRow, t: Translate): Crumb[] => [
  ...above(engagement, t),
  {label: t('programme.title'), href: programmePath(engagement.id)},
]

/** Says beforehand which days procedures from elsewhere will get. */
export const periodText = (period: Period | null, t: Translate): string =>
  period
    ? t(`programme.period.${period.basis}`, {from: period.days[0] ?? '', to: period.days.at(-1) ?? ''})
    : t('programme.period.over')

type Of = {engagement: EngagementRow; row: AuditProcedureTable | null; team: Option[]}

export function procedurePage({engagement, row, team}: Of, formState: FormState, t: Translate) {
  const key = row ? 'edit' : 'new'
  const back = programmePath(engagement.id)
  const fields: FieldDefinition[] = [
    ...wordFields('populationHelp'),
    {
      name: 'officialId',
      kind: 'select',
      label: label('officialId'),
      help: label('officialHelp'),
      optional: true,
      blank: label('nobody'),
      options: team,
    },
    {name: 'dueOn', kind: 'date', label: label('dueOn'), optional: true},
  ]
  const place = {
    title: t(`programme.form.${key}.title`),
    lead: t(`programme.form.${key}.lead`),
    verb: t(`programme.form.${key}.submit`),
    above: programmeCrumbs(engagement, t),
    action: row ? `${procedurePath(engagement.id, row.id)}/edit` : `${back}/procedures`,
    back,
    version: row?.version ?? 0,
  }
  const values = row
    ? {
        ...valuesOf(row),
        officialId: row.officialId ?? '',
        dueOn: row.dueOn ? formatDay(row.dueOn, 'th', 'numeric') : '',
      }
    : {}
  return formPage(place, fields, formState, t, values)
}

export function notDonePage(engagement: EngagementRow, row: AuditProcedureTable, formState: FormState, t: Translate) {
  const back = programmePath(engagement.id)
  return formPage(
    {
      title: t('programme.form.notDone.title'),
      lead: t('programme.form.notDone.lead', {subject: row.subject}),
      verb: t('programme.form.notDone.submit'),
      above: programmeCrumbs(engagement, t),
      action: `${procedurePath(engagement.id, row.id)}/not-done`,
      back,
      version: row.version,
    },
    [{name: 'reason', kind: 'textarea', label: label('reason'), max: 2000}],
    formState,
    t,
    {reason: row.notDoneReason ?? ''},
  )
}

export function templatePage(row: ProcedureTemplateTable | null, formState: FormState, t: Translate) {
  const key = row ? 'editTemplate' : 'newTemplate'
  const place = {
    title: t(`programme.form.${key}.title`),
    lead: t(`programme.form.${key}.lead`),
    verb: t(`programme.form.${key}.submit`),
    above: [{label: t('programme.library.title'), href: libraryPath}],
    action: row ? templatePath(row.id) : libraryPath,
    back: libraryPath,
    version: row?.version ?? 0,
  }
  return formPage(place, wordFields('populationKindHelp'), formState, t, row ? valuesOf(row) : {})
}
