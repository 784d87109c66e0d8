// A user can be barred from a complaint, for example one that concerns them. This file turns those bars into permission
// rules, so that every `can` and `visible` check hides the complaint.
import {type ActorAccessListLoader, type ActorLinkName, type DefineAbilities, hasRole} from '#core'
import {referralSubject} from '../link/link.ts'
import {matterSubject} from '../matter/matter.ts'
import {type BarredRecordCategory, listRecordsBarredToUser} from './concern.store.ts'
import {matterReaderRoles} from './concern.ts'

declare module '#core' {
  interface ActorLinkedRecordIds {
    'damrongtham.barred-matters': string[]
    'damrongtham.barred-papers': string[]
    'damrongtham.barred-items': string[]
    'damrongtham.barred-offers': string[]
    'damrongtham.barred-headless': string[]
  }
}

const barListName = (tie: BarredRecordCategory): ActorLinkName => `damrongtham.barred-${tie}`

export const loadBarredRecordIds: ActorAccessListLoader = async (db, actor, day) => {
  if (actor.kind !== 'account') return {}
  // A user who acts for an office holder is normally also barred from the complaints from which that holder is barred.
  // This does not apply if the user's own role gives access to complaints, as for a deputy governor acting for the
  // governor.
  const standsInFor = hasRole(actor, ...matterReaderRoles)
    ? []
    : actor.mandates.filter(({office}) => office !== 'unit-head')
  const byTie = Map.groupBy(await listRecordsBarredToUser(db, actor, standsInFor, day), ({tie}) => tie)
  return Object.fromEntries([...byTie].map(([tie, rows]) => [barListName(tie), rows.map(({id}) => id)]))
}

export const complaintExclusionAbilities: DefineAbilities = ({allow, forbid, tied}) => {
  const among = (tie: BarredRecordCategory) => ({$in: tied(barListName(tie))})
  // If the head of the Damrongtham complaint centre is barred from a complaint, the centre's officers may close that
  // complaint instead.
  allow('settle', matterSubject, {id: among('headless'), state: {$ne: 'handed-over'}, destroyedOn: null})
  if (among('matters').$in.length === 0) return
  forbid(['list', 'read', 'edit', 'settle'], matterSubject, {id: among('matters')})
  forbid('manage', referralSubject, {matterId: among('matters')})
  forbid('manage', 'Decision', {id: among('papers')})
  forbid('manage', 'DecisionStep', {decisionId: among('papers')})
  if (among('offers').$in.length > 0) forbid('place', 'AgendaOffer', {id: among('offers')})
  if (among('items').$in.length === 0) return
  forbid(['read', 'edit', 'hear'], 'AgendaItem', {id: among('items')})
  forbid(['read', 'edit'], 'Resolution', {itemId: among('items')})
}
