// Leads members from their committee and its meetings to their proposals, and from Today to what became of them.
import {can, translator} from '#core'
import type {ReadTasks} from '#services/tasks'
import type {PanelsFor} from '#web'
import {committees} from '../committee/committee.store.ts'
import {visibleMeeting} from '../meeting/meeting.store.ts'
import {isInquiry, isOver, meetingSubject} from '../meeting/meeting.ts'
import {unseenOutcomes} from './proposal.store.ts'
import {proposalsPath} from './proposal.ts'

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

export const proposalTasks: ReadTasks = async ({db}, {ability, actor: {accountId}}) => {
  const rows = await unseenOutcomes(db, {accountId})
  return rows
    .filter(({committeeId}) => can(ability, 'propose', 'Committee', {id: committeeId}))
    .map((row) => {
      const secret = row.secrecy !== 'open'
      return {
        label: {key: 'memberProposal.task'},
        about: {key: 'memberActs.about', values: {title: secret ? row.committee : row.title}},
        href: `${proposalsPath(row.committeeId)}#proposal-${row.id}`,
        secret,
        unlisted: secret || isInquiry(row),
      }
    })
}
