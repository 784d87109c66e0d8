import {can, type Deps} from '#core'
import {conflict, forbidden} from '#lib'
import {filesForMany} from '#services/files'
import {
  type Ctx,
  changing,
  type FieldDefinition,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {findingStepPage} from '../finding.page.ts'
import {findingOf} from '../finding.routes.ts'
import {findingPath, findingsPath} from '../finding.ts'
import {responsesOf} from '../follow-up/follow-up.store.ts'
import {replyToAnswer} from './answer.actions.ts'
import {shownAnswer} from './answer.page.ts'
import {answerFiles, isConfirmed, replyInput} from './answer.ts'

const change = changing(findingOf, findingPath)

/** The auditors' reply to the answer of an agency. */
export function replyRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${findingsPath}/:id/reply`,
    show: (ctx, formState) => showReply(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'answer.said.replied', (tx, id) => replyToAnswer(tx, id, readForm(replyInput, ctx.state.body))),
  })
}

const fields: FieldDefinition[] = [
  {name: 'reply', kind: 'textarea', label: 'answer.reply', help: 'answer.replyHelp', max: 8000, rows: 8},
]

async function showReply(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const finding = await findingOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'follow-up', 'Finding', finding)) throw forbidden()
  const t = translatorFor(ctx)
  const latest = (await responsesOf(deps.db, finding.id)).findLast(isConfirmed)
  if (!latest) throw conflict('answer.problem.none')
  const files = await filesForMany(deps, answerFiles, [latest.id], t)
  const step = {key: 'reply', fields, usual: {reply: latest.reply ?? ''}}
  const model = {
    ...findingStepPage({...finding, version: latest.version}, step, formState, t),
    hidden: [{name: 'answer', value: latest.id}],
    response: {...shownAnswer(latest, {finding, files}, t), reply: null},
  }
  show(ctx, deps, 'audit/finding/reply', model, formState.status)
}
