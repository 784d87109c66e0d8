// Committees: their members, meetings, agendas, minutes and resolutions, and their oversight of projects.

import {canSome, type Module} from '#core'
import {plainDeadline} from '#services/calendar'
import {abilities} from './abilities.ts'
import {items} from './agenda/agenda-item.store.ts'
import {itemSubject, readEnclosuresJob} from './agenda/agenda-item.ts'
import {numberedName} from './agenda/download-name.ts'
import {planReading} from './agenda/enclosure.ts'
import {libreOfficeCheck} from './agenda/enclosure-check.ts'
import {noteRecord} from './agenda/item-note.store.ts'
import {followAttachments, upgradeAttachments} from './agenda/upgrade-papers.ts'
import {assignmentAbilities, assignmentTies} from './assignment/assignment.abilities.ts'
import {assignmentRecords} from './assignment/assignment.store.ts'
import {assignmentsPath, letterSubject, taskSubject} from './assignment/assignment.ts'
import {committeeEntries} from './calendar.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {committeeRuleSubject} from './committee/committee.rule-subject.ts'
import {committees} from './committee/committee.store.ts'
import {committeesPath, followSeatsJob} from './committee/committee.ts'
import {followSeats, hearOfficials} from './committee/member-access.actions.ts'
import {firstSteps} from './first-steps.ts'
import {followUpChanges} from './follow-up/follow-up.listener.ts'
import {membersIntake} from './from-paper/member-import.actions.ts'
import {resolutionsIntake} from './from-paper/resolution-import.actions.ts'
import {archiveChangedAgenda} from './meeting/agenda-archive.ts'
import {briefingNews} from './meeting/briefing.ts'
import {meetingRuleSubject} from './meeting/meeting.rule-subject.ts'
import {meetings} from './meeting/meeting.store.ts'
import {meetingSubject, meetingsPath} from './meeting/meeting.ts'
import {archiveSentMinutes} from './minutes/archive-sent.ts'
import {allMinutes} from './minutes/minutes.store.ts'
import {minutesSubject} from './minutes/minutes.ts'
import {redrawChanged} from './minutes/redraw.ts'
import {proposalRecord} from './offer/proposal.store.ts'
import {hearOrders} from './offer/secret-order.ts'
import {oversightRecords, remarkRecord} from './oversight/oversight.store.ts'
import {oversightPath} from './oversight/oversight.ts'
import {numberChangedPack, readNewEnclosures} from './pack/pack.jobs.ts'
import {planNumbering} from './pack/pack.listener.ts'
import {numberPackJob} from './pack/pack.ts'
import {panels} from './panels.ts'
import {resolutionsPath} from './register/register.ts'
import {resolutionRuleSubject} from './resolution/resolution.rule-subject.ts'
import {resolutions} from './resolution/resolution.store.ts'
import {resolutionSubject} from './resolution/resolution.ts'
import {taskSources} from './task-sources.ts'
import {committeeTies} from './ties.ts'

export {conflictsOf} from './agenda/recusal.ts'
export {meetingEntry} from './meeting/meeting.calendar.ts'
export type {Reached} from './offer/source.actions.ts'
export {
  addParties,
  makeSecret,
  offerSecret,
  peopleReached,
  placePastSecretary,
  takeBack,
} from './offer/source.actions.ts'
export {committeeOfProvince, itemBefore, type Matter, mattersOf, meetingsAhead} from './offer/source.store.ts'
export {decidedIn} from './resolution/decided.ts'
export {noPenalty, type Penalty, penalties, penaltiesIn} from './resolution/penalty.ts'
export {committeeNamed, committeesOfKind, meetingsHeld} from './screened.store.ts'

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
    [itemSubject]: {...items.record[itemSubject]!, downloadName: numberedName},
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
    'committee-members': membersIntake,
    'committee-resolutions': resolutionsIntake,
  },
  search: {
    hears: [meetingSubject, itemSubject, 'Committee', resolutionSubject, 'OversightProject'],
    sources: async () => (await import('./search.store.ts')).sources,
  },
  ruleSubjects: [committeeRuleSubject, meetingRuleSubject, resolutionRuleSubject, ...calendarDuties],
  panels,
  firstSteps,
  tasks: taskSources,
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  calendar: {deadline: plainDeadline, entries: committeeEntries},
  briefing: briefingNews,
  listeners: (deps) => [
    {hears: [itemSubject, resolutionSubject, meetingSubject], listen: redrawChanged(deps)},
    {hears: [itemSubject], listen: archiveChangedAgenda(deps)},
    {hears: [itemSubject], listen: followAttachments(deps)},
    {hears: [itemSubject], listen: planReading},
    {hears: [itemSubject, resolutionSubject, meetingSubject, 'OversightProject'], listen: followUpChanges(deps)},
    {hears: [itemSubject, resolutionSubject, meetingSubject, minutesSubject], listen: planNumbering},
    {hears: ['Official'], listen: hearOfficials},
    {hears: ['Order'], listen: hearOrders},
  ],
  issuedDocuments: async () => [
    (await import('./meeting/agenda.paper.ts')).agenda,
    (await import('./meeting/invitation.paper.ts')).invitation,
    (await import('./resolution/resolution-letter.page.ts')).resolutionLetter,
    (await import('./oversight/letter.paper.ts')).oversightLetter,
  ],
  dispatches: {
    [meetingSubject]: async () => (await import('./meeting/meeting.mail.ts')).meetingMail,
    [resolutionSubject]: async () => (await import('./resolution/resolution-letter.mail.ts')).resolutionMail,
  },
  healthChecks: {libreoffice: libreOfficeCheck},
  jobs: {
    [numberPackJob]: numberChangedPack,
    [followSeatsJob]: followSeats,
    [readEnclosuresJob]: readNewEnclosures,
    'committee.upgrade-papers': upgradeAttachments,
    'committee.keep-sent-minutes': archiveSentMinutes,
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
      // Sorted before the meetings entry, so that this entry is the one highlighted for a user who has both.
      order: 0,
      hidden: 'when-empty',
      shows: (ability, actor) =>
        actor.kind === 'account' &&
        (canSome(ability, 'answer', taskSubject) || canSome(ability, 'answer', letterSubject)),
    },
  ],
}
