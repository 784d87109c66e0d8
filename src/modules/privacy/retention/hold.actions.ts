import {type Ability, can, canSome, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {arabicDigits, type Day} from '#thai'
import {lockRetention} from './disposal.actions.ts'
import {holds} from './retention.store.ts'
import {disposableOf, holdSubject, offeredKinds, passing} from './retention.ts'

export const scopes = ['record', 'person', 'kind'] as const
export type Scope = (typeof scopes)[number]

/** The kinds that somebody may hold whole, or of which he may hold one record that he can read. */
export async function kindsToHold(deps: Deps, ability: Ability, unitId: string | null, scope: Scope) {
  const may = (kind: string) => can(ability, 'place', holdSubject, {unitId, kind})
  if (scope !== 'record') return [...offeredKinds(deps), ...Object.keys(passing)].filter(may)
  const found: string[] = []
  for (const kind of offeredKinds(deps).filter(may))
    if (canSome(ability, 'read', (await disposableOf(deps, kind)).subject)) found.push(kind)
  return found
}

export const mayHoldPeople = (ability: Ability, unitId: string | null): boolean =>
  can(ability, 'place', holdSubject, {unitId, kind: null})

const plainReference = (typed: string) => arabicDigits(typed).replaceAll(' ', '')

/** The id of the record that bears this number, if the reader can see one. */
export const recordNumbered = async (
  deps: Deps,
  {db, ability, today}: {db: Reader; ability: Ability; today: Day},
  kind: string,
  reference: string,
) => (await disposableOf(deps, kind)).numbered(db, ability, plainReference(reference), today)

/** A hold names a person, a kind, or a kind and the number of one record. */
export type NewHold = {reason: string; person?: string; kind?: string; reference?: string}

/** @returns its id @throws Refusal forbidden; invalid */
export async function placeHold(tx: Tx, deps: Deps, scope: Scope, input: NewHold): Promise<string> {
  const unitId = await lockRetention(tx, deps)
  const add = (record?: {reference: string; recordId: string}) =>
    holds.add(tx, 'place', {unitId, scope, kind: null, placedBy: tx.actor.accountId, ...input, ...record}, 'placed')
  if (scope === 'person') return add()
  const {kind = '', reference = ''} = input
  if (!(await kindsToHold(deps, tx.ability, unitId, scope)).includes(kind)) throw forbidden()
  if (scope === 'kind') return add()
  const recordId = await recordNumbered(deps, tx, kind, reference)
  if (!recordId) throw invalidField('reference', 'hold.problem.unknown')
  return add({reference: plainReference(reference), recordId})
}

export async function releaseHold(tx: Tx, id: string, releaseReason: string, version: number) {
  const hold = await holds.lockForUpdate(tx, id, 'release', version)
  if (hold.releasedOn !== null) throw conflict('hold.problem.released')
  await holds.change(tx, hold, {releasedOn: tx.today, releaseReason}, 'released')
}
