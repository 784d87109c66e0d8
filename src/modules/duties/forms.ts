// Fields and options shared by the forms of the duties module.

import type {Deps, Translate} from '#core'
import {type Problem, readJson} from '#lib'
import type {Day} from '#thai'
import {type Crumb, type Ctx, field, formGroup, type Input, type Routes} from '#web'
import {buildFieldError, multipleChoiceSchema} from '#web/fields'
import {type DutyItemTable, dutyItemPath} from './duty.ts'
import {type DutyItemContext, requireDutyItem} from './year/load.ts'

/**
 * Creates a form group for the forms of a duty year or a duty item.
 * @param messages the message prefix of the field labels
 */
export const createDutyFormGroup = (router: Routes, deps: Deps, messages: 'duty' | 'dutyItem') =>
  formGroup<{above: Crumb[]}>(router, deps, {messages, flashOf: () => 'dutyItem.said', above: ({above}) => above})

export const dutyReasonFields = (extras?: {help: string; values?: {title: string}}) => ({
  reason: field.textarea(2000, extras),
})

/** Returns the common options of a form on a duty item: its path, loader, version and heading. */
export const dutyItemFormOptions = (deps: Deps, name: string, action: 'answer' | 'edit') => ({
  path: `${dutyItemPath(':id')}/${name}`,
  load: (ctx: Ctx) => requireDutyItem(ctx, deps, action),
  version: ({item}: DutyItemContext) => item.version,
  page: ({item}: DutyItemContext, t: Translate) => ({
    title: t(`dutyItem.way.${name}`),
    lead: `${item.code} ${item.title}`,
    verb: t('dutyItem.save'),
  }),
})

export const parseItemRequirements = ({demands}: DutyItemTable): string[] => readJson(demands)

/**
 * Builds a checkbox for each of an item's requirements. The form submits indexes, which are parsed into the texts of
 * the requirements met.
 */
export function buildRequirementCheckboxes(demands: readonly string[]) {
  const options = demands.map((label, at) => ({value: String(at), label}))
  return field.custom(
    {kind: 'checkboxes', label: 'dutyItem.field.met', options, optional: true},
    multipleChoiceSchema(options.map(({value}) => value)).transform((ticks) =>
      demands.filter((_, at) => ticks.includes(String(at))),
    ),
  )
}

/** Returns the indexes of the item's requirements that are marked as met. */
export function listMetRequirementIndexes(item: DutyItemTable): number[] {
  const met = readJson(item.met)
  return parseItemRequirements(item).flatMap((demand, at) => (met.includes(demand) ? [at] : []))
}

/** Returns a validation problem for each of these dates that is in the future. */
export const validateDatesNotInFuture = (days: Record<string, Day | null | undefined>, {clock}: Deps): Problem[] =>
  Object.entries(days).flatMap(([name, day]) =>
    day && day > clock.today() ? buildFieldError(name, 'ethics.dayAhead') : [],
  )

export const entryRemovalFields = {
  remove: field.checkbox({label: 'duty.removeEntry', optional: true}),
  reason: field.textarea(2000, {label: 'duty.removalReason', optional: true, rows: 2}),
}

export const validateRemovalReason = ({remove, reason}: Partial<Input<typeof entryRemovalFields>>): Problem[] =>
  remove && reason === null ? [buildFieldError('reason', 'form.required')] : []
