import type {Parts} from '#core'
import {doorRoutes, secretFiles} from '#services/portal'
import {type Routes, show, wordsFor} from '#web'
import {readForm} from '#web/fields'
import {listsOn} from '../lists.ts'
import {isUnknown} from '../matter/petitioner.ts'
import {publicManualRoutes} from '../permission/manual.routes.ts'
import {thai} from '../telling/telling.ts'
import {addToMatter, answer, sendMatter} from './tell.actions.ts'
import {tellDoor} from './tell.door.ts'
import {progressPage, tellPage} from './tell.page.ts'
import {matterByReceipt} from './tell.store.ts'
import {answerInput, petitionerProblems, tellInput, wordsInput} from './tell.ts'

export function tellRoutes(router: Routes, parts: Parts): void {
  // these are read also while the door is closed
  publicManualRoutes(router, parts)
  doorRoutes(router, parts, {
    door: tellDoor,
    area: 'tell',
    async showForm(ctx, given, ticket) {
      show(ctx, parts, 'damrongtham/tell/form', await tellPage(parts, ticket, given, wordsFor(ctx)), given.status)
    },
    async readLetter({state: {body}}) {
      const told = readForm(tellInput(await listsOn(parts.db, parts.clock.today())), body, petitionerProblems(body))
      return (work) => sendMatter(work, parts, told)
    },
    senderOf: matterByReceipt,
    async showProgress(ctx, following, sent) {
      const page = await progressPage(parts, following, sent, wordsFor(ctx))
      show(ctx, parts, 'damrongtham/tell/progress', page, sent.given.status)
    },
    forms: {
      words({state}, {id}) {
        const {words} = readForm(wordsInput, state.body)
        return {keep: (work) => addToMatter(work, parts, id, words), said: {key: 'door.said.words'}}
      },
      helped({state}, {id}) {
        const given = readForm(answerInput, state.body)
        return {keep: (work) => answer(work, parts, id, given), said: {key: 'tell.thanks'}}
      },
    },
    files({state}, sender, sent) {
      const values = {count: sent.length}
      const {files, said} = isUnknown(sender)
        ? secretFiles(state.body, sent)
        : {files: sent, said: {key: 'door.said.files', values}}
      return {keep: (work) => addToMatter(work, parts, sender.id, thai('tell.sentFiles', values), files), said}
    },
  })
}
