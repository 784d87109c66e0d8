import type {Deps} from '#core'
import {portalRoutes, secretFiles} from '#services/portal'
import {parseFields, type Routes, show, translatorFor} from '#web'
import {listsOn} from '../lists.ts'
import {isUnknown} from '../matter/petitioner.ts'
import {publicManualRoutes} from '../permission/manual.routes.ts'
import {thai} from '../telling/telling.ts'
import {addToMatter, answer, sendMatter} from './tell.actions.ts'
import {formDetails, progressPage} from './tell.page.ts'
import {tellPortal} from './tell.portal.ts'
import {matterByReceipt} from './tell.store.ts'
import {additionFields, answerFields, petitionerProblems, placeField, tellFields} from './tell.ts'

export function tellRoutes(router: Routes, deps: Deps): void {
  // these are read also while the portal is closed
  publicManualRoutes(router, deps)
  portalRoutes(router, deps, {
    portal: tellPortal,
    area: 'tell',
    letter: {
      view: 'damrongtham/tell/form',
      details: () => formDetails(deps),
      fields: tellFields,
      adapt: async () => ({place: placeField((await listsOn(deps.db, deps.clock.today())).places)}),
      values: () => ({replyWay: 'page'}),
      check: petitionerProblems,
      send: (tx, input) => sendMatter(tx, deps, input),
    },
    senderOf: matterByReceipt,
    async showProgress(ctx, following, sent) {
      const page = await progressPage(deps, following, sent, translatorFor(ctx))
      show(ctx, deps, 'damrongtham/tell/progress', page, sent.formState.status)
    },
    forms: {
      words({state}, {id}) {
        const {words: text} = parseFields(additionFields, state.body)
        return {keep: (tx) => addToMatter(tx, deps, id, text), flash: {key: 'door.said.words'}}
      },
      helped({state}, {id}) {
        const input = parseFields(answerFields, state.body)
        return {keep: (tx) => answer(tx, deps, id, input), flash: {key: 'tell.thanks'}}
      },
    },
    files({state}, sender, sent) {
      const values = {count: sent.length}
      const {files, flash} = isUnknown(sender)
        ? secretFiles(state.body, sent)
        : {files: sent, flash: {key: 'door.said.files', values}}
      return {keep: (tx) => addToMatter(tx, deps, sender.id, thai('tell.sentFiles', values), files), flash}
    },
  })
}
