// The forms that write a report and its orders, and send it up.

import {type Action, can, type Deps, type Translate} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {readSetting} from '#services/settings'
import {type Ctx, correctionReason, formGroup, type Routes, translatorFor} from '#web'
import {agencies, agencyOptions} from '../../agencies.ts'
import {answersIn} from '../../follow-up/finding/answer/answer.store.ts'
import {wordOptions} from '../../follow-up/finding/finding.fields.ts'
import {findingName} from '../../follow-up/finding/finding.page.ts'
import {findingsOf} from '../../follow-up/finding/finding.store.ts'
import {isFollowedUp} from '../../follow-up/finding/follow-up/follow-up.ts'
import {auditProposal} from '../../paper-refs.ts'
import type {EngagementReportTable} from '../../tables.ts'
import {isReportedOnPaper} from '../engagement/at-report.ts'
import {isConsulting} from '../engagement/engagement.ts'
import {inspectedEngagement} from '../team/inspected.ts'
import {recordWrittenDay} from './order.actions.ts'
import {dropRevision, proposeReport, putOrder, removeOrder, reviseReport, writeReport} from './report.actions.ts'
import {orderFields, reportFields, writtenDayFields} from './report.fields.ts'
import {crumbsTo} from './report.page.ts'
import {reportApproval} from './report.paper.ts'
import {ordersOf, reportsOf} from './report.store.ts'
import {draftedOrder, isAbout, reportPath} from './report.ts'

const one = reportPath(':id')

type Reported = Awaited<ReturnType<typeof withReport>>

const page = ({title}: Reported) => ({lead: title})

function requireDraft({report, atReport}: Reported): void {
  if (isReportedOnPaper({atReport}) || (report && report.state !== 'draft')) throw conflict('report.problem.notADraft')
}

export function reportFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'report',
    keyOf: (name) => `report.${name}`,
    load: (ctx) => withReport(ctx, deps, 'work'),
    above: (engagement, t) => [...crumbsTo(engagement, t), {label: t('report.one'), href: reportPath(engagement.id)}],
  })
  form('write', {
    path: `${one}/edit`,
    requireOpen: requireDraft,
    fields: reportFields,
    async widgets(engagement) {
      if (isConsulting(engagement)) return {rating: null}
      const ratings = await readSetting(deps.db, 'audit.ratings', deps.clock.today())
      return {rating: {options: wordOptions(ratings, engagement.report?.rating)}}
    },
    values: ({report}) => report,
    version: ({report}) => report?.version ?? 0,
    page,
    view: 'audit/finding/form',
    async model(_, shown, ctx) {
      const theirs = shown.state.detail.theirs as EngagementReportTable | undefined
      return {...(await shown.page()), theirs: theirs ? textsOf(theirs, translatorFor(ctx)) : null}
    },
    run: (tx, {id}, input, {version}) => writeReport(tx, id, {...input, version}),
    flash: 'report.said.written',
  })
  for (const [name, path, postTo] of [
    ['order', 'orders/new', 'orders'],
    ['orderEdit', 'orders/:order/edit', 'orders/:order/edit'],
  ] as const)
    form(name, {
      path: `${one}/${path}`,
      postTo: `${one}/${postTo}`,
      load: (ctx) => withOrder(ctx, deps),
      requireOpen(engagement) {
        requireDraft(engagement)
        if (!engagement.report)
          throw conflict('report.problem.notWritten', {remedy: {label: 'report.one', href: reportPath(engagement.id)}})
      },
      fields: orderFields,
      widgets: async ({id, order}, t, ctx) => ({
        findings: await findingChoices(deps, id, t),
        agencyId: {options: agencyOptions(await agencies(deps.db, ctx.state.caller.ability), order?.agencyId ?? null)},
      }),
      values: ({order, agencyId}) => order ?? {agencyId},
      suggest: ({id, report, order}) => (report && !order ? nextOrder(deps, id, report.id) : null),
      page,
      run: (tx, {id}, input, {ctx}) => putOrder(tx, id, input, ctx.params.order ?? null),
      flash: 'report.said.order',
    })
  form('writtenDay', {
    path: `${one}/orders/:order/day`,
    load: (ctx) => withOrder(ctx, deps, 'propose'),
    requireOpen({report}) {
      if (report?.state !== 'ordered') throw conflict('report.problem.notOrdered')
    },
    fields: writtenDayFields,
    values: ({order, report}) => ({writtenDay: order?.writtenDay, reason: report?.governorWords}),
    page: ({order}) => ({lead: order?.what ?? ''}),
    run: (tx, {id}, input, {param}) => recordWrittenDay(tx, id, param('order'), input),
  })
  form('removeOrder', {
    postTo: `${one}/orders/:order/removal`,
    run: (tx, {id}, _, {param}) => removeOrder(tx, id, param('order')),
    flash: 'report.said.orderRemoved',
  })
  for (const [name, path, action] of [
    ['revision', 'revision', reviseReport],
    ['revisionDrop', 'revision/removal', dropRevision],
  ] as const)
    form(name, {
      path: `${one}/${path}`,
      load: (ctx) => withReport(ctx, deps, 'propose'),
      fields: {reason: correctionReason},
      run: (tx, {id}, {reason}) => action(tx, id, reason),
    })
  form('proposal', {
    path: `${one}/proposal`,
    load: (ctx) => withReport(ctx, deps, 'propose'),
    ...auditProposal(reportApproval.routes, (_, t) => t('report.one')),
    run: (tx, {id}, input) => proposeReport(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
}

const textsOf = ({summary, rating}: EngagementReportTable, t: Translate) => [
  {label: t('report.summary'), text: summary},
  ...(rating ? [{label: t('report.rating'), text: rating}] : []),
]

/** The engagement with the latest edition of its report, for those who may do this with it. */
async function withReport(ctx: Ctx, deps: Deps, action: Action<'Engagement'>) {
  const engagement = await inspectedEngagement(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Engagement', engagement)) throw forbidden()
  return {...engagement, report: (await reportsOf(deps.db, engagement.id)).at(0)}
}

async function withOrder(ctx: Ctx, deps: Deps, action: Action<'Engagement'> = 'work') {
  const engagement = await withReport(ctx, deps, action)
  if (!engagement.report || !ctx.params.order) return {...engagement, order: null}
  const order = (await ordersOf(deps.db, engagement.report.id)).find(({id}) => id === ctx.params.order)
  if (!order) throw notFound()
  return {...engagement, order}
}

async function findingChoices({db}: Deps, engagementId: string, t: Translate) {
  const options = (await findingsOf(db, engagementId)).map((row) => ({value: row.id, label: findingName(row, t)}))
  return options.length > 0 ? {options} : null
}

/** For the first finding that has none. */
async function nextOrder({db, clock}: Deps, engagementId: string, reportId: string) {
  const orders = await ordersOf(db, reportId)
  const finding = (await findingsOf(db, engagementId))
    .filter(isFollowedUp)
    .find((row) => row.recommendation && !orders.some((order) => isAbout(order, row)))
  if (!finding) return null
  const response = (await answersIn(db, engagementId)).findLast(({findingId}) => findingId === finding.id)
  return draftedOrder(finding, response ?? null, clock.today())
}
