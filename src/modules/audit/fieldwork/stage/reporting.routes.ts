// The combined form for the conclusions, the replies to the agency's objections, the report with its orders, and its
// submission.
import type {Deps, Translate, Tx} from '#core'
import {buildSubmitForApprovalForm} from '#services/approvals'
import {readSetting} from '#services/settings'
import {type Ctx, field, type Input, type Routes, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {replyToAgencyResponse} from '../../follow-up/finding/answer/answer.actions.ts'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {awaitsAuditorReply} from '../../follow-up/finding/answer/answer.ts'
import {buildOfficeDefinedOptions} from '../../follow-up/finding/finding.fields.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {isFindingInFollowUp} from '../../follow-up/finding/follow-up/follow-up.ts'
import {changeObjective, concludeEngagement} from '../engagement/engagement.actions.ts'
import {listEngagementObjectives} from '../engagement/engagement.store.ts'
import {engagementPath} from '../engagement/engagement.ts'
import {
  proposeEngagementReport,
  removeReportOrder,
  saveEngagementReport,
  saveOrderProposedInReport,
} from '../report/report.actions.ts'
import {engagementReportFields, reportOrderFields, reportSubmittedOnField} from '../report/report.fields.ts'
import {engagementReportApproval} from '../report/report.paper.ts'
import {listEngagementReports, listReportOrders} from '../report/report.store.ts'
import {draftOrderFromFinding, engagementReportApprovalKey, engagementReportPath} from '../report/report.ts'
import {runActionsCollectingErrors} from './compose.ts'
import {buildFindingFormSections, withLatestResponses} from './finding-sections.ts'
import {listRemainingBlockers} from './next-step.page.ts'
import {
  assertCombinedVersionUnchanged,
  buildDraftDocumentLinks,
  calculateCombinedVersion,
  createEngagementStageForms,
  flattenRowValues,
  getRecordForFormRow,
  loadEngagementForStageForm,
  repeatFieldsPerRecord,
  requireEngagementState,
  sectionedFormView,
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

async function load(ctx: Ctx, deps: Deps) {
  const {engagement, file, leads} = await loadEngagementForStageForm(ctx, deps, 'work')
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
  const blocks = listRemainingBlockers('reporting', file, today)
  return {
    engagement,
    file,
    report,
    objectives,
    findings,
    stored,
    orders: stored.length > 0 ? stored : drafts,
    blocks,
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
    path: `${engagementPath(':id')}/reporting`,
    load: (ctx: Ctx) => load(ctx, deps),
    requireOpen: (read) => requireEngagementState(read, 'response'),
    fields,
    adapt: (read) => ({
      replies: repeatFieldsPerRecord(replyFields, read.findings.filter(awaitsAuditorReply)),
      orders: repeatFieldsPerRecord(draftFields, read.orders),
      objectives: repeatFieldsPerRecord(objectiveFields, read.objectives),
      ...(hasOneConclusion(read) && {conclusion: null}),
    }),
    widgets: async ({report, proposes}) => ({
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
    suggest: ({orders}) => ({
      ...flattenRowValues(orders, (order) => ({...order})),
      ...proposal.values(),
      propose: true,
    }),
    version: (read) => read.version,
    ...sectionedFormView((read: Loaded, t) => buildSections(deps, read, t)),
    check: ({replies = [], orders = [], ...input}, read) => [
      ...missingConclusions(input, read).map((name) => buildFieldError(name, 'form.required')),
      ...replies.flatMap(({key, reply}) =>
        input.propose && !reply ? buildFieldError(rowField('reply', key), 'form.required') : [],
      ),
      ...orders
        .filter(({what, byWhen}) => what && byWhen && byWhen < deps.clock.today())
        .map(({key}) => buildFieldError(rowField('byWhen', key), 'report.problem.past')),
    ],
    async run(tx, read, input, {version}) {
      requireEngagementState(read, 'response')
      assertCombinedVersionUnchanged(read, version)
      await saveConclusionsAndReplies(tx, read, input)
      await saveReportAndOrders(tx, read, input)
      const submission = {route: input.route, note: input.note, submittedOn: input.submittedOn}
      return input.propose ? proposeEngagementReport(tx, deps, read.engagement.id, submission) : null
    },
    redirect: (decisionId, {engagement}) =>
      decisionId ? proposal.redirect(decisionId) : engagementReportPath(engagement.id),
    flash: (decisionId) => (decisionId ? 'audit.said.proposed' : 'report.said.written'),
  })
}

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
    if (reply && response) await replyToAgencyResponse(tx, key, {reply, answer: response.id, version: response.version})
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
  const {engagement, report, findings, stored, objectives, blocks, proposes} = read
  return [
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
