// The small changes of a gift, an interest or a change of post: who may make each, and when.

import {type Ability, type Action, can, type Subject, type Translate} from '#core'
import {conflict, type Problem} from '#lib'
import type {Day} from '#thai'
import {fact} from '#web'
import {problemAt} from '#web/fields'

export type Change<R, S extends Subject> = {action: Action<S>; isOpen(row: R): boolean}

/** The words of a change are `<words>.form.<name>`, and its form is at `<address>/<name>`. */
type Changes<R, S extends Subject> = {
  subject: S
  words: string
  address(id: string): string
  all: Record<string, Change<R, S>>
}

/** The forms that this reader can use now. */
export const linksOf = <R extends {id: string}, S extends Subject>(
  {subject, words, address, all}: Changes<R, S>,
  row: R,
  ability: Ability,
  t: Translate,
) =>
  Object.entries(all)
    .filter(([, {action, isOpen}]) => isOpen(row) && can(ability, action, subject, row))
    .map(([name]) => ({name, label: t(`${words}.form.${name}.title`), href: `${address(row.id)}/${name}`}))

/** @returns the row @throws Refusal conflict */
export function requireOpen<R>({isOpen}: {isOpen(row: R): boolean}, row: R): R {
  if (!isOpen(row)) throw conflict('gift.problem.movedOn')
  return row
}

/** What is wrong with the day on which something was done. */
export function dayProblems(field: string, day: Day | null | undefined, today: Day, earliest?: Day | null): Problem[] {
  if (!day) return []
  if (day > today) return [problemAt(field, 'gift.problem.notYet')]
  return earliest && day < earliest ? [problemAt(field, 'gift.problem.tooEarly', {day: earliest})] : []
}

/** For the partial `facts`; what has no value is left out. */
export const factsOf = (keyPrefix: string, values: Record<string, string | null>, t: Translate) =>
  Object.entries(values).flatMap(([name, value]) => (value ? [fact(t(`${keyPrefix}.field.${name}`), value)] : []))
