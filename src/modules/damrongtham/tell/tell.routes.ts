import type {Deps} from '#core'
import {portalRoutes, secretFiles} from '#services/portal'
import {type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {listsOn} from '../lists.ts'
import {isUnknown} from '../matter/petitioner.ts'
import {publicManualRoutes} from '../permission/manual.routes.ts'
import {thai} from '../telling/telling.ts'
import {addToMatter, answer, sendMatter} from './tell.actions.ts'
import {progressPage, tellPage} from './tell.page.ts'
import {tellPortal} from './tell.portal.ts'
import {matterByReceipt} from './tell.store.ts'
import {answerInput, petitionerProblems, tellInput, textInput} from './tell.ts'

export function tellRoutes(router: Routes, deps: Deps): void {
  // these are read also while the portal is closed
  publicManualRoutes(router, deps)
  portalRoutes(router, deps, {
    portal: tellPortal,
    area: 'tell',
    async showForm(ctx, formState, ticket) {
      show(
        ctx,
        deps,
        'damrongtham/tell/form',
        await tellPage(deps, ticket, formState, translatorFor(ctx)),
        formState.status,
      )
    },
    async readLetter({state: {body}}) {
      const told = readForm(tellInput(await listsOn(deps.db, deps.clock.today())), body, petitionerProblems(body))
      return (tx) => sendMatter(tx, deps, told)
    },
    senderOf: matterByReceipt,
    async showProgress(ctx, following, sent) {
      const page = await progressPage(deps, following, sent, translatorFor(ctx))
      show(ctx, deps, 'damrongtham/tell/progress', page, sent.formState.status)
    },
    forms: {
      words({state}, {id}) {
        const {words: text} = readForm(textInput, state.body)
        return {keep: (tx) => addToMatter(tx, deps, id, text), flash: {key: 'door.said.words'}}
      },
      helped({state}, {id}) {
        const input = readForm(answerInput, state.body)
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
