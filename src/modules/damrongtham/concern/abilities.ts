// Bars become prohibitions, so that each `can` and each `visible` heeds them.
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
  // a deputy who acts for the governor still reads as the deputy
  const standsInFor = hasRole(actor, ...readerRoles) ? [] : actor.mandates.filter(({office}) => office !== 'unit-head')
  const byTie = Map.groupBy(await tiesOf(db, actor, standsInFor, day), ({tie}) => tie)
  return Object.fromEntries([...byTie].map(([tie, rows]) => [nameOf(tie), rows.map(({id}) => id)]))
}

export const barAbilities: DefineAbilities = ({allow, forbid, tied}) => {
  const among = (tie: BarTie) => ({$in: tied(nameOf(tie))})
  // where the head of the centre is shut out, its officers end the matter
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
