// The combined forms that start fieldwork (with the opening meeting) and end it (with the review of the working
// papers, the closing meeting and the draft report).

import type {Deps, Translate} from '#core'
import {signedDocumentPart, signedOriginalFields} from '#services/documents'
import {type Ctx, field, type Routes, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {engagementFindingsPath, findingPath} from '../../follow-up/finding/finding.ts'
import {loadChiefAuditorSigning} from '../../letter-signing.ts'
import {approvedOnField, buildApprovedOnWidgets} from '../engagement/approval-date.ts'
import {engagementPath, isConsulting} from '../engagement/engagement.ts'
import {hasAuditMeetingOfKind, listEngagementBlockers} from '../engagement/gates.ts'
import {listTeamOnDate} from '../engagement/read-engagement.ts'
import {loadResponseDueWidgets, responseDueField} from '../engagement/response-deadline.ts'
import {
  buildEngagementBlockedRefusal,
  endFieldwork,
  issueDraftReport,
  startFieldwork,
} from '../engagement/step.actions.ts'
import {recordAuditMeeting} from '../meeting/audit-meeting.actions.ts'
import {meetingFields} from '../meeting/audit-meeting.fields.ts'
import {listAuditMeetings} from '../meeting/audit-meeting.store.ts'
import type {EngagementWithDetails} from '../programme/programme-loaders.ts'
import {distributionPath} from '../report/distribution.ts'
import {draftLetterPath, draftReportLetter} from '../report/draft-letter.page.ts'
import {currentEngagementVersion, runActionsCollectingErrors} from './compose.ts'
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
  buildDraftDocumentLinks,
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
  issue: field.checkbox({label: 'stage.field.issue', help: 'stage.help.issue'}),
  letter: field.text(120, {label: 'engagement.form.letter', width: 'medium', ...forDraft}),
  onDay: field.actDay({label: 'engagement.form.draftReport.day', ...forDraft}),
  responseDueOn: responseDueField,
  ...signedOriginalFields,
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
    return {...read, papers, version: calculateCombinedVersion(read.version, papers)}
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
      return {onDay: today(), place: engagement.agencyName, attendees: names.join('\n')}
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
    adapt: ({file, papers}) => ({
      ...adaptPaperReviewFields(papers),
      ...(hasAuditMeetingOfKind(file, 'closing') && {heldOn: null, place: null, attendees: null, minutes: null}),
    }),
    widgets: () => loadResponseDueWidgets(deps),
    async suggest({engagement}) {
      const opening = (await listAuditMeetings(deps.db, engagement.id)).find(({kind}) => kind === 'opening')
      const days = {heldOn: today(), endedOn: today(), onDay: today()}
      return {...days, place: opening?.place, attendees: opening?.attendees, issue: true}
    },
    ...sectionedFormView((read: Awaited<ReturnType<typeof loadWrapUp>>, t) => [
      ...buildPaperReviewSections(read.papers, t),
      ...wrapUpSections(read, t),
    ]),
    check: ({reviews = [], heldOn, endedOn, issue, letter, onDay, ...original}) => [
      ...reviews.flatMap(({key, reviewed}) =>
        reviewed ? [] : buildFieldError(rowField('reviewed', key), 'stage.problem.notReviewed'),
      ),
      ...validateSignedOriginal(original, issue),
      ...validateNoFutureDates({heldOn, endedOn, onDay}, today()),
      ...Object.entries({letter, onDay}).flatMap(([name, value]) =>
        issue && value === null ? buildFieldError(name, 'form.required') : [],
      ),
    ],
    questions: async (_, {issue, letter}) => askAboutUnsavedTexts([!issue && letter]),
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
      const {signer, scan, signerChanges} = input
      await reviewTickedPapers(tx, read.papers, input)
      await runActionsCollectingErrors(async (attempt) => {
        await attempt(
          () => endFieldwork(tx, id, {onDay: endedOn, version}),
          () => 'endedOn',
        )
        if (heldOn && attendees && minutes !== null)
          await recordAuditMeeting(tx, id, {kind: 'closing', heldOn, place, attendees, minutes, version: 0})
        if (issue && letter && onDay)
          await attempt(async () =>
            issueDraftReport(tx, deps, id, {
              ...{signer, scan, signerChanges},
              onDay,
              letter,
              responseDueOn,
              version: await currentEngagementVersion(tx, id),
            }),
          )
      })
      return issue
    },
    flash: (isIssued) => (isIssued ? 'engagement.said.draftIssued' : 'engagement.said.fieldworkEnded'),
  })
}

function wrapUpSections({engagement, file}: EngagementWithDetails, t: Translate) {
  const drafts = file.findings.filter(({state}) => state === 'draft')
  const hasOthers = drafts.some(({agencyId}) => agencyId !== engagement.agencyId)
  return [
    {
      title: t('finding.many'),
      fields: [],
      note: t(drafts.length > 0 ? 'stage.note.drafts' : 'stage.note.noDrafts', {count: drafts.length}),
      links: [
        ...drafts.map(({id, number, title}) => ({label: t('stage.finding', {number, title}), href: findingPath(id)})),
        {label: t('stage.next.finding.label'), href: `${engagementFindingsPath(engagement.id)}/new`},
      ],
    },
    {title: t('programme.meeting.kind.closing'), fields: ['heldOn', 'place', 'attendees', 'minutes']},
    {title: t('engagement.form.fieldworkEnd.title'), fields: ['endedOn']},
    {
      title: t('engagement.form.draftReport.title'),
      fields: ['issue', 'letter', 'onDay', 'responseDueOn', ...Object.keys(signedOriginalFields)],
      links: [
        ...buildDraftDocumentLinks(t, draftReportLetter.name, engagement.id, draftLetterPath(engagement.id)),
        ...(hasOthers ? [{label: t('agencyLetter.link.others'), href: distributionPath(engagement.id)}] : []),
      ],
    },
  ]
}
