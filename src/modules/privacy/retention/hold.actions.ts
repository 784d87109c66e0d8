import {z} from 'zod'
import {type Ability, can, canSome, type Deps, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {arabicDigits} from '#thai'
import {choice, optionalText, problemAt, readForm, requiredText, withCrossChecks} from '#web/fields'
import {lockRetention} from './disposal.actions.ts'
import {holds} from './retention.store.ts'
import {disposableOf, holdSubject, offeredKinds, passing, untitled} from './retention.ts'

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

const reason = requiredText(2000)

const personInput = withCrossChecks(z.object({person: requiredText(240), reason}), ({person}) =>
  person === undefined || untitled(person).includes(' ') ? [] : [problemAt('person', 'hold.problem.wholeName')],
)

type Body = Parameters<typeof readForm>[1]

/** @returns its id @throws Refusal forbidden; invalid */
export async function placeHold(tx: Tx, deps: Deps, scope: Scope, body: Body): Promise<string> {
  const unitId = await lockRetention(tx, deps)
  const add = (input: {reason: string}) =>
    holds.add(tx, 'place', {unitId, scope, kind: null, placedBy: tx.actor.accountId, ...input}, 'placed')
  if (scope === 'person') return add(readForm(personInput, body))
  const kinds = await kindsToHold(deps, tx.ability, unitId, scope)
  if (kinds.length === 0) throw forbidden()
  if (scope === 'kind') return add(readForm(z.object({kind: choice(kinds), reason}), body))
  const kind = kinds.find((each) => each === body.kind)
  const typed = arabicDigits(optionalText(40).safeParse(body.reference).data ?? '').replaceAll(' ', '')
  const recordId =
    kind && typed && (await (await disposableOf(deps, kind)).numbered(tx.db, tx.ability, typed, tx.today))
  const unknown = recordId === undefined && kind ? [problemAt('reference', 'hold.problem.unknown')] : []
  const input = readForm(z.object({kind: choice(kinds), reference: requiredText(40), reason}), body, unknown)
  const held = {...input, reference: typed, recordId}
  return add(held)
}

export async function releaseHold(tx: Tx, id: string, releaseReason: string, version: number) {
  const hold = await holds.lockForUpdate(tx, id, 'release', version)
  if (hold.releasedOn !== null) throw conflict('hold.problem.released')
  await holds.change(tx, hold, {releasedOn: tx.today, releaseReason}, 'released')
}
