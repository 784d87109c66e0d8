// The combined form for the agency's letter, the replies to its objections, the conclusions, the report with its orders,
// and its submission.

import {can, type Deps, type Translate, type Tx} from '#core'
import {buildSubmitForApprovalForm} from '#services/approvals'
import {readProposalAnswers} from '#services/proposed-texts'
import {readSetting} from '#services/settings'
import {createSignerWidgets} from '#services/signatures'
import {type Ctx, field, type Input, type Routes, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {agenciesById} from '../../agencies.ts'
import {replyToAgencyResponse} from '../../follow-up/finding/answer/answer.actions.ts'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {awaitsAuditorReply} from '../../follow-up/finding/answer/answer.ts'
import {buildOfficeDefinedOptions} from '../../follow-up/finding/finding.fields.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {awaitsAgencyResponse, isFindingInFollowUp} from '../../follow-up/finding/follow-up/follow-up.ts'
import {isAuditRound, responseLetterPath} from '../agency/engagement-agency.ts'
import {changeObjective, concludeEngagement} from '../engagement/engagement.actions.ts'
import {listEngagementObjectives} from '../engagement/engagement.store.ts'
import {proposeEngagementReport, saveEngagementReport} from '../report/report.actions.ts'
import {engagementReportFields, reportSubmittedOnField} from '../report/report.fields.ts'
import {engagementReportApproval} from '../report/report.paper.ts'
import {listEngagementReports} from '../report/report.store.ts'
import {buildUnsavedReport} from '../report/report.texts.ts'
import {engagementReportApprovalKey, engagementReportPath} from '../report/report.ts'
import {runActionsCollectingErrors} from './compose.ts'
import {buildFindingFormSections, withLatestResponses} from './finding-sections.ts'
import {listRemainingBlockers} from './next-step.page.ts'
import {createReportProposals, loadOrderRows, orderRowFields, prepareOrderRows} from './report-orders.ts'
import {
  listUnansweredByAgency,
  optionalLetterFields,
  optionalLetterRowFields,
  recordOptionalLetter,
  validateOptionalLetter,
} from './response-letter.ts'
import {
  askAboutUnsavedTexts,
  assertCombinedVersionUnchanged,
  buildDraftDocumentLinks,
  calculateCombinedVersion,
  createEngagementStageForms,
  type EngagementForStageForm,
  flattenRowValues,
  getRecordForFormRow,
  repeatFieldsPerRecord,
  requireEngagementState,
  sectionedFormView,
  stageFormRoute,
} from './stage-form.ts'

const forReport = {optional: true, neededWhen: 'stage.needed.report'} as const
const replyFields = {reply: field.prose(8000, {label: 'answer.reply', help: 'answer.replyHelp', ...forReport})}
const objectiveFields = {
  conclusion: field.textarea(4000, {label: 'stage.field.objectiveConclusion', rows: 3, ...forReport}),
}
const proposal = buildSubmitForApprovalForm(engagementReportApproval.routes, 'audit.propose', {
  help: 'audit.propose.noteHelp',
  rows: 2,
})

const fields = {
  ...optionalLetterFields,
  responses: repeatFieldsPerRecord(optionalLetterRowFields),
  replies: repeatFieldsPerRecord(replyFields),
  orders: repeatFieldsPerRecord(orderRowFields),
  objectives: repeatFieldsPerRecord(objectiveFields),
  conclusion: field.prose(8000, {label: 'engagement.conclusion', ...forReport}),
  ...engagementReportFields,
  propose: field.checkbox({help: true}),
  route: proposal.fields.route,
  note: proposal.fields.note,
  submittedOn: reportSubmittedOnField,
}

type Loaded = Awaited<ReturnType<typeof load>>

const withNumbers = <Row>(rows: Row[]) => rows.map((row, at) => ({...row, number: at + 1}))

async function load({engagement, file, leads}: EngagementForStageForm, deps: Deps, ctx: Ctx) {
  const today = deps.clock.today()
  const [report] = await listEngagementReports(deps.db, engagement.id)
  const objectives = withNumbers(await listEngagementObjectives(deps.db, engagement.id))
  const known = await agenciesById(deps.db)
  const findings = withLatestResponses(
    file.findings.filter(isFindingInFollowUp).map((it) => ({...it, agencyName: known.get(it.agencyId)?.name ?? ''})),
    await listConfirmedResponses(deps.db, engagement.id),
  )
  const draft = report ?? buildUnsavedReport(engagement)
  const orders = await loadOrderRows(deps, draft, findings)
  const stored = orders.filter(({isStored}) => isStored)
  const recordsLetters = can(ctx.state.caller.ability, 'follow-up', 'Finding', engagement)
  const awaited = recordsLetters ? await listUnansweredByAgency(deps.db, file) : []
  // The form takes one letter: the last that is outstanding, or else that of an audit's only audited agency.
  const sender = awaited.find(
    ({agencyId}) => awaited.length === 1 || (agencyId === engagement.agencyId && !isAuditRound(file.agencies)),
  )
  const unanswered = sender?.findings ?? []
  // The form can record the letter, so the missing responses do not block it.
  const answered = file.findings.map((it) => (unanswered.includes(it) ? {...it, state: 'responded' as const} : it))
  const blocks = listRemainingBlockers('reporting', {...file, findings: answered}, today)
  return {
    engagement,
    file,
    report,
    objectives,
    findings,
    stored,
    draft,
    orders,
    blocks,
    unanswered,
    sender,
    awaited,
    awaitsLetter: unanswered.some((it) => awaitsAgencyResponse(it, it.answerDueOn ?? engagement.responseDueOn, today)),
    proposes: leads && blocks.length === 0,
    version: calculateCombinedVersion(
      engagement.version,
      report?.version,
      objectives,
      findings,
      stored.map(({shown}) => [shown.id, shown.what, shown.byWhen]),
    ),
  }
}

/**
 * Whether the conclusion on the only objective also serves as the overall conclusion. False if the two were written
 * separately.
 */
const hasOneConclusion = ({objectives, engagement: {conclusion}}: Loaded): boolean =>
  objectives.length === 1 && (conclusion === null || conclusion === objectives[0]?.conclusion)

export function reportingRoutes(router: Routes, deps: Deps): void {
  createEngagementStageForms(router, deps)('reporting', {
    ...stageFormRoute(deps, 'reporting', 'response', load),
    fields,
    adapt: (read) => ({
      ...(read.unanswered.length === 0 && {doneOn: null, paperNumber: null, signer: null, scans: null}),
      responses: repeatFieldsPerRecord(optionalLetterRowFields, read.unanswered),
      replies: repeatFieldsPerRecord(
        replyFields,
        read.findings.filter((it) => awaitsAuditorReply(it) || read.unanswered.some(({id}) => id === it.id)),
      ),
      orders: repeatFieldsPerRecord(orderRowFields, read.orders),
      objectives: repeatFieldsPerRecord(objectiveFields, read.objectives),
      ...(hasOneConclusion(read) && {conclusion: null}),
    }),
    widgets: async ({report, proposes, unanswered}, t, ctx) => ({
      ...(unanswered[0] && (await createSignerWidgets(deps, 'agency-answered')(unanswered[0], t, ctx))),
      ...flattenRowValues(unanswered, (finding) => {
        const shownIf = {field: rowField('stance', finding.id), is: ['in-part', 'disagree']}
        return {reasons: {shownIf}, reply: awaitsAuditorReply(finding) ? {} : {shownIf}}
      }),
      summary: {rows: 6},
      rating: {
        options: buildOfficeDefinedOptions(
          await readSetting(deps.db, 'audit.ratings', deps.clock.today()),
          report?.rating,
        ),
      },
      ...(!proposes && {propose: null, route: null, note: null, submittedOn: null}),
    }),
    values: ({engagement, report, objectives, stored}) => ({
      ...report,
      conclusion: engagement.conclusion,
      ...flattenRowValues(objectives, (row) => ({...row})),
      ...flattenRowValues(stored, ({shown: {what, byWhen}}) => ({what, byWhen})),
    }),
    proposes: createReportProposals(deps),
    suggest: () => ({...proposal.values(), propose: true}),
    version: (read) => read.version,
    ...sectionedFormView((read: Loaded, t) => buildSections(deps, read, t)),
    check: ({replies = [], ...input}, read) => [
      ...validateOptionalLetter(input, Boolean(input.propose) && read.awaitsLetter, deps.clock.today()),
      ...missingConclusions(input, read).map((name) => buildFieldError(name, 'form.required')),
      ...replies.flatMap(({key, reply}) =>
        input.propose && !reply && isObjection(key, input, read)
          ? buildFieldError(rowField('reply', key), 'form.required')
          : [],
      ),
      ...(input.orders ?? [])
        .filter(({what, byWhen}) => what && byWhen && byWhen < deps.clock.today())
        .map(({key}) => buildFieldError(rowField('byWhen', key), 'report.problem.past')),
    ],
    questions: async (read, {replies, ...input}) =>
      askAboutUnsavedTexts([
        !input.propose && input.note,
        ...replies.map(({key, reply}) => !isObjection(key, input, read) && reply),
      ]),
    async run(tx, read, input, {version, ctx}) {
      requireEngagementState(read, 'response')
      assertCombinedVersionUnchanged(read, version)
      const answers = readProposalAnswers(ctx)
      const answeredIds = input.responses.flatMap(({key, stance}) => (stance ? key : []))
      const saveOrders = await prepareOrderRows(tx, read, input.orders, {answers, answeredIds})
      await recordOptionalLetter(tx, deps, read.unanswered, input)
      const findings = withLatestResponses(read.findings, await listConfirmedResponses(tx.db, read.engagement.id))
      await saveConclusionsAndReplies(tx, {...read, findings}, input)
      const texts = {summary: input.summary, rating: input.rating, version: read.report?.version ?? 0}
      await runActionsCollectingErrors(async (attempt) => {
        await attempt(() => saveEngagementReport(tx, read.engagement.id, texts, answers))
        await saveOrders(attempt)
      })
      const submission = {route: input.route, note: input.note, submittedOn: input.submittedOn}
      return input.propose ? proposeEngagementReport(tx, deps, read.engagement.id, submission) : null
    },
    redirect: (decisionId, {engagement}) =>
      decisionId ? proposal.redirect(decisionId) : engagementReportPath(engagement.id),
    flash: (decisionId) => (decisionId ? 'audit.said.proposed' : 'report.said.written'),
  })
}

/** Whether the agency objects to a finding, in an earlier response or in the letter on this form. */
const isObjection = (id: string, {responses = []}: Partial<Input<typeof fields>>, {unanswered}: Loaded): boolean =>
  !unanswered.some((it) => it.id === id && !awaitsAuditorReply(it)) ||
  responses.some(({key, stance}) => key === id && stance && stance !== 'agree')

/**
 * Lists the conclusion fields that are required but empty. A conclusion is required when the report is submitted, and a
 * saved conclusion cannot be cleared.
 */
function missingConclusions({propose, objectives = [], conclusion}: Partial<Input<typeof fields>>, read: Loaded) {
  const isNeeded = (record: {conclusion: string | null}) => propose || record.conclusion !== null
  return [
    ...objectives
      .filter((row) => row.conclusion === null && isNeeded(getRecordForFormRow(read.objectives, row.key)))
      .map(({key}) => rowField('conclusion', key)),
    ...(conclusion === null && !hasOneConclusion(read) && isNeeded(read.engagement) ? ['conclusion'] : []),
  ]
}

async function saveConclusionsAndReplies(tx: Tx, read: Loaded, input: Input<typeof fields>) {
  const {engagement, objectives, findings} = read
  const {id, version} = engagement
  const overall = hasOneConclusion(read) ? input.objectives[0]?.conclusion : input.conclusion
  if (overall && overall !== engagement.conclusion) await concludeEngagement(tx, id, {conclusion: overall, version})
  for (const {key, conclusion} of input.objectives) {
    const before = getRecordForFormRow(objectives, key)
    if (conclusion && conclusion !== before.conclusion)
      await changeObjective(tx, id, key, {conclusion, version: before.version})
  }
  for (const {key, reply} of input.replies) {
    const {response} = getRecordForFormRow(findings, key)
    if (reply && response && response.stance !== 'agree')
      await replyToAgencyResponse(tx, key, {reply, answer: response.id, version: response.version})
  }
}

async function buildSections(deps: Deps, read: Loaded, t: Translate) {
  const {engagement, report, findings, stored, objectives, blocks, proposes, sender, awaited} = read
  const links = awaited
    .filter((it) => it !== sender)
    .map(({agencyId, agencyName: agency}) => ({
      label: t('stage.link.responseOf', {agency}),
      href: responseLetterPath(engagement.id, agencyId),
    }))
  const isNamed = sender && (sender.agencyId !== engagement.agencyId || isAuditRound(read.file.agencies))
  const letter = {
    title: isNamed ? t('stage.section.letterOf', {agency: sender.agencyName}) : t('stage.section.letter'),
    fields: Object.keys(optionalLetterFields),
    note: t(sender ? 'stage.note.letter' : 'stage.note.lettersAwaited'),
    links,
  }
  return [
    ...(awaited.length > 0 ? [letter] : []),
    ...(await buildFindingFormSections(deps, findings, {parts: ['recommendation'], pathOf: findingPath}, t)),
    {title: t('report.orders.proposed'), fields: stored.map(({id}) => id)},
    {
      title: t('engagement.objective.many'),
      fields: [...objectives.map(({id}) => id), 'conclusion'],
      texts: objectives.map(({number, objective: text}) => ({label: t('stage.objective', {number}), text})),
    },
    {
      title: t('report.one'),
      fields: ['summary', 'rating'],
      links:
        proposes && report
          ? buildDraftDocumentLinks(
              t,
              engagementReportApprovalKey,
              engagement.id,
              `${engagementReportPath(engagement.id)}/print`,
            )
          : [],
    },
    {
      title: t('engagement.go.final-report'),
      fields: ['propose', 'route', 'note', 'submittedOn'],
      note: proposes ? null : t(blocks.length > 0 ? 'stage.note.blocked' : 'stage.note.headProposes'),
      links: blocks.map(({message, href}) => ({label: t(message.key, message.values), href})),
    },
  ]
}
