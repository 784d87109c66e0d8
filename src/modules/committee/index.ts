// Committees: their members, meetings, agendas, minutes and resolutions, and their oversight of projects.

import {canSome, type Module} from '#core'
import {lazy} from '#lib'
import {plainDeadline} from '#services/calendar'
import {abilities} from './abilities.ts'
import {items} from './agenda/agenda-item.store.ts'
import {itemSubject, readEnclosuresJob} from './agenda/agenda-item.ts'
import {noteRecord} from './agenda/item-note.store.ts'
import {assignmentAbilities, assignmentTies} from './assignment/assignment.abilities.ts'
import {assignmentRecords} from './assignment/assignment.store.ts'
import {assignmentsPath, letterSubject, taskSubject} from './assignment/assignment.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {committeeRuleSubject} from './committee/committee.rule-subject.ts'
import {committees} from './committee/committee.store.ts'
import {committeesPath, followSeatsJob} from './committee/committee.ts'
import {meetingRuleSubject} from './meeting/meeting.rule-subject.ts'
import {meetings} from './meeting/meeting.store.ts'
import {meetingSubject, meetingsPath} from './meeting/meeting.ts'
import {allMinutes} from './minutes/minutes.store.ts'
import {minutesSubject} from './minutes/minutes.ts'
import {proposalRecord} from './offer/proposal.store.ts'
import {oversightRecords, remarkRecord} from './oversight/oversight.store.ts'
import {oversightPath} from './oversight/oversight.ts'
import {numberPackJob} from './pack/pack.ts'
import {resolutionsPath} from './register/register.ts'
import {resolutionRuleSubject} from './resolution/resolution.rule-subject.ts'
import {resolutions} from './resolution/resolution.store.ts'
import {resolutionSubject} from './resolution/resolution.ts'
import {taskSources} from './task-sources.ts'
import {committeeTies} from './ties.ts'

export {conflictsOf} from './agenda/recusal.ts'
export type {Reached} from './offer/source.actions.ts'
export {committeeOfProvince, itemBefore, type Matter, mattersOf, meetingsAhead} from './offer/source.store.ts'
export {decidedIn} from './resolution/decided.ts'
export {noPenalty, type Penalty, penalties, penaltiesIn} from './resolution/penalty.ts'
export {committeeNamed, committeesOfKind, meetingsHeld} from './screened.store.ts'

export const meetingEntry = lazy(async () => (await import('./meeting/meeting.calendar.ts')).meetingEntry)

const source = () => import('./offer/source.actions.ts')
export const offerSecret = lazy(async () => (await source()).offerSecret)
export const peopleReached = lazy(async () => (await source()).peopleReached)
export const addParties = lazy(async () => (await source()).addParties)
export const makeSecret = lazy(async () => (await source()).makeSecret)
export const takeBack = lazy(async () => (await source()).takeBack)
export const placePastSecretary = lazy(async () => (await source()).placePastSecretary)

export const committee: Module = {
  name: 'committee',
  api: {
    area: 'committee',
    closed: /^\/meetings\/.*\/(notes?|vote|secrecy|declaration)\b/,
    lists: async () => (await import('./described.ts')).lists,
  },
  abilities(define) {
    abilities(define)
    assignmentAbilities(define)
  },
  scopes: {committee: async (_db, grants) => new Map(grants.map(({id, scopeId}) => [id, [scopeId ?? []].flat()]))},
  ties: async (...args) => ({...(await committeeTies(...args)), ...(await assignmentTies(...args))}),
  pages: {
    under: ['committees', 'meetings', 'resolutions', 'assignments', 'oversight'],
    read: async () => (await import('./routes.ts')).routes,
  },
  records: {
    ...committees.record,
    ItemNote: noteRecord,
    MemberProposal: proposalRecord,
    VisitRemark: remarkRecord,
    ...meetings.record,
    ...items.record,
    ...resolutions.record,
    ...allMinutes.record,
    ...oversightRecords,
    ...assignmentRecords,
  },
  paperActs: {
    'meeting-held': async () => (await import('./from-paper/past-meeting.actions.ts')).meetingHeld,
    'resolution-taken': async () => ({label: 'event.committee.resolution.taken', subject: resolutionSubject}),
    'resolution-answered': async () => (await import('./register/register.actions.ts')).resolutionAnswered,
  },
  imports: {
    'committee-members': lazy(async () => (await import('./from-paper/member-import.actions.ts')).membersIntake),
    'committee-resolutions': lazy(
      async () => (await import('./from-paper/resolution-import.actions.ts')).resolutionsIntake,
    ),
  },
  search: {
    hears: [meetingSubject, itemSubject, 'Committee', resolutionSubject, 'OversightProject'],
    sources: async () => (await import('./search.store.ts')).sources,
  },
  ruleSubjects: [committeeRuleSubject, meetingRuleSubject, resolutionRuleSubject, ...calendarDuties],
  panels: lazy(async () => (await import('./panels.ts')).panels),
  firstSteps: lazy(async () => (await import('./first-steps.ts')).firstSteps),
  tasks: taskSources,
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  calendar: {deadline: plainDeadline, entries: lazy(async () => (await import('./calendar.ts')).committeeEntries)},
  briefing: lazy(async () => (await import('./meeting/briefing.ts')).briefingNews),
  listeners: (deps) => [
    {
      hears: [itemSubject, resolutionSubject, meetingSubject],
      listen: lazy(async () => (await import('./minutes/redraw.ts')).redrawChanged(deps)),
    },
    {
      hears: [itemSubject],
      listen: lazy(async () => (await import('./meeting/agenda-archive.ts')).archiveChangedAgenda(deps)),
    },
    {
      hears: [itemSubject],
      listen: lazy(async () => (await import('./agenda/upgrade-papers.ts')).followAttachments(deps)),
    },
    {hears: [itemSubject], listen: lazy(async () => (await import('./agenda/enclosure.ts')).planReading)},
    {
      hears: [itemSubject, resolutionSubject, meetingSubject, 'OversightProject'],
      listen: lazy(async () => (await import('./follow-up/follow-up.listener.ts')).followUpChanges(deps)),
    },
    {
      hears: [itemSubject, resolutionSubject, meetingSubject, minutesSubject],
      listen: lazy(async () => (await import('./pack/pack.listener.ts')).planNumbering),
    },
    {
      hears: ['Official'],
      listen: lazy(async () => (await import('./committee/member-access.actions.ts')).hearOfficials),
    },
    {hears: ['Order'], listen: lazy(async () => (await import('./offer/secret-order.ts')).hearOrders)},
  ],
  issuedDocuments: async () => [
    (await import('./meeting/agenda.paper.ts')).agenda,
    (await import('./meeting/invitation.paper.ts')).invitation,
    (await import('./resolution/resolution-letter.page.ts')).resolutionLetter,
  ],
  dispatches: {
    [meetingSubject]: async () => (await import('./meeting/meeting.mail.ts')).meetingMail,
    [resolutionSubject]: async () => (await import('./resolution/resolution-letter.mail.ts')).resolutionMail,
  },
  healthChecks: {libreoffice: lazy(async () => (await import('./agenda/enclosure-check.ts')).libreOfficeCheck)},
  jobs: {
    [numberPackJob]: lazy(async () => (await import('./pack/pack.jobs.ts')).numberChangedPack),
    [followSeatsJob]: lazy(async () => (await import('./committee/member-access.actions.ts')).followSeats),
    [readEnclosuresJob]: lazy(async () => (await import('./pack/pack.jobs.ts')).readNewEnclosures),
    'committee.upgrade-papers': lazy(async () => (await import('./agenda/upgrade-papers.ts')).upgradeAttachments),
    'committee.keep-sent-minutes': lazy(async () => (await import('./minutes/archive-sent.ts')).archiveSentMinutes),
  },
  nav: [
    {
      label: 'committee.many',
      href: committeesPath,
      group: 'committees',
      order: 1,
      under: [oversightPath],
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', 'Committee'),
    },
    {
      label: 'meeting.nav',
      href: meetingsPath,
      group: 'committees',
      order: 2,
      under: [resolutionsPath, assignmentsPath],
      shows: (ability, actor) => actor.kind === 'account' && canSome(ability, 'read', meetingSubject),
    },
    {
      label: 'assignment.many',
      href: assignmentsPath,
      group: 'committees',
      // before the meetings, so that it is the marked entry for whoever has both
      order: 0,
      shows: (ability, actor) =>
        actor.kind === 'account' &&
        (canSome(ability, 'answer', taskSubject) || canSome(ability, 'answer', letterSubject)),
    },
  ],
}
