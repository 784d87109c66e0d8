// The combined forms that start fieldwork (with the opening meeting) and end it (with the review of the working
// papers, the closing meeting and the draft report).

import type {Deps, Translate} from '#core'
import type {Message} from '#lib'
import {signedDocumentPart, signedOriginalFields} from '#services/documents'
import {type Ctx, field, type Routes, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {
  commonFindingPath,
  engagementFindingsPath,
  findingPath,
  groupCommonFindings,
} from '../../follow-up/finding/finding.ts'
import {
  adaptLetterBatch,
  buildLetterBatchGrid,
  buildLetterBatchLinks,
  buildLetterBatchWidgets,
  describeRecordedLetters,
  letterBatchFields,
  listLetterBatchQuestions,
  validateLetterBatch,
} from '../../letter-batch.ts'
import {loadChiefAuditorSigning} from '../../letter-signing.ts'
import {recordActualDays} from '../../planning/schedule/actual-days.actions.ts'
import {
  buildActualDaysField,
  buildActualDaysSection,
  reviewActualDaysUntil,
  suggestActualDays,
} from '../../planning/schedule/actual-days.fields.ts'
import {loadTeamWork} from '../../planning/schedule/actual-days.store.ts'
import type {TeamWork} from '../../planning/schedule/actual-days.ts'
import {saveVisits} from '../agency/engagement-agency.actions.ts'
import {type EngagementAgency, isAgencyAudited, isAuditRound} from '../agency/engagement-agency.ts'
import {listUnsentNotices} from '../agency/notices.actions.ts'
import {
  adaptVisitFields,
  askAboutVisitsOutside,
  buildVisitsGrid,
  readVisitValues,
  validateVisits,
  visitFields,
} from '../agency/visit-dates.fields.ts'
import {approvedOnField, buildApprovedOnWidgets} from '../engagement/approval-date.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementPath, findFieldworkSpan, isConsulting} from '../engagement/engagement.ts'
import {hasAuditMeetingOfKind, listEngagementBlockers} from '../engagement/gates.ts'
import {listTeamOnDate} from '../engagement/read-engagement.ts'
import {loadResponseDueWidgets, responseDueField} from '../engagement/response-deadline.ts'
import {buildEngagementBlockedRefusal, endFieldwork, startFieldwork} from '../engagement/step.actions.ts'
import {recordAuditMeeting} from '../meeting/audit-meeting.actions.ts'
import {meetingFields} from '../meeting/audit-meeting.fields.ts'
import {listAuditMeetings} from '../meeting/audit-meeting.store.ts'
import type {EngagementWithDetails} from '../programme/programme-loaders.ts'
import {type AgencyLetter, draftLetterPrintPath} from '../report/agency-letter.ts'
import {distributionPath} from '../report/distribution.ts'
import {draftReportLetter} from '../report/draft-letter.page.ts'
import {listDraftLetterBatch, recordDraftLetters} from '../report/round-letters.actions.ts'
import {currentEngagementVersion, runActionsCollectingErrors} from './compose.ts'
import {listGridMismatches, loadResultsGrid} from './grid/grid.ts'
import {
  adaptPaperReviewFields,
  buildPaperReviewSections,
  loadReviewablePapers,
  paperReviewFields,
  reviewTickedPapers,
  withPapersReviewed,
} from './paper-reviews.ts'
import {
  askAboutUnsavedTexts,
  assertCombinedVersionUnchanged,
  calculateCombinedVersion,
  createEngagementStageForms,
  loadEngagementForStageForm,
  requireEngagementState,
  sectionedFormView,
  validateNoFutureDates,
  validateSignedOriginal,
} from './stage-form.ts'

const {heldOn, place, attendees, minutes} = meetingFields
const forDraft = {optional: true, neededWhen: 'stage.needed.draft'} as const

const wrapUpFields = {
  ...paperReviewFields,
  heldOn: field.asRemovableField(heldOn),
  place,
  attendees: field.asRemovableField(attendees),
  minutes: field.asRemovableField(minutes),
  endedOn: field.actDay({label: 'engagement.form.fieldworkEnd.day', help: 'stage.help.endedOn'}),
  actualDays: buildActualDaysField(),
  issue: field.checkbox({label: 'stage.field.issue', help: 'stage.help.issue'}),
  letter: field.text(120, {label: 'engagement.form.letter', width: 'medium', ...forDraft}),
  onDay: field.actDay({label: 'engagement.form.draftReport.day', ...forDraft}),
  responseDueOn: responseDueField,
  ...visitFields,
  ...letterBatchFields,
}

export function fieldworkRoutes(router: Routes, deps: Deps): void {
  const form = createEngagementStageForms(router, deps)
  const today = () => deps.clock.today()
  const common = {
    async load(ctx: Ctx) {
      const read = await loadEngagementForStageForm(ctx, deps, 'lead')
      return {
        ...read,
        version: calculateCombinedVersion(read.engagement.version, read.file.small.meeting, read.file.findings),
      }
    },
    messages: 'programme.meeting',
    version: (read: {version: number}) => read.version,
  }
  async function loadWrapUp(ctx: Ctx) {
    const read = await common.load(ctx)
    const papers = await loadReviewablePapers(ctx, deps, read)
    const work = await loadTeamWork(deps.db, read.file, today())
    const agencies = read.file.agencies.filter(isAgencyAudited)
    const letters = await listDraftLetterBatch(deps.db, read.engagement)
    const mismatches = agencies.length > 1 ? listGridMismatches(await loadResultsGrid(deps.db, read)) : []
    return {
      ...read,
      mismatches,
      papers,
      work,
      agencies,
      letters,
      version: calculateCombinedVersion(read.version, papers, agencies),
    }
  }
  /** Throws if a precondition of the step is unmet, so that the user finds out before filling in the form. */
  function assertNotBlocked(file: EngagementWithDetails['file'], to: 'fieldwork' | 'draft-report'): void {
    const blocks = listEngagementBlockers(to, file, today())
    if (blocks.length > 0) throw buildEngagementBlockedRefusal(blocks)
  }
  form('opening', {
    path: `${engagementPath(':id')}/opening`,
    ...common,
    elsewhere: ({engagement, file}) =>
      hasAuditMeetingOfKind(file, 'opening') ? `${engagementPath(engagement.id)}/start` : null,
    requireOpen(read) {
      requireEngagementState(read, 'programme-approved')
      assertNotBlocked(read.file, 'fieldwork')
    },
    fields: {
      onDay: field.actDay({label: 'stage.field.openedOn'}),
      approvedOn: approvedOnField,
      place,
      attendees,
      minutes,
    },
    widgets: ({file}, _, ctx) => buildApprovedOnWidgets(file, ctx),
    suggest({engagement, file}) {
      const names = listTeamOnDate(file.small, today()).map(({whoName}) => whoName)
      return {
        onDay: today(),
        place: isAuditRound(file.agencies) ? null : engagement.agencyName,
        attendees: names.join('\n'),
      }
    },
    check: ({onDay}) => validateNoFutureDates({onDay}, today()),
    async run(tx, read, {onDay, approvedOn, ...meeting}, submission) {
      assertCombinedVersionUnchanged(read, submission.version)
      const {id, version} = read.engagement
      await startFieldwork(tx, id, {onDay, approvedOn, version})
      await recordAuditMeeting(tx, id, {...meeting, kind: 'opening', heldOn: onDay, version: 0})
    },
    flash: 'engagement.said.started',
  })
  form('wrapUp', {
    path: `${engagementPath(':id')}/wrap-up`,
    ...common,
    load: loadWrapUp,
    elsewhere: ({engagement}) => (isConsulting(engagement) ? engagementPath(engagement.id) : null),
    requireOpen(read) {
      requireEngagementState(read, 'fieldwork')
      assertNotBlocked(withPapersReviewed(read.file, read.papers), 'draft-report')
    },
    fields: wrapUpFields,
    adapt: ({file, papers, work, agencies, letters}) => ({
      ...adaptVisitFields(agencies),
      ...adaptLetterBatch(letters),
      actualDays: buildActualDaysField(work.auditors),
      ...adaptPaperReviewFields(papers),
      ...(hasAuditMeetingOfKind(file, 'closing') && {heldOn: null, place: null, attendees: null, minutes: null}),
    }),
    widgets: async ({letters}) => ({...buildLetterBatchWidgets(letters), ...(await loadResponseDueWidgets(deps))}),
    values: ({agencies}) => readVisitValues(agencies),
    async suggest({engagement, work}) {
      const opening = (await listAuditMeetings(deps.db, engagement.id)).find(({kind}) => kind === 'opening')
      const days = {heldOn: today(), endedOn: today(), onDay: today()}
      return {...days, ...suggestActualDays(work), place: opening?.place, attendees: opening?.attendees, issue: true}
    },
    ...sectionedFormView((read: Awaited<ReturnType<typeof loadWrapUp>>, t) => [
      ...buildPaperReviewSections(read.papers, t),
      ...wrapUpSections(read, t),
    ]),
    check: (
      {reviews = [], heldOn, endedOn, issue, letter, onDay, actualDays, visits, ...original},
      {work, letters},
    ) => [
      ...validateVisits(visits),
      ...validateLetterBatch(letters, {...original, letter}, issue),
      ...reviewActualDaysUntil(work, {actualDays, endedOn}).problems,
      ...reviews.flatMap(({key, reviewed}) =>
        reviewed ? [] : buildFieldError(rowField('reviewed', key), 'stage.problem.notReviewed'),
      ),
      ...validateSignedOriginal(original, issue),
      ...validateNoFutureDates({heldOn, endedOn, onDay}, today()),
      ...Object.entries({letter, onDay}).flatMap(([name, value]) =>
        issue && value === null ? buildFieldError(name, 'form.required') : [],
      ),
    ],
    questions: async ({engagement, mismatches, work, agencies, letters}, input) => [
      ...mismatches,
      ...askAboutUnsentNotices(engagement, agencies),
      ...askAboutVisitsOutside(
        agencies,
        input.visits,
        findFieldworkSpan({...engagement, fieldworkEndedOn: input.endedOn}),
      ),
      ...(await listLetterBatchQuestions(
        deps.db,
        draftReportLetter.name,
        input.issue ? letters : [],
        input,
        input.onDay,
      )),
      ...askAboutUnsavedTexts([!input.issue && input.letter]),
      ...reviewActualDaysUntil(work, input).questions,
    ],
    part: signedDocumentPart<Awaited<ReturnType<typeof common.load>>>(deps, draftReportLetter, {
      day: 'onDay',
      number: 'letter',
      onlyIf: 'issue',
      subjectId: ({engagement}) => engagement.id,
      signing: ({engagement}) => loadChiefAuditorSigning(deps, deps.db, engagement.unitId),
    }),
    async run(tx, read, input, submission) {
      assertCombinedVersionUnchanged(read, submission.version)
      const {id, version} = read.engagement
      const {heldOn, place, attendees, minutes, endedOn, issue, letter, onDay, responseDueOn} = input
      let sent: {number: string}[] = []
      await reviewTickedPapers(tx, read.papers, input)
      await runActionsCollectingErrors(async (attempt) => {
        await attempt(
          () => endFieldwork(tx, id, {onDay: endedOn, version}),
          () => 'endedOn',
        )
        await attempt(() => recordActualDays(tx, id, input.actualDays))
        if (heldOn && attendees && minutes !== null)
          await recordAuditMeeting(tx, id, {kind: 'closing', heldOn, place, attendees, minutes, version: 0})
        await saveVisits(tx, read.engagement, input.visits)
        if (issue && letter && onDay)
          await attempt(async () => {
            const version = await currentEngagementVersion(tx, id)
            sent = await recordDraftLetters(tx, deps, id, {...input, onDay, letter, responseDueOn, version})
          })
      })
      return sent
    },
    flash: (sent) =>
      describeRecordedLetters(sent, sent.length > 0 ? 'engagement.said.draftIssued' : 'engagement.said.fieldworkEnded'),
  })
}

function askAboutUnsentNotices(engagement: EngagementRow, audited: EngagementAgency[]) {
  const unsent = engagement.notifiedOn ? listUnsentNotices(engagement, audited) : []
  const agencies = unsent.map(({agencyName}) => agencyName).join(', ')
  return agencies ? [{key: 'engagementAgency.notNotified', values: {agencies}}] : []
}

type WrapUp = EngagementWithDetails & {
  mismatches: Message[]
  work: TeamWork
  agencies: EngagementAgency[]
  letters: AgencyLetter[]
}

function wrapUpSections({engagement, file, mismatches, work, agencies, letters}: WrapUp, t: Translate) {
  const all = file.findings.filter(({state}) => state === 'draft')
  const drafts = groupCommonFindings(all).map(([first]) => first)
  const hasOthers = all.length > letters.flatMap(({findings}) => findings).filter(({state}) => state === 'draft').length
  return [
    {
      title: t('finding.many'),
      fields: [],
      note: [
        t(drafts.length > 0 ? 'stage.note.drafts' : 'stage.note.noDrafts', {count: drafts.length}),
        ...mismatches.map(({key, values}) => t(key, values)),
      ].join(' · '),
      links: [
        ...drafts.map(({id, number, title}) => ({label: t('stage.finding', {number, title}), href: findingPath(id)})),
        {
          label: t('stage.next.finding.label'),
          href: agencies.length > 1 ? commonFindingPath(engagement.id) : `${engagementFindingsPath(engagement.id)}/new`,
        },
      ],
    },
    {title: t('programme.meeting.kind.closing'), fields: ['heldOn', 'place', 'attendees', 'minutes']},
    {title: t('engagement.form.fieldworkEnd.title'), fields: ['endedOn']},
    {
      title: t('stage.section.days'),
      fields: [],
      note: agencies.length > 1 ? t('engagementAgency.help.actual') : null,
      grid: buildVisitsGrid(agencies, t),
    },
    buildActualDaysSection(work, t),
    {
      title: t('engagement.form.draftReport.title'),
      fields: ['issue', 'letter', 'onDay', 'responseDueOn', ...Object.keys(signedOriginalFields)],
      grid: buildLetterBatchGrid(letters, t),
      links: [
        ...buildLetterBatchLinks(t, draftReportLetter.name, letters, draftLetterPrintPath),
        ...(hasOthers ? [{label: t('agencyLetter.link.others'), href: distributionPath(engagement.id)}] : []),
      ],
    },
  ]
}
