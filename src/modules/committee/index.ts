// Committees: their members, meetings, agendas, minutes and resolutions, and their oversight of projects.

import {canSome, type Module} from '#core'
import {followCitedResolutions} from '#modules/personnel'
import {defaultDeadlineLabel} from '#services/calendar'
import {abilities} from './abilities.ts'
import {agendaItems} from './agenda/agenda-item.store.ts'
import {agendaItemSubject, renderEnclosuresJobName} from './agenda/agenda-item.ts'
import {enclosureDownloadName} from './agenda/download-name.ts'
import {scheduleEnclosureRendering} from './agenda/enclosure.ts'
import {libreOfficeCheck} from './agenda/enclosure-check.ts'
import {itemCopyDateOrder} from './agenda/item-copy.invariants.ts'
import {privateNoteRecord} from './agenda/item-note.store.ts'
import {recusalListener} from './agenda/recusal.listener.ts'
import {repairLegacyAgendaAttachments, syncAgendaAttachments} from './agenda/upgrade-papers.ts'
import {assignmentAbilities, loadAssignmentAccessLists} from './assignment/assignment.abilities.ts'
import {assignmentRecords} from './assignment/assignment.store.ts'
import {assignmentsPath, oversightLetterSubject, resolutionTaskSubject} from './assignment/assignment.ts'
import {committeeCalendarEntries} from './calendar.ts'
import {calendarDuties} from './calendar-duties.store.ts'
import {committeeSeatOrder} from './committee/committee.invariants.ts'
import {committeeRuleSubject} from './committee/committee.rule-subject.ts'
import {committees} from './committee/committee.store.ts'
import {committeesPath, memberAccessSyncJobName} from './committee/committee.ts'
import {duplicateSeatListener} from './committee/duplicate-seats.actions.ts'
import {seatAccessListener, syncAllSeatAccess} from './committee/member-access.actions.ts'
import {documents} from './documents.ts'
import {firstSteps} from './first-steps.ts'
import {createFollowUpListener} from './follow-up/follow-up.listener.ts'
import {buildMembersImport} from './from-paper/member-import.actions.ts'
import {buildResolutionsImport} from './from-paper/resolution-import.actions.ts'
import {archiveChangedAgenda} from './meeting/agenda-archive.ts'
import {loadMeetingBriefing} from './meeting/briefing.ts'
import {meetingDateOrder} from './meeting/meeting.invariants.ts'
import {meetingRuleSubject} from './meeting/meeting.rule-subject.ts'
import {meetings} from './meeting/meeting.store.ts'
import {meetingSubject, meetingsPath} from './meeting/meeting.ts'
import {archiveSentMinutes} from './minutes/archive-sent.ts'
import {minutesEntity} from './minutes/minutes.store.ts'
import {minutesSubject} from './minutes/minutes.ts'
import {refreshSentMinutes} from './minutes/redraw.ts'
import {offeredItemTexts} from './offer/offer.texts.ts'
import {listOrderHearings} from './offer/order-hearings.ts'
import {createPartyListener, syncAllOfferedParties} from './offer/party-sync.ts'
import {memberProposalRecord} from './offer/proposal.store.ts'
import {handleOrderSecrecyEvents} from './offer/secret-order.ts'
import {oversightDateOrder} from './oversight/oversight.invariants.ts'
import {oversightRecords, visitRemarkRecord} from './oversight/oversight.store.ts'
import {oversightPath} from './oversight/oversight.ts'
import {renderPendingEnclosures, renumberMeetingPackPages} from './pack/pack.jobs.ts'
import {schedulePackNumbering} from './pack/pack.listener.ts'
import {packPageNumberingJobName} from './pack/pack.ts'
import {panels} from './panels.ts'
import {questionDateOrder} from './question/question.invariants.ts'
import {citeResolutions, listResolutionsForOrder} from './register/citation.ts'
import {resolutionsPath} from './register/register.ts'
import {resolutionDateOrder} from './resolution/resolution.invariants.ts'
import {resolutionRuleSubject} from './resolution/resolution.rule-subject.ts'
import {resolutions} from './resolution/resolution.store.ts'
import {resolutionSubject} from './resolution/resolution.ts'
import {createDraftLetterListener, resolutionLetterTexts} from './resolution/resolution-letter.texts.ts'
import {taskSources} from './task-sources.ts'
import {loadCommitteeAccessLists} from './ties.ts'

export {matchInterestConflicts} from './agenda/recusal.ts'
export {committeesOfKind, findCommitteeName, listRecentHeldMeetings} from './committee-lookup.store.ts'
export {findMeetingCalendarEntry} from './meeting/meeting.calendar.ts'
export type {CommitteePersonWithCaseAccess} from './offer/source.actions.ts'
export {
  addMatterParties,
  addToAgendaBypassingSecretary,
  listMatterRecipients,
  makeMatterSecret,
  proposeSecretAgendaItem,
  withdrawOfferedMatter,
} from './offer/source.actions.ts'
export {
  findItemOfPendingMeeting,
  findProvinceCommitteeByKind,
  listOfferedMatters,
  listScheduledMeetings,
  type MatterProposedForAgenda,
} from './offer/source.store.ts'
export {noPenalty, type Penalty, parsePenalties, penalties} from './resolution/penalty.ts'
export {formatResolutionText} from './resolution/resolution-wording.ts'

export const committee: Module = {
  name: 'committee',
  api: {area: 'committee', operations: async () => (await import('./api.ts')).operations},
  abilities(define) {
    abilities(define)
    assignmentAbilities(define)
  },
  scopes: {committee: async (_db, grants) => new Map(grants.map(({id, scopeId}) => [id, [scopeId ?? []].flat()]))},
  ties: async (...args) => ({
    ...(await loadCommitteeAccessLists(...args)),
    ...(await loadAssignmentAccessLists(...args)),
  }),
  pages: {
    under: ['committees', 'meetings', 'resolutions', 'assignments', 'oversight'],
    read: async () => (await import('./routes.ts')).routes,
  },
  lists: async () => (await import('./lists.ts')).lists,
  bulkActions: async () => (await import('./register/task.bulk.ts')).bulkActions,
  reminders: {ResolutionTask: async () => (await import('./assignment/assignment.reminder.ts')).taskReminder},
  records: {
    ...committees.record,
    ItemNote: privateNoteRecord,
    MemberProposal: memberProposalRecord,
    VisitRemark: visitRemarkRecord,
    ...meetings.record,
    [agendaItemSubject]: {...agendaItems.record[agendaItemSubject]!, downloadName: enclosureDownloadName},
    ...resolutions.record,
    ...minutesEntity.record,
    ...oversightRecords,
    ...assignmentRecords,
  },
  invariants: [
    committeeSeatOrder,
    meetingDateOrder,
    resolutionDateOrder,
    oversightDateOrder,
    itemCopyDateOrder,
    questionDateOrder,
  ],
  proposedTexts: {hears: [agendaItemSubject], read: async () => [offeredItemTexts, resolutionLetterTexts]},
  documents,
  lateActs: {'resolution-taken': {label: 'event.committee.resolution.taken', subject: resolutionSubject}},
  imports: {
    'committee-members': buildMembersImport,
    'committee-resolutions': buildResolutionsImport,
  },
  search: {
    hears: [meetingSubject, agendaItemSubject, 'Committee', resolutionSubject, 'OversightProject'],
    sources: async () => (await import('./search.store.ts')).sources,
  },
  ruleSubjects: [committeeRuleSubject, meetingRuleSubject, resolutionRuleSubject, ...calendarDuties],
  resolutionsForOrder: listResolutionsForOrder,
  citeResolutions,
  listOrderHearings,
  panels,
  unitCards: async (...args) => (await import('./unit-cards.ts')).loadUnitCards(...args),
  firstSteps,
  tasks: taskSources,
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  calendar: {deadline: defaultDeadlineLabel, entries: committeeCalendarEntries},
  briefing: loadMeetingBriefing,
  listeners: (deps) => [
    {hears: [agendaItemSubject, resolutionSubject, meetingSubject], listen: refreshSentMinutes(deps)},
    {hears: [agendaItemSubject], listen: archiveChangedAgenda(deps)},
    {hears: [agendaItemSubject], listen: syncAgendaAttachments(deps)},
    {hears: [agendaItemSubject], listen: scheduleEnclosureRendering},
    {
      hears: [agendaItemSubject, resolutionSubject, meetingSubject, 'OversightProject'],
      listen: createFollowUpListener(deps),
    },
    {hears: [agendaItemSubject, resolutionSubject, meetingSubject, minutesSubject], listen: schedulePackNumbering},
    duplicateSeatListener,
    seatAccessListener,
    createPartyListener(deps),
    recusalListener,
    createDraftLetterListener(deps),
    {
      hears: ['Committee', meetingSubject, agendaItemSubject, resolutionSubject],
      listen: (tx) => followCitedResolutions(tx, deps),
    },
    {hears: ['Order'], listen: handleOrderSecrecyEvents},
  ],
  dispatches: {
    [meetingSubject]: async () => (await import('./meeting/meeting.mail.ts')).meetingEmailSource,
    [resolutionSubject]: async () => (await import('./resolution/resolution-letter.mail.ts')).resolutionEmailSource,
  },
  healthChecks: {libreoffice: libreOfficeCheck},
  jobs: {
    [packPageNumberingJobName]: renumberMeetingPackPages,
    [memberAccessSyncJobName]: syncAllSeatAccess,
    [renderEnclosuresJobName]: renderPendingEnclosures,
    'committee.follow-parties': syncAllOfferedParties,
    'committee.upgrade-papers': repairLegacyAgendaAttachments,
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
      label: 'meeting.many',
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
      // This navigation entry is sorted before the entry for meetings, so that it is the highlighted one when a user's
      // menu contains both.
      order: 0,
      hidden: 'when-empty',
      shows: (ability, actor) =>
        actor.kind === 'account' &&
        (canSome(ability, 'answer', resolutionTaskSubject) || canSome(ability, 'answer', oversightLetterSubject)),
    },
  ],
}
