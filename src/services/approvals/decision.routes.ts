import type {Deps} from '#core'
import {type Ctx, field, type Routes} from '#web'
import {recordAmendment} from './amendment.actions.ts'
import {recallRequest, sign} from './decision.actions.ts'
import {signatureFields} from './decision.fields.ts'
import {decisionsPath} from './decision.ts'
import {folderRoutes} from './folder.routes.ts'
import {inboxRoutes} from './inbox.routes.ts'
import {onPaperRoutes} from './on-paper.routes.ts'
import {showPrint} from './print.routes.ts'
import {mayRecall, requestForms, requestOf, requestPage, requestView, whileAllowed} from './request-forms.ts'
import {updateRequest} from './update.actions.ts'

const one = `${decisionsPath}/:id`

/** The pages of approval requests: reading, giving an opinion, deciding, recording a signature on paper, recalling. */
export function decisionRoutes(router: Routes, deps: Deps): void {
  inboxRoutes(router, deps)
  folderRoutes(router, deps)
  const form = requestForms(router, deps)
  form('signature', {
    path: one,
    postTo: `${one}/signature`,
    load: async (ctx) => ({decision: await requestOf(ctx, deps)}),
    fields: signatureFields,
    view: requestView,
    model: ({decision}, {state}, ctx) => requestPage(ctx, deps, decision, state),
    run: (tx, {decision}, input, {version}) => sign(tx, deps, decision.id, {...input, version}),
    flash: 'decision.said.signed',
  })
  onPaperRoutes(form, deps)
  form('recall', {
    ...whileAllowed(deps),
    path: `${one}/recall`,
    async load(ctx: Ctx) {
      const decision = await requestOf(ctx, deps)
      return {decision, allowed: mayRecall(decision)}
    },
    fields: {reason: field.textarea(2000, {label: 'decision.recall.reason'})},
    run: (tx, {decision}, {reason}, {version}) => recallRequest(tx, deps, decision.id, {reason, version}),
    flash: 'decision.said.recalled',
  })
  form('update', {
    postTo: `${one}/update`,
    load: async (ctx) => ({decision: await requestOf(ctx, deps)}),
    run: (tx, {decision}) => updateRequest(tx, deps, decision.id, 'open'),
    redirect: (location) => location,
  })
  form('amendment', {
    ...whileAllowed(deps),
    path: `${one}/amendment`,
    async load(ctx: Ctx) {
      const decision = await requestOf(ctx, deps)
      return {decision, allowed: decision.isOwn && Boolean(decision.toAmendSince)}
    },
    fields: {reason: field.textarea(2000, {label: 'decision.amendment.reason', rows: 3})},
    run: (tx, {decision}, {reason}) => recordAmendment(tx, deps, decision.id, reason),
  })
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
}
