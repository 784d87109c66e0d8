import {type Ability, can, canSome, type Deps, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {arabicDigits, type Day} from '#thai'
import {acquireRetentionLock} from './disposal.actions.ts'
import {legalHolds} from './retention.store.ts'
import {
  legalHoldSubject,
  listDisposableRecordTypes,
  loadDisposalOperations,
  temporaryDataRetentionSettingKeys,
} from './retention.ts'

export const legalHoldScopes = ['record', 'person', 'kind'] as const
export type LegalHoldScope = (typeof legalHoldScopes)[number]

/**
 * Lists the record types on which the user may place a legal hold of this scope. A hold on a single record also
 * requires permission to read that type.
 */
async function listRecordTypesForLegalHold(deps: Deps, ability: Ability, unitId: string | null, scope: LegalHoldScope) {
  const may = (kind: string) => can(ability, 'place', legalHoldSubject, {unitId, kind})
  if (scope !== 'record')
    return [...listDisposableRecordTypes(deps), ...Object.keys(temporaryDataRetentionSettingKeys)].filter(may)
  const found: string[] = []
  for (const kind of listDisposableRecordTypes(deps).filter(may))
    if (canSome(ability, 'read', (await loadDisposalOperations(deps, kind)).subject)) found.push(kind)
  return found
}

const canPlaceHoldOnPerson = (ability: Ability, unitId: string | null): boolean =>
  can(ability, 'place', legalHoldSubject, {unitId, kind: null})

const normaliseReference = (typed: string) => arabicDigits(typed).replaceAll(' ', '')

/** Returns the ID of the record with this reference number, if the user may see the record. */
export const findRecordIdByReference = async (
  deps: Deps,
  {db, ability, today}: {db: Reader; ability: Ability; today: Day},
  kind: string,
  reference: string,
) => (await loadDisposalOperations(deps, kind)).numbered(db, ability, normaliseReference(reference), today)

/**
 * The input for a legal hold, which covers a person, a record type, or one record identified by its type and reference
 * number.
 */
/**
 * Lists the record types that the form for a new hold offers. Returns null if the user may not place a hold of this
 * scope.
 */
export async function listHoldKindChoices(
  deps: Deps,
  ability: Ability,
  scope: LegalHoldScope,
): Promise<string[] | null> {
  const unitId = await findRootUnitId(deps.db)
  if (scope === 'person') return canPlaceHoldOnPerson(ability, unitId) ? [] : null
  const kinds = await listRecordTypesForLegalHold(deps, ability, unitId, scope)
  return kinds.length > 0 ? kinds : null
}

export type NewHold = {reason: string; person?: string; kind?: string; reference?: string}

/**
 * Places a legal hold.
 * @returns the hold's id
 * @throws Refusal forbidden; invalid
 */
export async function placeHold(tx: Tx, deps: Deps, scope: LegalHoldScope, input: NewHold): Promise<string> {
  const unitId = await acquireRetentionLock(tx, deps)
  const add = (record?: {reference: string; recordId: string}) =>
    legalHolds.add(
      tx,
      'place',
      {unitId, scope, kind: null, placedBy: tx.actor.accountId, ...input, ...record},
      'placed',
    )
  if (scope === 'person') return add()
  const {kind = '', reference = ''} = input
  if (!(await listRecordTypesForLegalHold(deps, tx.ability, unitId, scope)).includes(kind)) throw forbidden()
  if (scope === 'kind') return add()
  const recordId = await findRecordIdByReference(deps, tx, kind, reference)
  if (!recordId) throw invalidField('reference', 'hold.problem.unknown')
  return add({reference: normaliseReference(reference), recordId})
}

export async function releaseHold(tx: Tx, id: string, releaseReason: string, version: number) {
  const hold = await legalHolds.lockForUpdate(tx, id, 'release', version)
  if (hold.releasedOn !== null) throw conflict('hold.problem.released')
  await legalHolds.change(tx, hold, {releasedOn: tx.today, releaseReason}, 'released')
}
