import type {Deps} from '#core'
import {conflict} from '#lib'
import {buildDraftLinksNotice, signedOriginalFields} from '#services/documents'
import type {Routes} from '#web'
import {orderPath} from '../order.ts'
import {orderForms} from '../order-forms.ts'
import {orderDocumentTemplate} from '../paper/paper.page.ts'
import {completeSignerChanges, reopenOrderForSignerChanges} from './signer-changes.actions.ts'
import {
  findApprovalAwaitingCorrection,
  findSignerChangesBlocker,
  signerChangesCompletionPath,
  signerChangesPath,
} from './signer-changes.ts'

export function signerChangesRoutes(router: Routes, deps: Deps): void {
  const form = orderForms(router, deps)
  form('signerChanges', {
    path: signerChangesPath(':id'),
    async requireOpen(order) {
      const obstacle = await findSignerChangesBlocker(deps.db, order)
      if (obstacle) throw conflict(obstacle)
    },
    run: (tx, {id}) => reopenOrderForSignerChanges(tx, id),
  })
  form('signerChangesCompletion', {
    path: signerChangesCompletionPath(':id'),
    async requireOpen(order) {
      if (!(await findApprovalAwaitingCorrection(deps.db, order))) throw conflict('order.signerChanges.notBegun')
    },
    fields: {scan: signedOriginalFields.scan},
    widgets: () => ({scan: {help: 'order.signerChangesCompletion.scanHelp'}}),
    async page(order, t) {
      const approval = await findApprovalAwaitingCorrection(deps.db, order)
      if (!approval) return {}
      return {
        lead: `${t('order.signerChangesCompletion.lead')} ${t('order.signerChangesCompletion.signature', approval)}`,
        callout: buildDraftLinksNotice(t, orderDocumentTemplate.name, order.id, `${orderPath(order.id)}/print`),
      }
    },
    run: (tx, {id}, {scan}) => completeSignerChanges(tx, deps, id, scan),
    redirect: (_, {id}) => `${orderPath(id)}/issue`,
  })
}
