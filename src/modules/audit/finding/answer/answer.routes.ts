import {can, type Deps} from '#core'
import {conflict, forbidden} from '#lib'
import {filesForMany} from '#services/files'
import {type Ctx, changing, type FieldDefinition, formRoute, type Given, type Routes, show, wordsFor} from '#web'
import {readForm} from '#web/fields'
import {findingStepPage} from '../finding.page.ts'
import {findingOf} from '../finding.routes.ts'
import {findingPath, findingsPath} from '../finding.ts'
import {responsesOf} from '../follow-up/follow-up.store.ts'
import {replyToAnswer} from './answer.actions.ts'
import {shownAnswer} from './answer.page.ts'
import {answerFiles, isConfirmed, replyGiven} from './answer.ts'

const change = changing(findingOf, findingPath)

/** The auditors' reply to the answer of an agency. */
export function replyRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${findingsPath}/:id/reply`,
    show: (ctx, given) => showReply(ctx, deps, given),
    submit: (ctx) =>
      change(ctx, deps, 'answer.said.replied', (tx, id) => replyToAnswer(tx, id, readForm(replyGiven, ctx.state.body))),
  })
}

const fields: FieldDefinition[] = [
  {name: 'reply', kind: 'textarea', label: 'answer.reply', help: 'answer.replyHelp', max: 8000, rows: 8},
]

async function showReply(ctx: Ctx, deps: Deps, given: Given): Promise<void> {
  const finding = await findingOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'follow-up', 'Finding', finding)) throw forbidden()
  const t = wordsFor(ctx)
  const latest = (await responsesOf(deps.db, finding.id)).findLast(isConfirmed)
  if (!latest) throw conflict('answer.problem.none')
  const files = await filesForMany(deps, answerFiles, [latest.id], t)
  const step = {key: 'reply', fields, usual: {reply: latest.reply ?? ''}}
  const model = {
    ...findingStepPage({...finding, version: latest.version}, step, given, t),
    hidden: [{name: 'answer', value: latest.id}],
    response: {...shownAnswer(latest, {finding, files}, t), reply: null},
  }
  show(ctx, deps, 'audit/finding/reply', model, given.status)
}
