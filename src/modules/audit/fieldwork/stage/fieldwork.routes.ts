// The combined forms that start fieldwork (with the opening meeting) and end it (with the closing meeting and the draft
// report).
import type {Deps, Translate} from '#core'
import {listDuplicateRegistryNumberQuestions, signedOriginalFields} from '#services/documents'
import {type Ctx, field, type Routes} from '#web'
import {buildFieldError} from '#web/fields'
import {engagementFindingsPath, findingPath} from '../../follow-up/finding/finding.ts'
import {engagementPath, isConsulting} from '../engagement/engagement.ts'
import {hasAuditMeetingOfKind, listEngagementBlockers} from '../engagement/gates.ts'
import {listTeamOnDate} from '../engagement/read-engagement.ts'
import {
  buildEngagementBlockedRefusal,
  endFieldwork,
  issueDraftReport,
  startFieldwork,
} from '../engagement/step.actions.ts'
import {defaultResponseDueDate} from '../engagement/step.routes.ts'
import {recordAuditMeeting} from '../meeting/audit-meeting.actions.ts'
import {meetingFields} from '../meeting/audit-meeting.fields.ts'
import {listAuditMeetings} from '../meeting/audit-meeting.store.ts'
import type {EngagementWithDetails} from '../programme/programme-loaders.ts'
import {draftLetterPath, draftReportLetter} from '../report/draft-letter.page.ts'
import {currentEngagementVersion, runActionsCollectingErrors} from './compose.ts'
import {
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

const {heldOn, place, attendees} = meetingFields
const forDraft = {optional: true, neededWhen: 'stage.needed.draft'} as const
const minutes = field.textarea(20_000, {rows: 5, help: 'stage.help.minutes', ...forDraft})

const wrapUpFields = {
  heldOn: field.asRemovableField(heldOn),
  place,
  attendees: field.asRemovableField(attendees),
  minutes,
  endedOn: field.actDay({label: 'engagement.form.fieldworkEnd.day', help: 'stage.help.endedOn'}),
  issue: field.checkbox({label: 'stage.field.issue', help: 'stage.help.issue'}),
  letter: field.text(120, {label: 'engagement.form.letter', width: 'medium', ...forDraft}),
  onDay: field.actDay({label: 'engagement.form.draftReport.day', ...forDraft}),
  responseDueOn: field.plannedDay({label: 'engagement.form.draftReport.due', ...forDraft}),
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
  /** Throws if a precondition of the step is unmet, so that the user finds out before entering the minutes. */
  function assertNotBlocked({file}: EngagementWithDetails, to: 'fieldwork' | 'draft-report'): void {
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
      assertNotBlocked(read, 'fieldwork')
    },
    fields: {onDay: field.actDay({label: 'stage.field.openedOn'}), place, attendees, minutes},
    suggest({engagement, file}) {
      const names = listTeamOnDate(file.small, today()).map(({whoName}) => whoName)
      return {onDay: today(), place: engagement.agencyName, attendees: names.join('\n')}
    },
    check: ({onDay}) => validateNoFutureDates({onDay}, today()),
    async run(tx, read, {onDay, minutes, ...meeting}, submission) {
      assertCombinedVersionUnchanged(read, submission.version)
      const {id, version} = read.engagement
      await startFieldwork(tx, id, {onDay, version})
      if (minutes) await recordAuditMeeting(tx, id, {...meeting, minutes, kind: 'opening', heldOn: onDay, version: 0})
    },
    flash: 'engagement.said.started',
  })
  form('wrapUp', {
    path: `${engagementPath(':id')}/wrap-up`,
    ...common,
    elsewhere: ({engagement}) => (isConsulting(engagement) ? engagementPath(engagement.id) : null),
    requireOpen(read) {
      requireEngagementState(read, 'fieldwork')
      assertNotBlocked(read, 'draft-report')
    },
    fields: wrapUpFields,
    adapt: ({file}) =>
      hasAuditMeetingOfKind(file, 'closing') ? {heldOn: null, place: null, attendees: null, minutes: null} : {},
    async suggest({engagement}) {
      const opening = (await listAuditMeetings(deps.db, engagement.id)).find(({kind}) => kind === 'opening')
      const days = {
        heldOn: today(),
        endedOn: today(),
        onDay: today(),
        responseDueOn: await defaultResponseDueDate(deps),
      }
      return {...days, place: opening?.place, attendees: opening?.attendees, issue: true}
    },
    ...sectionedFormView(wrapUpSections),
    check: ({heldOn, minutes, endedOn, issue, letter, onDay, responseDueOn, ...original}, {file}) => [
      ...validateSignedOriginal(original, issue),
      ...validateNoFutureDates({heldOn, endedOn, onDay}, today()),
      ...Object.entries({
        ...(!hasAuditMeetingOfKind(file, 'closing') && {minutes}),
        letter,
        onDay,
        responseDueOn,
      }).flatMap(([name, value]) => (issue && value === null ? buildFieldError(name, 'form.required') : [])),
    ],
    questions: ({engagement: {id}}, {issue, letter, onDay}) =>
      listDuplicateRegistryNumberQuestions(deps.db, issue ? letter : null, onDay, {
        kind: draftReportLetter.name,
        subjectId: id,
      }),
    async run(tx, read, input, submission) {
      assertCombinedVersionUnchanged(read, submission.version)
      const {id, version} = read.engagement
      const {heldOn, place, attendees, minutes, endedOn, issue, letter, onDay, responseDueOn, ...original} = input
      await runActionsCollectingErrors(async (attempt) => {
        await attempt(
          () => endFieldwork(tx, id, {onDay: endedOn, version}),
          () => 'endedOn',
        )
        if (heldOn && attendees && minutes)
          await recordAuditMeeting(tx, id, {kind: 'closing', heldOn, place, attendees, minutes, version: 0})
        if (issue && letter && onDay && responseDueOn)
          await attempt(async () =>
            issueDraftReport(tx, deps, id, {
              ...original,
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
      links: buildDraftDocumentLinks(t, draftReportLetter.name, engagement.id, draftLetterPath(engagement.id)),
    },
  ]
}
