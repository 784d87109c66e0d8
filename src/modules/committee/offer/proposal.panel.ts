// Leads members from their committee and its meetings to their proposals, and from Today to what became of them.
import {can, canSome, type Module, translator} from '#core'
import type {PanelsFor} from '#web'
import {committees} from '../committee/committee.store.ts'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {isInquiry, isOver, meetingSubject} from '../meeting/meeting.ts'
import {unseenOutcomes} from './proposal.store.ts'
import {proposalSubject, proposalsPath} from './proposal.ts'

export const proposalPanels: PanelsFor = async ({db}, {ability}, {subject, id}, lang) => {
  const meeting = subject === meetingSubject ? await visibleMeeting(db, ability, id) : undefined
  const committeeId = subject === 'Committee' ? id : meeting && !isOver(meeting) ? meeting.committeeId : null
  const committee = committeeId && (await committees.one(db, ability, committeeId))
  if (!committee || committee.closedOn !== null || !can(ability, 'propose', 'Committee', committee)) return []
  const href = proposalsPath(committee.id)
  const key = can(ability, 'edit', 'Committee', committee) ? 'enter' : 'form.propose.title'
  const add = {href: `${href}/new`, label: translator(lang)(`memberProposal.${key}`)}
  return [{view: 'committee/offer/_proposals', model: {href, add}}]
}

export const proposalTasks: NonNullable<Module['tasks']> = async ({db}, {ability, actor: {accountId}}) => {
  if (accountId === null || !canSome(ability, 'read', proposalSubject)) return []
  const rows = await unseenOutcomes(db, {accountId})
  return rows
    .filter(({committeeId}) => can(ability, 'propose', 'Committee', {id: committeeId}))
    .map((row) => {
      const secret = row.secrecy !== 'open'
      return {
        label: {key: 'memberProposal.task'},
        about: {key: 'memberActs.about', values: {title: secret ? row.committee : row.title}},
        href: `${proposalsPath(row.committeeId)}#proposal-${row.id}`,
        dueOn: null,
        secret,
        unlisted: secret || isInquiry(row),
      }
    })
}
