// A complainant sends his letter; with his receipt code he reads how far the matter is, and adds to it.
import {z} from 'zod'
import type {Deps} from '#core'
import {portalRoutes, secretFiles} from '#services/portal'
import {readSetting} from '#services/settings'
import {type Routes, show, translatorFor} from '#web'
import {readForm, requiredText} from '#web/fields'
import {complainantByReceipt} from '../complainant/complainant.store.ts'
import {letterInput, longest, signatureProblems} from '../complaint/letter.ts'
import {addToComplaint, sendLetter} from './report.actions.ts'
import {progressPage, reportPage} from './report.page.ts'
import {reportPortal} from './report.portal.ts'

const textInput = z.object({words: requiredText(longest), named: letterInput.shape.named})

export function reportRoutes(router: Routes, deps: Deps): void {
  portalRoutes(router, deps, {
    portal: reportPortal,
    area: 'publicReport',
    async showForm(ctx, formState, ticket) {
      const office = await readSetting(deps.db, 'office.name', deps.clock.today())
      show(
        ctx,
        deps,
        'integrity/report/form',
        reportPage(office, ticket, formState, translatorFor(ctx)),
        formState.status,
      )
    },
    async readLetter({state: {body}}) {
      const letter = readForm(letterInput, body, signatureProblems(body))
      return (tx) => sendLetter(tx, deps, letter)
    },
    senderOf: complainantByReceipt,
    async showProgress(ctx, following, sent) {
      const page = await progressPage(deps, following, sent, deps.clock.today(), translatorFor(ctx))
      show(ctx, deps, 'integrity/report/progress', page, sent.formState.status)
    },
    forms: {
      words({state}, sender) {
        const addition = readForm(textInput, state.body)
        return {keep: (tx) => addToComplaint(tx, deps, sender, addition), flash: {key: 'door.said.words'}}
      },
    },
    files({state}, sender, sent) {
      const {files, flash} = secretFiles(state.body, sent)
      return {keep: (tx) => addToComplaint(tx, deps, sender, {files}), flash}
    },
  })
}
