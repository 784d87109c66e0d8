import {can, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {uploadsOf} from '#services/files'
import {
  type Ctx,
  changing,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm, withCrossChecks} from '#web/fields'
import {findingOf} from '../finding.routes.ts'
import {findingPath, findingsPath} from '../finding.ts'
import type {FindingTable} from '../tables.ts'
import {recordReply, withdrawReply} from './others.actions.ts'
import {scanField} from './others.page.ts'
import {ofSameLetter, repliesTo} from './others.store.ts'
import {lastReply, reply, replyProblems, replyWithdrawal} from './others.ts'

const change = changing(findingOf, findingPath, 'others.said.')

export function replyRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${findingsPath}/:id/source-reply`,
    show: (ctx, formState) => showReply(ctx, deps, formState),
    submit: async (ctx) => {
      const row = await ofOthers(ctx, deps)
      const schema = withCrossChecks(reply, (read) => replyProblems(read, row, deps.clock.today()))
      return change(ctx, deps, 'replied', (tx, id) =>
        recordReply(tx, id, readForm(schema, ctx.state.body), uploadsOf(ctx.state.uploads)),
      )
    },
  })
  formRoute(router, {
    path: `${findingsPath}/:id/source-reply/withdrawal`,
    show: (ctx, formState) => showWithdrawal(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'withdrawn', (tx, id) => withdrawReply(tx, id, readForm(replyWithdrawal, ctx.state.body))),
  })
}

async function ofOthers(ctx: Ctx, deps: Deps): Promise<FindingTable> {
  const row = await findingOf(ctx, deps)
  if (row.engagementId !== null) throw notFound()
  if (!can(ctx.state.caller.ability, 'follow-up', 'Finding', row)) throw forbidden()
  return row
}

type Form = {title: string; lead: string; end: string; fields: FieldDefinition[]; values?: FormState['values']}

function showForm(
  ctx: Ctx,
  deps: Deps,
  row: FindingTable,
  {title, lead, end, fields, values}: Form,
  formState: FormState,
) {
  const t = translatorFor(ctx)
  const back = findingPath(row.id)
  const above = [
    {label: t('followUp.board.title'), href: findingsPath},
    {label: row.title, href: back},
  ]
  const place = {title, lead, verb: title, above, action: `${back}/${end}`, back, version: row.version}
  show(ctx, deps, 'form', formPage(place, fields, formState, t, formState.values ? {} : values), formState.status)
}

async function showReply(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await ofOthers(ctx, deps)
  const t = translatorFor(ctx)
  const same = await ofSameLetter(deps.db, row)
  const options = same.map(({id, title}) => ({value: id, label: title}))
  const also: FieldDefinition = {name: 'also', kind: 'checkboxes', label: 'others.reply.also', optional: true, options}
  const fields: FieldDefinition[] = [
    {name: 'letter', kind: 'text', label: 'finding.field.replyLetter', max: 120, width: 'medium'},
    {name: 'sentOn', kind: 'date', label: 'finding.field.replySentOn'},
    ...(same.length > 0 ? [also] : []),
    {name: 'words', kind: 'textarea', label: 'others.reply.words', optional: true, max: 4000, rows: 3},
    {name: 'nextDueOn', kind: 'date', label: 'others.reply.nextDueOn', help: 'others.reply.nextHelp', optional: true},
    {...scanField, label: 'others.reply.files'},
  ]
  const lead = t('others.reply.lead', {source: t(`followUp.source.${row.source}`), letter: row.sourceLetter ?? ''})
  const values = {also: same.filter(({replyDueOn}) => replyDueOn !== null).map(({id}) => id)}
  showForm(ctx, deps, row, {title: t('others.reply.title'), lead, end: 'source-reply', fields, values}, formState)
}

async function showWithdrawal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await ofOthers(ctx, deps)
  const t = translatorFor(ctx)
  const last = lastReply(await repliesTo(deps.db, [row.id]))
  if (!last) throw conflict('others.problem.noReply')
  const form: Form = {
    title: t('others.withdrawal.title'),
    lead: t('others.withdrawal.lead', {letter: last.letter, day: last.sentOn}),
    end: 'source-reply/withdrawal',
    fields: [{name: 'reason', kind: 'textarea', label: 'others.withdrawal.reason', max: 2000, rows: 3}],
  }
  showForm(ctx, deps, row, form, formState)
}
