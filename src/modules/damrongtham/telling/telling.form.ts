// What the forms of sorting, telling and closing share.

import type {Translate} from '#core'
import type {FieldDefinition, FormPlace, Option} from '#web'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {longest, type Way} from './telling.ts'

export const worded = (keyPrefix: string, values: readonly string[], t: Translate): Option[] =>
  values.map((value) => ({value, label: t(`${keyPrefix}.${value}`)}))

/** `area`: the messages `title`, `lead` and `verb`. */
export const placeAt = (matter: MatterTable, area: string, action: string, t: Translate): FormPlace => ({
  title: t(`${area}.title`),
  above: matterCrumbs(matter, t),
  lead: `${matter.title} · ${t(`${area}.lead`)}`,
  verb: t(`${area}.submit`),
  action,
  back: matterPath(matter.id),
  version: matter.version,
})

export const textField = (area: string, more: Partial<FieldDefinition> = {}): FieldDefinition => ({
  name: 'words',
  kind: 'textarea',
  label: `${area}.words`,
  help: `${area}.wordsHelp`,
  max: longest,
  ...more,
})

export const elsewhereField: FieldDefinition = {
  name: 'elsewhere',
  kind: 'textarea',
  label: 'closing.elsewhere',
  help: 'closing.elsewhereHelp',
  max: 1000,
  rows: 2,
  optional: true,
}

export const wayOptions = ({replyWay}: MatterTable, ways: readonly Way[], t: Translate): Option[] =>
  ways.map((value) => ({
    value,
    label: t(`matter.replyWay.${value}`),
    ...(value === replyWay && {help: t('telling.chosen')}),
  }))
