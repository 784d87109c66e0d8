// A complainant sends his letter; with his receipt code he reads how far the matter is, and adds to it.

import type {Deps} from '#core'
import {portalRoutes, secretFiles} from '#services/portal'
import {readSetting} from '#services/settings'
import {parseFields, type Routes, show, translatorFor} from '#web'
import {complainantByReceipt} from '../complainant/complainant.store.ts'
import {letterFields, signatureProblems} from '../complaint/letter.ts'
import {readerWarning} from '../docket/readers.store.ts'
import {addToComplaint, sendLetter} from './report.actions.ts'
import {additionFields} from './report.fields.ts'
import {progressPage} from './report.page.ts'
import {reportPortal} from './report.portal.ts'

export function reportRoutes(router: Routes, deps: Deps): void {
  const warning = () => readerWarning(deps.db, deps.clock.today())
  portalRoutes(router, deps, {
    portal: reportPortal,
    area: 'publicReport',
    letter: {
      view: 'integrity/report/form',
      details: async () => ({
        office: await readSetting(deps.db, 'office.name', deps.clock.today()),
        noReader: await warning(),
      }),
      fields: letterFields,
      widgets: async () => ({
        nationalId: null,
        ...(!(await warning()) && {named: {help: 'publicReport.namedHelp'}}),
      }),
      check: signatureProblems,
      send: (tx, letter) => sendLetter(tx, deps, letter),
    },
    senderOf: complainantByReceipt,
    async showProgress(ctx, following, sent) {
      const page = await progressPage(deps, following, sent, deps.clock.today(), translatorFor(ctx))
      show(ctx, deps, 'integrity/report/progress', page, sent.formState.status)
    },
    forms: {
      words({state}, sender) {
        const addition = parseFields(additionFields, state.body)
        return {keep: (tx) => addToComplaint(tx, deps, sender, addition), flash: {key: 'door.said.words'}}
      },
    },
    files({state}, sender, sent) {
      const {files, flash} = secretFiles(state.body, sent)
      return {keep: (tx) => addToComplaint(tx, deps, sender, {files}), flash}
    },
  })
}
