// Turns a user's bars (exclusions from matters) into prohibitions, so that every `can` and `visible` check respects
// them.
import {type ActorLinkName, type DefineAbilities, hasRole, type LoadActorLinks} from '#core'
import {linkSubject} from '../link/link.ts'
import {matterSubject} from '../matter/matter.ts'
import {type BarListKind, listBarredRecords} from './concern.store.ts'
import {matterReaderRoles} from './concern.ts'

declare module '#core' {
  interface ActorLinkLists {
    'damrongtham.barred-matters': string[]
    'damrongtham.barred-papers': string[]
    'damrongtham.barred-items': string[]
    'damrongtham.barred-offers': string[]
    'damrongtham.barred-headless': string[]
  }
}

const barListName = (tie: BarListKind): ActorLinkName => `damrongtham.barred-${tie}`

export const loadBarActorLinks: LoadActorLinks = async (db, actor, day) => {
  if (actor.kind !== 'account') return {}
  // A user who reads matters through their own role, such as a deputy acting for the governor, does not inherit the
  // bars of the position they act for.
  const standsInFor = hasRole(actor, ...matterReaderRoles)
    ? []
    : actor.mandates.filter(({office}) => office !== 'unit-head')
  const byTie = Map.groupBy(await listBarredRecords(db, actor, standsInFor, day), ({tie}) => tie)
  return Object.fromEntries([...byTie].map(([tie, rows]) => [barListName(tie), rows.map(({id}) => id)]))
}

export const barAbilities: DefineAbilities = ({allow, forbid, tied}) => {
  const among = (tie: BarListKind) => ({$in: tied(barListName(tie))})
  // If the head of the centre is barred from a matter, the centre's officers may close it.
  allow('settle', matterSubject, {id: among('headless'), state: {$ne: 'handed-over'}, destroyedOn: null})
  if (among('matters').$in.length === 0) return
  forbid(['list', 'read', 'edit', 'settle'], matterSubject, {id: among('matters')})
  forbid('manage', linkSubject, {matterId: among('matters')})
  forbid('manage', 'Decision', {id: among('papers')})
  forbid('manage', 'DecisionStep', {decisionId: among('papers')})
  if (among('offers').$in.length > 0) forbid('place', 'AgendaOffer', {id: among('offers')})
  if (among('items').$in.length === 0) return
  forbid(['read', 'edit', 'hear'], 'AgendaItem', {id: among('items')})
  forbid(['read', 'edit'], 'Resolution', {itemId: among('items')})
}
