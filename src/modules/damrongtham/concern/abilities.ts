// Turns a user's bars (exclusions from matters) into prohibitions, so that every `can` and `visible` check respects
// them.
import {type DefineAbilities, hasRole, type TieName, type TiesOf} from '#core'
import {linkSubject} from '../link/link.ts'
import {matterSubject} from '../matter/matter.ts'
import {type BarTie, tiesOf} from './concern.store.ts'
import {readerRoles} from './concern.ts'

declare module '#core' {
  interface TieLists {
    'damrongtham.barred-matters': string[]
    'damrongtham.barred-papers': string[]
    'damrongtham.barred-items': string[]
    'damrongtham.barred-offers': string[]
    'damrongtham.barred-headless': string[]
  }
}

const nameOf = (tie: BarTie): TieName => `damrongtham.barred-${tie}`

export const barTies: TiesOf = async (db, actor, day) => {
  if (actor.kind !== 'account') return {}
  // A user who reads matters through their own role, such as a deputy acting for the governor, does not inherit the
  // bars of the position they act for.
  const standsInFor = hasRole(actor, ...readerRoles) ? [] : actor.mandates.filter(({office}) => office !== 'unit-head')
  const byTie = Map.groupBy(await tiesOf(db, actor, standsInFor, day), ({tie}) => tie)
  return Object.fromEntries([...byTie].map(([tie, rows]) => [nameOf(tie), rows.map(({id}) => id)]))
}

export const barAbilities: DefineAbilities = ({allow, forbid, tied}) => {
  const among = (tie: BarTie) => ({$in: tied(nameOf(tie))})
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
