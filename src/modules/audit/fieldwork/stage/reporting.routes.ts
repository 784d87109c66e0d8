// The combined form for the agency's letter, the replies to its objections, the conclusions, the report with its orders,
// and its submission.
import {can, type Deps, type Translate, type Tx} from '#core'
import {buildSubmitForApprovalForm} from '#services/approvals'
import {readSetting} from '#services/settings'
import {createSignerWidgets} from '#services/signatures'
import type {Day} from '#thai'
import {type Ctx, field, type Input, type Routes, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {replyToAgencyResponse} from '../../follow-up/finding/answer/answer.actions.ts'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {awaitsAuditorReply} from '../../follow-up/finding/answer/answer.ts'
import {buildOfficeDefinedOptions} from '../../follow-up/finding/finding.fields.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {awaitsAgencyResponse, isFindingInFollowUp} from '../../follow-up/finding/follow-up/follow-up.ts'
import {changeObjective, concludeEngagement} from '../engagement/engagement.actions.ts'
import {listEngagementObjectives} from '../engagement/engagement.store.ts'
import {
  proposeEngagementReport,
  removeReportOrder,
  saveEngagementReport,
  saveOrderProposedInReport,
} from '../report/report.actions.ts'
import {engagementReportFields, reportOrderFields, reportSubmittedOnField} from '../report/report.fields.ts'
import {engagementReportApproval} from '../report/report.paper.ts'
import {listEngagementReports, listReportOrders} from '../report/report.store.ts'
import {
  draftOrderFromFinding,
  engagementReportApprovalKey,
  engagementReportPath,
  proposeReportSummary,
} from '../report/report.ts'
import {runActionsCollectingErrors} from './compose.ts'
import {buildFindingFormSections, withLatestResponses} from './finding-sections.ts'
import {listRemainingBlockers} from './next-step.page.ts'
import {
  listUnansweredFindings,
  optionalLetterFields,
  optionalLetterRowFields,
  recordOptionalLetter,
  validateOptionalLetter,
} from './response-letter.ts'
import {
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
const draftFields = {
  what: field.prose(4000, {label: 'stage.field.order', help: 'stage.help.order', optional: true}),
  byWhen: reportOrderFields.byWhen,
}
const proposal = buildSubmitForApprovalForm(engagementReportApproval.routes, 'audit.propose', {
  help: 'audit.propose.noteHelp',
  rows: 2,
})

const fields = {
  ...optionalLetterFields,
  responses: repeatFieldsPerRecord(optionalLetterRowFields),
  replies: repeatFieldsPerRecord(replyFields),
  orders: repeatFieldsPerRecord(draftFields),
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
  const findings = withLatestResponses(
    file.findings.filter(isFindingInFollowUp),
    await listConfirmedResponses(deps.db, engagement.id),
  )
  const stored = withNumbers(report ? await listReportOrders(deps.db, report.id) : [])
  const drafts = findings.map((it) => ({
    id: it.id,
    number: it.number,
    ...draftOrderFromFinding(it, it.response, today),
  }))
  const recordsLetters = can(ctx.state.caller.ability, 'follow-up', 'Finding', engagement)
  const unanswered = recordsLetters ? listUnansweredFindings(file) : []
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
    orders: stored.length > 0 ? stored : drafts,
    blocks,
    unanswered,
    awaitsLetter: unanswered.some((it) => awaitsAgencyResponse(it, it.answerDueOn ?? engagement.responseDueOn, today)),
    proposes: leads && blocks.length === 0,
    version: calculateCombinedVersion(engagement.version, report?.version, objectives, findings, stored),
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
      orders: repeatFieldsPerRecord(draftFields, read.orders),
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
      ...flattenRowValues([...objectives, ...stored], (row) => ({...row})),
    }),
    suggest: ({orders, report, findings}) => ({
      ...(!report && {summary: proposeReportSummary(findings)}),
      ...flattenRowValues(orders, (order) => ({...order})),
      ...proposal.values(),
      propose: true,
    }),
    version: (read) => read.version,
    ...sectionedFormView((read: Loaded, t) => buildSections(deps, read, t)),
    check: ({replies = [], orders = [], ...input}, read) => [
      ...validateOptionalLetter(input, Boolean(input.propose) && read.awaitsLetter, deps.clock.today()),
      ...missingConclusions(input, read).map((name) => buildFieldError(name, 'form.required')),
      ...replies.flatMap(({key, reply}) =>
        input.propose && !reply && isObjection(key, input, read)
          ? buildFieldError(rowField('reply', key), 'form.required')
          : [],
      ),
      ...orders
        .filter(({what, byWhen}) => what && byWhen && byWhen < deps.clock.today())
        .map(({key}) => buildFieldError(rowField('byWhen', key), 'report.problem.past')),
    ],
    async run(tx, read, input, {version}) {
      requireEngagementState(read, 'response')
      assertCombinedVersionUnchanged(read, version)
      await recordOptionalLetter(tx, deps, read.unanswered, input)
      const findings = withLatestResponses(read.findings, await listConfirmedResponses(tx.db, read.engagement.id))
      await saveConclusionsAndReplies(tx, {...read, findings}, input)
      await saveReportAndOrders(tx, read, {
        ...input,
        orders: redraftUntouchedOrders(input.orders, read, findings, tx.today),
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

/** An order that is still as it was proposed takes the responsible person from the letter on the same form. */
const redraftUntouchedOrders = (
  orders: Input<typeof fields>['orders'],
  read: Loaded,
  findings: Loaded['findings'],
  today: Day,
) =>
  orders.map((order) => {
    const finding = findings.find(({id}) => id === order.key)
    const isUntouched =
      order.what?.replaceAll('\r\n', '\n') === getRecordForFormRow(read.orders, order.key).what.replaceAll('\r\n', '\n')
    return finding && isUntouched
      ? {...order, what: draftOrderFromFinding(finding, finding.response, today).what}
      : order
  })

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

const saveReportAndOrders = (tx: Tx, {engagement: {id}, report, orders, stored}: Loaded, input: Input<typeof fields>) =>
  runActionsCollectingErrors(async (attempt) => {
    const {summary, rating} = input
    await attempt(() => saveEngagementReport(tx, id, {summary, rating, version: report?.version ?? 0}))
    for (const {key, what, byWhen} of input.orders) {
      const before = stored.find((order) => order.id === key)
      if (what === null && before) await removeReportOrder(tx, id, key)
      if (what === null || (what === before?.what && byWhen === before.byWhen)) continue
      const {agencyId, findings} = getRecordForFormRow(orders, key)
      await attempt(
        () => saveOrderProposedInReport(tx, id, {agencyId, findings, what, byWhen}, before?.id ?? null),
        () => rowField('what', key),
      )
    }
  })

async function buildSections(deps: Deps, read: Loaded, t: Translate) {
  const {engagement, report, findings, stored, objectives, blocks, proposes, unanswered} = read
  const letter = {
    title: t('stage.section.letter'),
    fields: Object.keys(optionalLetterFields),
    note: t('stage.note.letter'),
  }
  return [
    ...(unanswered.length > 0 ? [letter] : []),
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
