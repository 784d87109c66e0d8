// The combined form for the conclusions, the replies to the agency's objections, the report with its orders, and its
// submission.
import type {Deps, Translate, Tx} from '#core'
import {proposalFor} from '#services/approvals'
import {readSetting} from '#services/settings'
import {type Ctx, field, type Input, type Routes, rowField} from '#web'
import {problemAt} from '#web/fields'
import {replyToAnswer} from '../../follow-up/finding/answer/answer.actions.ts'
import {answersIn} from '../../follow-up/finding/answer/answer.store.ts'
import {awaitsReply} from '../../follow-up/finding/answer/answer.ts'
import {wordOptions} from '../../follow-up/finding/finding.fields.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {isFollowedUp} from '../../follow-up/finding/follow-up/follow-up.ts'
import {changeObjective, concludeEngagement} from '../engagement/engagement.actions.ts'
import {objectivesOf} from '../engagement/engagement.store.ts'
import {engagementPath} from '../engagement/engagement.ts'
import {proposeReport, putOrder, removeOrder, writeReport} from '../report/report.actions.ts'
import {orderFields, reportFields, submittedOn} from '../report/report.fields.ts'
import {reportApproval} from '../report/report.paper.ts'
import {ordersOf, reportsOf} from '../report/report.store.ts'
import {draftedOrder, reportMatter, reportPath} from '../report/report.ts'
import {compose} from './compose.ts'
import {findingSections, withResponses} from './finding-sections.ts'
import {blocksBeside} from './next-step.page.ts'
import {
  byRow,
  draftLinks,
  inSections,
  jointVersion,
  loadStage,
  numberedRows,
  recordOf,
  requireSeen,
  requireState,
  stageForms,
} from './stage-form.ts'

const forReport = {optional: true, neededWhen: 'stage.needed.report'} as const
const replyFields = {reply: field.prose(8000, {label: 'answer.reply', help: 'answer.replyHelp', ...forReport})}
const objectiveFields = {
  conclusion: field.textarea(4000, {label: 'stage.field.objectiveConclusion', rows: 3, ...forReport}),
}
const draftFields = {
  what: field.prose(4000, {label: 'stage.field.order', help: 'stage.help.order', optional: true}),
  byWhen: orderFields.byWhen,
}
const proposal = proposalFor(reportApproval.routes, 'audit.propose', {help: 'audit.propose.noteHelp', rows: 2})

const fields = {
  replies: numberedRows(replyFields),
  orders: numberedRows(draftFields),
  objectives: numberedRows(objectiveFields),
  conclusion: field.prose(8000, {label: 'engagement.conclusion', ...forReport}),
  ...reportFields,
  propose: field.checkbox({help: true}),
  route: proposal.fields.route,
  note: proposal.fields.note,
  submittedOn,
}

type Loaded = Awaited<ReturnType<typeof load>>

const counted = <Row>(rows: Row[]) => rows.map((row, at) => ({...row, number: at + 1}))

async function load(ctx: Ctx, deps: Deps) {
  const {engagement, file, leads} = await loadStage(ctx, deps, 'work')
  const today = deps.clock.today()
  const [report] = await reportsOf(deps.db, engagement.id)
  const objectives = counted(await objectivesOf(deps.db, engagement.id))
  const findings = withResponses(file.findings.filter(isFollowedUp), await answersIn(deps.db, engagement.id))
  const stored = counted(report ? await ordersOf(deps.db, report.id) : [])
  const drafts = findings.map((it) => ({id: it.id, number: it.number, ...draftedOrder(it, it.response, today)}))
  const blocks = blocksBeside('reporting', file, today)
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
    version: jointVersion(engagement.version, report?.version, objectives, findings, stored),
  }
}

/**
 * Whether the conclusion on the only objective also serves as the overall conclusion. False if the two were written
 * separately.
 */
const hasOneConclusion = ({objectives, engagement: {conclusion}}: Loaded): boolean =>
  objectives.length === 1 && (conclusion === null || conclusion === objectives[0]?.conclusion)

export function reportingRoutes(router: Routes, deps: Deps): void {
  stageForms(router, deps)('reporting', {
    path: `${engagementPath(':id')}/reporting`,
    load: (ctx: Ctx) => load(ctx, deps),
    requireOpen: (read) => requireState(read, 'response'),
    fields,
    adapt: (read) => ({
      replies: numberedRows(replyFields, read.findings.filter(awaitsReply)),
      orders: numberedRows(draftFields, read.orders),
      objectives: numberedRows(objectiveFields, read.objectives),
      ...(hasOneConclusion(read) && {conclusion: null}),
    }),
    widgets: async ({report, proposes}) => ({
      summary: {rows: 6},
      rating: {options: wordOptions(await readSetting(deps.db, 'audit.ratings', deps.clock.today()), report?.rating)},
      ...(!proposes && {propose: null, route: null, note: null, submittedOn: null}),
    }),
    values: ({engagement, report, objectives, stored}) => ({
      ...report,
      conclusion: engagement.conclusion,
      ...byRow([...objectives, ...stored], (row) => ({...row})),
    }),
    suggest: ({orders}) => ({...byRow(orders, (order) => ({...order})), ...proposal.values(), propose: true}),
    version: (read) => read.version,
    ...inSections((read: Loaded, t) => sectionsOf(deps, read, t)),
    check: ({replies = [], orders = [], ...input}, read) => [
      ...missingConclusions(input, read).map((name) => problemAt(name, 'form.required')),
      ...replies.flatMap(({key, reply}) =>
        input.propose && !reply ? problemAt(rowField('reply', key), 'form.required') : [],
      ),
      ...orders
        .filter(({what, byWhen}) => what && byWhen && byWhen < deps.clock.today())
        .map(({key}) => problemAt(rowField('byWhen', key), 'report.problem.past')),
    ],
    async run(tx, read, input, {version}) {
      requireState(read, 'response')
      requireSeen(read, version)
      await conclude(tx, read, input)
      await write(tx, read, input)
      const submission = {route: input.route, note: input.note, submittedOn: input.submittedOn}
      return input.propose ? proposeReport(tx, deps, read.engagement.id, submission) : null
    },
    redirect: (decisionId, {engagement}) => (decisionId ? proposal.redirect(decisionId) : reportPath(engagement.id)),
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
      .filter((row) => row.conclusion === null && isNeeded(recordOf(read.objectives, row.key)))
      .map(({key}) => rowField('conclusion', key)),
    ...(conclusion === null && !hasOneConclusion(read) && isNeeded(read.engagement) ? ['conclusion'] : []),
  ]
}

async function conclude(tx: Tx, read: Loaded, input: Input<typeof fields>) {
  const {engagement, objectives, findings} = read
  const {id, version} = engagement
  const overall = hasOneConclusion(read) ? input.objectives[0]?.conclusion : input.conclusion
  if (overall && overall !== engagement.conclusion) await concludeEngagement(tx, id, {conclusion: overall, version})
  for (const {key, conclusion} of input.objectives) {
    const before = recordOf(objectives, key)
    if (conclusion && conclusion !== before.conclusion)
      await changeObjective(tx, id, key, {conclusion, version: before.version})
  }
  for (const {key, reply} of input.replies) {
    const {response} = recordOf(findings, key)
    if (reply && response) await replyToAnswer(tx, key, {reply, answer: response.id, version: response.version})
  }
}

const write = (tx: Tx, {engagement: {id}, report, orders, stored}: Loaded, input: Input<typeof fields>) =>
  compose(async (attempt) => {
    const {summary, rating} = input
    await attempt(() => writeReport(tx, id, {summary, rating, version: report?.version ?? 0}))
    for (const {key, what, byWhen} of input.orders) {
      const before = stored.find((order) => order.id === key)
      if (what === null && before) await removeOrder(tx, id, key)
      if (what === null || (what === before?.what && byWhen === before.byWhen)) continue
      const {agencyId, findings} = recordOf(orders, key)
      await attempt(
        () => putOrder(tx, id, {agencyId, findings, what, byWhen}, before?.id ?? null),
        () => rowField('what', key),
      )
    }
  })

async function sectionsOf(deps: Deps, read: Loaded, t: Translate) {
  const {engagement, report, findings, stored, objectives, blocks, proposes} = read
  return [
    ...(await findingSections(deps, findings, {parts: ['recommendation'], pathOf: findingPath}, t)),
    {title: t('report.orders.proposed'), fields: stored.map(({id}) => id)},
    {
      title: t('engagement.objective.many'),
      fields: [...objectives.map(({id}) => id), 'conclusion'],
      texts: objectives.map(({number, objective: text}) => ({label: t('stage.objective', {number}), text})),
    },
    {
      title: t('report.one'),
      fields: ['summary', 'rating'],
      links: proposes && report ? draftLinks(t, reportMatter, engagement.id, `${reportPath(engagement.id)}/print`) : [],
    },
    {
      title: t('engagement.go.final-report'),
      fields: ['propose', 'route', 'note', 'submittedOn'],
      note: proposes ? null : t(blocks.length > 0 ? 'stage.note.blocked' : 'stage.note.headProposes'),
      links: blocks.map(({message, href}) => ({label: t(message.key, message.values), href})),
    },
  ]
}
