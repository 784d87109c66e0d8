// Shared code for the actions on a gift, a private interest or a position change: the permission that each needs, and
// when it is available.

import {type Ability, type Action, can, type Subject, type Translate} from '#core'
import {conflict, type Problem} from '#lib'
import type {Day} from '#thai'
import {fact} from '#web'
import {buildFieldError} from '#web/fields'

export type IntegrityRecordChange<R, S extends Subject> = {action: Action<S>; isOpen(row: R): boolean}

/**
 * Describes the forms that can change one type of record. `all` lists them by name. `words` is the prefix of their
 * translation keys, as in `<words>.form.<name>`. `address` returns a record's URL, and each form is at
 * `<address>/<name>`.
 */
type Changes<R, S extends Subject> = {
  subject: S
  words: string
  address(id: string): string
  all: Record<string, IntegrityRecordChange<R, S>>
}

/** Lists links to the forms of the changes that the user can make to this record now. */
export const listAvailableChangeLinks = <R extends {id: string}, S extends Subject>(
  {subject, words, address, all}: Changes<R, S>,
  row: R,
  ability: Ability,
  t: Translate,
) =>
  Object.entries(all)
    .filter(([, {action, isOpen}]) => isOpen(row) && can(ability, action, subject, row))
    .map(([name]) => ({name, label: t(`${words}.form.${name}.title`), href: `${address(row.id)}/${name}`}))

/**
 * Checks that the record's current state still allows this change, and returns the record.
 * @throws Refusal conflict otherwise.
 */
export function requireStateAllowsChange<R>({isOpen}: {isOpen(row: R): boolean}, row: R): R {
  if (!isOpen(row)) throw conflict('gift.problem.movedOn')
  return row
}

/** Validates that the date of an action is not in the future. */
export function validatePastActionDate(field: string, day: Day | null | undefined, today: Day): Problem[] {
  return day && day > today ? [buildFieldError(field, 'gift.problem.notYet')] : []
}

/** Converts a record's values to label-and-value rows for the `facts` template. Empty values get no row. */
export const buildLabelledFieldRows = (keyPrefix: string, values: Record<string, string | null>, t: Translate) =>
  Object.entries(values).flatMap(([name, value]) => (value ? [fact(t(`${keyPrefix}.field.${name}`), value)] : []))
