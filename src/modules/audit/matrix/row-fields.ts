// The fields of a row, in a matrix as well as in the library.

import type {Translate} from '#core'
import type {FieldDefinition, FieldKind, Option} from '#web'
import {controlKinds, frequencies, labelsOf, scores} from './matrix.ts'
import type {RowTexts} from './tables.ts'

export const field = (name: string, kind: FieldKind, more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name,
  kind,
  label: `matrix.field.${name}`,
  ...more,
})

export const optionsOf = (group: string, values: readonly string[], t: Translate): Option[] =>
  values.map((value) => ({value, label: t(`matrix.${group}.${value}`)}))

type Known = {subjects: readonly string[]; objectives: readonly string[]}

export function wordFields({subjects, objectives}: Known, t: Translate): FieldDefinition[] {
  const helped = (name: string, kind: FieldKind, more: Partial<FieldDefinition>) =>
    field(name, kind, {help: `matrix.help.${name}`, ...more})
  const ofControl = {optional: true, blank: 'matrix.notStated'}
  return [
    helped('subject', 'text', {max: 240, suggestions: [...new Set(subjects)]}),
    helped('objective', 'text', {max: 2000, suggestions: [...new Set(objectives)]}),
    helped('risk', 'textarea', {max: 2000, rows: 2}),
    field('likelihood', 'radios', {options: optionsOf('likelihood', scores, t)}),
    field('impact', 'radios', {options: optionsOf('impact', scores, t)}),
    helped('control', 'textarea', {optional: true, max: 2000, rows: 3}),
    helped('controlOwner', 'text', {optional: true, max: 240}),
    field('frequency', 'select', {...ofControl, options: optionsOf('frequency', frequencies, t)}),
    helped('controlKind', 'select', {...ofControl, options: optionsOf('controlKind', controlKinds, t)}),
    helped('test', 'textarea', {optional: true, max: 4000, rows: 3}),
  ]
}

export const valuesOf = (row: RowTexts): Record<string, string> =>
  Object.fromEntries(Object.entries(labelsOf(row)).map(([name, is]) => [name, String(is ?? '')]))
