import type {Translate} from '#core'
import {formatBaht, formatDay, type Lang} from '#thai'
import {type Crumb, type FieldDefinition, type FormState, formPage, type Option} from '#web'
import type {FindingTable} from '../../tables.ts'
import {longParts, moneyParts} from '../finding.ts'
import type {PaperReference} from '../finding-reference.store.ts'

export type FindingForm = {
  place: {above: Crumb[]; action: string; back: string; engagementTitle: string}
  row: FindingTable | null
  usualAgencyId: string
  agencies: Option[]
  severities: readonly string[]
  papers: PaperReference[]
  cited: string[]
}

export const numeric = (day: string | null) => (day === null ? '' : formatDay(day, 'th', 'numeric'))

export function findingForm(params: FindingForm, formState: FormState, lang: Lang, t: Translate) {
  const {place, row} = params
  const key = row ? 'edit' : 'new'
  const labels = {
    title: t(`finding.form.${key}.title`),
    lead: t('finding.form.lead', {title: place.engagementTitle}),
    verb: t(`finding.form.${key}.submit`),
  }
  const {above, action, back} = place
  return {
    ...formPage(
      {...labels, above, action, back, version: row?.version ?? 0},
      fieldsOf(params),
      formState,
      t,
      row ? valuesOf(row, params.cited) : {agencyId: params.usualAgencyId, papers: []},
    ),
    theirs: theirsOf(formState, lang, t),
  }
}

function fieldsOf({row, agencies, severities, papers}: FindingForm): FieldDefinition[] {
  const label = (name: string) => `finding.form.${name}`
  const known = row && !severities.includes(row.severity) ? [...severities, row.severity] : severities
  const long = (name: string, rows: number): FieldDefinition => ({
    name,
    kind: 'textarea',
    label: `finding.field.${name}`,
    help: label(`${name}Help`),
    optional: true,
    max: 8000,
    rows,
  })
  return [
    {name: 'title', kind: 'text', label: 'finding.field.title', max: 240},
    {
      name: 'severity',
      kind: 'select',
      label: 'finding.field.severity',
      help: label('severityHelp'),
      options: known.map((word) => ({value: word, label: word})),
    },
    {
      name: 'seriousNotedOn',
      kind: 'date',
      label: 'finding.field.seriousNotedOn',
      help: label('seriousHelp'),
      optional: true,
    },
    {name: 'agencyId', kind: 'select', label: 'audit.agency', options: agencies},
    ...longParts.map((part) => long(part, part === 'conditionFound' ? 6 : 4)),
    {
      name: 'owner',
      kind: 'text',
      label: 'finding.field.owner',
      help: label('ownerHelp'),
      optional: true,
      max: 240,
    },
    {name: 'dueOn', kind: 'date', label: 'finding.field.dueOn', optional: true},
    ...moneyParts.map(
      (part): FieldDefinition => ({
        name: part,
        kind: 'money',
        label: `finding.field.${part}`,
        optional: true,
        width: 'medium',
      }),
    ),
    ...(papers.length > 0
      ? [
          {
            name: 'papers',
            kind: 'checkboxes',
            label: 'finding.field.papers',
            help: label('papersHelp'),
            optional: true,
            options: papers.map(({id, reference, title}) => ({value: id, label: `${reference} ${title}`})),
          } satisfies FieldDefinition,
        ]
      : []),
  ]
}

export const valuesOf = (row: FindingTable, cited: string[]) => ({
  title: row.title,
  severity: row.severity,
  seriousNotedOn: numeric(row.seriousNotedOn),
  agencyId: row.agencyId,
  ...Object.fromEntries(longParts.map((part) => [part, row[part] ?? ''])),
  owner: row.owner ?? '',
  dueOn: numeric(row.dueOn),
  ...Object.fromEntries(moneyParts.map((part) => [part, row[part] === null ? '' : formatBaht(row[part])])),
  papers: cited,
})

/** What another person saved meanwhile, to be shown beside what was typed. */
export function theirsOf({detail}: FormState, lang: Lang, t: Translate) {
  const theirs = detail.theirs as FindingTable | undefined
  if (!theirs) return null
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  const rows = [
    {label: t('finding.field.title'), text: theirs.title},
    {label: t('finding.field.severity'), text: theirs.severity},
    ...longParts.map((part) => ({label: t(`finding.field.${part}`), text: theirs[part]})),
    {label: t('finding.field.owner'), text: theirs.owner},
    {label: t('finding.field.dueOn'), text: day(theirs.dueOn)},
    ...moneyParts.map((part) => ({
      label: t(`finding.field.${part}`),
      text: theirs[part] === null ? null : formatBaht(theirs[part]),
    })),
  ]
  return rows.filter(({text}) => text !== null)
}
