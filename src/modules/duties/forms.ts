// Fields and options shared by the forms of the duties module.

import type {Deps, Translate} from '#core'
import {type Problem, readJson} from '#lib'
import type {Day} from '#thai'
import {type Crumb, type Ctx, field, formGroup, type Input, type Routes} from '#web'
import {choices, problemAt} from '#web/fields'
import {type ItemTable, itemPath} from './duty.ts'
import {type OpenedItem, openedItem} from './year/opened.ts'

/**
 * Creates a form group for the forms of a duty year or a duty item.
 * @param messages the message prefix of the field labels
 */
export const dutyForms = (router: Routes, deps: Deps, messages: 'duty' | 'dutyItem') =>
  formGroup<{above: Crumb[]}>(router, deps, {messages, flashOf: () => 'dutyItem.said', above: ({above}) => above})

export const reasonFields = (extras?: {help: string; values?: {title: string}}) => ({
  reason: field.textarea(2000, extras),
})

/** Returns the common options of a form on a duty item: its path, loader, version and heading. */
export const ofItem = (deps: Deps, name: string, action: 'answer' | 'edit') => ({
  path: `${itemPath(':id')}/${name}`,
  load: (ctx: Ctx) => openedItem(ctx, deps, action),
  version: ({item}: OpenedItem) => item.version,
  page: ({item}: OpenedItem, t: Translate) => ({
    title: t(`dutyItem.way.${name}`),
    lead: `${item.code} ${item.title}`,
    verb: t('dutyItem.save'),
  }),
})

export const demandsOf = ({demands}: ItemTable): string[] => readJson(demands)

/**
 * Builds a checkbox for each of an item's requirements. The form submits indexes, which are parsed into the texts of
 * the requirements met.
 */
export function metField(demands: readonly string[]) {
  const options = demands.map((label, at) => ({value: String(at), label}))
  return field.custom(
    {kind: 'checkboxes', label: 'dutyItem.field.met', options, optional: true},
    choices(options.map(({value}) => value)).transform((ticks) =>
      demands.filter((_, at) => ticks.includes(String(at))),
    ),
  )
}

/** Returns the indexes of the item's requirements that are marked as met. */
export function ticksOf(item: ItemTable): number[] {
  const met = readJson(item.met)
  return demandsOf(item).flatMap((demand, at) => (met.includes(demand) ? [at] : []))
}

/** Returns a validation problem for each of these dates that is in the future. */
export const daysAhead = (days: Record<string, Day | null | undefined>, {clock}: Deps): Problem[] =>
  Object.entries(days).flatMap(([name, day]) => (day && day > clock.today() ? problemAt(name, 'ethics.dayAhead') : []))

export const removalFields = {
  remove: field.checkbox({label: 'duty.removeEntry', optional: true}),
  reason: field.textarea(2000, {label: 'duty.removalReason', optional: true, rows: 2}),
}

export const checkRemoval = ({remove, reason}: Partial<Input<typeof removalFields>>): Problem[] =>
  remove && reason === null ? [problemAt('reason', 'form.required')] : []
