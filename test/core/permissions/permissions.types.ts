// Type-level tests that are never run. The type check fails if any of these mistakes compiles.

import {
  type Abilities,
  type Ability,
  type ActorAccessListLoader,
  buildFieldPermissionCheck,
  can,
  canSome,
  type Tx,
  visible,
} from '#core'
import {gifts} from '#modules/integrity/gift/gift.store.ts'

export function declareMisspeltPermissionRules({allow, forbid, tied}: Abilities): void {
  allow(['read', 'correct'], 'Official')
  // @ts-expect-error a misspelt action
  forbid('corect', 'Official')
  // @ts-expect-error a misspelt action among others
  forbid(['decide', 'corect'], 'Gift')
  // @ts-expect-error a misspelt subject
  forbid('correct', 'Oficial')
  // @ts-expect-error an action of another subject
  forbid('decide', 'Official')
  // @ts-expect-error a misspelt tie
  forbid('correct', 'Official', {id: {$in: tied('committee.bared-items')}})
}

export function misspeltPermissionChecks(ability: Ability, tx: Tx): void {
  // @ts-expect-error an action of another subject
  can(ability, 'decide', 'Official', {})
  // @ts-expect-error an action of another subject
  buildFieldPermissionCheck(ability, 'decide', 'Official', {})
  // @ts-expect-error an action of another subject
  canSome(ability, 'decide', 'Official')
  // @ts-expect-error an action of another subject
  visible(ability, 'decide', 'Official', 'official')
  // @ts-expect-error an action of another subject
  ability.can('decide', 'Official')
  // @ts-expect-error an action of another subject
  tx.require('decide', 'Official', {})
  // @ts-expect-error an action of another subject
  gifts.lockForUpdate(tx, 'a', 'correct', null)
}

// @ts-expect-error a misspelt tie
export const misspeltRelationKeys: ActorAccessListLoader = async () => ({'committee.bared-items': []})
