// The forms of a matrix.

import type {Translate} from '#core'
import {type FieldDefinition, type FormState, formPage, type Option} from '#web'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import {type MatrixRow, matrixPath, results, rowPath} from './matrix.ts'
import {matrixCrumbs} from './matrix-reading.ts'
import {findingLink, rowLink} from './matrix-text.ts'
import {field, optionsOf, valuesOf, wordFields} from './row-fields.ts'

type Form = {
  /** Names its words `matrix.form.<key>.*`. */
  key: string
  action: string
  lead?: string
  /** The row it is about. */
  row?: MatrixRow
  fields: FieldDefinition[]
  values?: FormState['values']
}

export function matrixForm({engagement}: EngagementFile, form: Form, formState: FormState, t: Translate) {
  const {key, action, row, fields, values, lead = t(`matrix.form.${key}.lead`)} = form
  const own = row ? [{label: t('matrix.rowTitle', {number: row.number}), href: rowPath(row)}] : []
  const place = {
    title: t(`matrix.form.${key}.title`),
    lead,
    verb: t(`matrix.form.${key}.submit`),
    above: [...matrixCrumbs(engagement, t), ...own],
    action,
    back: row ? rowPath(row) : matrixPath(engagement.id),
    ...(row && {version: row.version}),
  }
  return formPage(place, fields, formState, t, values)
}

function rowFields({matrix, small, procedures}: EngagementFile, subjects: readonly string[], t: Translate) {
  const objectives = [...small.objective.map(({words: text}) => text ?? ''), ...matrix.map(({objective}) => objective)]
  const options = procedures.map(({id, subject, what}, at) => ({
    value: id,
    label: t('matrix.procedureNumbered', {number: at + 1, subject}),
    help: what,
  }))
  return [
    ...wordFields({subjects: [...matrix.map(({subject}) => subject), ...subjects], objectives}, t),
    ...(options.length > 0 ? [field('procedures', 'checkboxes', {optional: true, options})] : []),
  ]
}

/** `like`: a row whose risk gets another control. */
export function newRowForm(file: EngagementFile, subjects: string[], like: MatrixRow | undefined, t: Translate): Form {
  const bare = {control: null, controlOwner: null, frequency: null, controlKind: null, test: null}
  return {
    key: 'new',
    action: `${matrixPath(file.engagement.id)}/rows`,
    fields: rowFields(file, subjects, t),
    values: like ? valuesOf({...like, ...bare}) : {subject: file.matrix.at(-1)?.subject ?? ''},
  }
}

export const editRowForm = (file: EngagementFile, subjects: string[], row: MatrixRow, t: Translate): Form => ({
  key: 'edit',
  action: `${rowPath(row)}/edit`,
  lead: t(row.result === null ? 'matrix.form.edit.lead' : 'matrix.form.edit.leadTested'),
  row,
  fields: rowFields(file, subjects, t),
  values: {
    ...valuesOf(row),
    procedures: file.procedures.map(({id}) => id).filter((id) => row.procedureIds.includes(id)),
  },
})

export const resultForm = (row: MatrixRow, t: Translate): Form => ({
  key: 'result',
  action: `${rowPath(row)}/result`,
  lead: t('matrix.form.result.lead', {control: row.control ?? '', risk: row.risk}),
  row,
  fields: [
    field('result', 'radios', {options: optionsOf('standing', results, t)}),
    field('resultNote', 'textarea', {help: 'matrix.help.resultNote', max: 2000}),
  ],
  values: {result: row.result ?? '', resultNote: row.resultNote ?? ''},
})

export const draftForm = (row: MatrixRow, severities: readonly string[]): Form => ({
  key: 'draft',
  action: `${rowPath(row)}/findings`,
  row,
  fields: [
    {name: 'title', kind: 'text', label: 'finding.field.title', max: 240},
    {
      name: 'severity',
      kind: 'select',
      label: 'finding.field.severity',
      help: 'finding.form.severityHelp',
      options: severities.map((word) => ({value: word, label: word})),
    },
  ],
  values: {title: row.risk.length <= 240 ? row.risk : ''},
})

/** Reached from a row and from a finding; `values` has the one it was reached from. */
export function linkForm(
  {engagement, matrix, findings}: EngagementFile,
  values: FormState['values'],
  t: Translate,
): Form {
  const rows: Option[] = matrix.map((row) => ({
    value: row.id,
    label: [rowLink(row, t).label, row.control].filter(Boolean).join(' – '),
  }))
  const standing = findings.filter(({state}) => state !== 'withdrawn')
  return {
    key: 'link',
    action: `${matrixPath(engagement.id)}/findings`,
    fields: [
      field('findingId', 'select', {options: standing.map((it) => ({value: it.id, label: findingLink(it, t).label}))}),
      field('rowId', 'select', {options: rows}),
    ],
    values,
  }
}
