import type {DefineAbilities} from '#core'
import {
  chairManagedItemsKey,
  chairManagedMeetingsKey,
  inaccessibleAgendaItemsKey,
  inaccessibleProjectsKey,
  itemsWithHiddenFollowUpKey,
  secretItemsFromPaperMinutesKey,
} from './ties.ts'

declare module '#core' {
  interface Permissions {
    AgendaItem: 'read' | 'hear' | 'edit'
    Committee: 'read' | 'edit' | 'propose'
    Meeting: 'read' | 'edit' | 'answer'
    /**
     * A user needs both `read` and `follow` to see the tasks that a resolution assigns and the responses to those
     * tasks.
     */
    Resolution: 'read' | 'edit' | 'follow'
    Minutes: 'read' | 'edit' | 'comment'
    /**
     * A user needs both `read` and `follow` to see the replies to the committee's letters about a project that it
     * oversees.
     */
    OversightProject: 'read' | 'edit' | 'follow'
    OversightVisit: 'read' | 'edit'
    AgendaOffer: 'place'
    MemberProposal: 'read'
  }
}

/** The record types of a Good Governance Committee's project oversight. */
const oversight = ['OversightProject', 'OversightVisit'] as const
const subjects = ['Committee', 'Meeting', 'AgendaItem', 'Resolution', 'Minutes', ...oversight] as const

/**
 * Defines the committee module's permissions. A secretary manages the committees of their office. A member can read
 * their committee's meetings once the notice is sent. A recusal hides an agenda item regardless of the user's other
 * roles. The governor, the Chief of the Provincial Office and the head of HR can see the committees and their members,
 * but read meetings only as members. An item that concerns the secretary is managed by another secretary or by the
 * chair.
 */
export const abilities: DefineAbilities = ({actor, allow, forbid, has, units, tied}) => {
  if (actor.kind !== 'account') return
  // `hear` lets anyone who may read a record that was submitted to a committee see the committee's decision on that
  // record's page.
  allow('hear', 'AgendaItem', {sourceId: {$ne: null}})
  const overseers = ['governor', 'head-of-office', 'hr-head'] as const
  if (has(...overseers)) allow('read', 'Committee', {unitId: {$in: units(...overseers)}})
  if (has('committee-secretary')) {
    const ownUnits = {unitId: {$in: units('committee-secretary')}}
    for (const subject of subjects) allow(['read', 'edit'], subject, ownUnits)
    allow('read', 'SentTable', {area: 'committee', accountId: actor.accountId, ...ownUnits})
    allow('place', 'AgendaOffer', ownUnits)
    allow('propose', 'Committee', ownUnits)
    allow('read', 'Reading', {...ownUnits, subject: {$in: [...subjects]}})
    allow('read', 'Reading', {
      type: {
        $in: [
          'committee.meetings.exported',
          'committee.assignments.exported',
          'committee.resolution.exported',
          'committee.resolution.tasks-exported',
        ],
      },
    })
    // `seat` lets the secretary choose officials and positions for a committee seat, and reveals only their names.
    for (const subject of ['Official', 'Position'] as const) allow('seat', subject, ownUnits)
    allow('request', 'Invitation', ownUnits)
    allow(['grant', 'revoke'], 'RoleGrant', {...ownUnits, role: 'committee-member', scopeKind: 'committee'})
  }
  if (has('committee-member')) {
    const committees = units('committee-member')
    const own = {committeeId: {$in: committees}}
    allow(['read', 'propose'], 'Committee', {id: {$in: committees}})
    allow('read', 'MemberProposal', {...own, accountId: actor.accountId})
    allow(['read', 'answer'], 'Meeting', {...own, state: {$ne: 'draft'}})
    // For a meeting that was typed in afterwards from paper, Mukda does not know which members had a conflict of
    // interest. The meeting's secret agenda items are therefore hidden from all members.
    const notSecret = {$nin: tied(secretItemsFromPaperMinutesKey)}
    allow('read', 'AgendaItem', {...own, id: notSecret, toldOn: {$ne: null}})
    allow('read', 'Resolution', {...own, itemId: notSecret})
    allow('read', 'Minutes', {...own, state: {$ne: 'draft'}})
    allow('comment', 'Minutes', {...own, state: 'sent'})
    for (const subject of oversight) allow('read', subject, own)
  }
  const entrusted = tied(chairManagedItemsKey)
  if (entrusted.length > 0) {
    allow(['read', 'edit'], 'Meeting', {id: {$in: tied(chairManagedMeetingsKey)}})
    allow(['read', 'edit'], 'AgendaItem', {id: {$in: entrusted}})
    allow('read', 'Reading', {subject: 'AgendaItem', subjectId: {$in: entrusted}})
    allow(['read', 'edit'], 'Resolution', {itemId: {$in: entrusted}})
  }
  if (has('committee-secretary', 'committee-member'))
    for (const subject of ['Resolution', 'OversightProject'] as const) allow('follow', subject)
  const barred = tied(inaccessibleAgendaItemsKey)
  if (barred.length === 0) return
  forbid(['read', 'edit', 'hear'], 'AgendaItem', {id: {$in: barred}})
  forbid(['read', 'edit'], 'Resolution', {itemId: {$in: barred}})
  // Responses to a resolution's tasks appear both on the resolution and in a later follow-up agenda item. A member who
  // is recused from that item must not see them in either place. The member may still read the resolution itself.
  forbid('follow', 'Resolution', {itemId: {$in: tied(itemsWithHiddenFollowUpKey)}})
  forbid('follow', 'OversightProject', {id: {$in: tied(inaccessibleProjectsKey)}})
}
