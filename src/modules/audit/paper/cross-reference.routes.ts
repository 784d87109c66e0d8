import {type Deps, type Tx, transact} from '#core'
import {idPattern, notFound} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {engagementsPath} from '../engagement/engagement.ts'
import {addReference, removeReference} from './cross-reference.actions.ts'
import {endText, hrefOf, referencesPath} from './cross-reference.page.ts'
import {type ReferenceEnd, referenceEnds} from './cross-reference.store.ts'
import {crumbsTo} from './paper-index.page.ts'
import {paperFileOf, writtenFileOf} from './read-paper.ts'

const all = `${engagementsPath}/:id/references/:fromId`

/** Cross references between papers, findings and evidence. */
export function crossReferenceRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${all}/new`,
    action: all,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'paper.said.linked', (tx, id, fromId) =>
        addReference(tx, id, fromId, String(ctx.state.body.toId ?? '')),
      ),
  })
  actionRoute(router, `${all}/:toId/removal`, (ctx) =>
    change(ctx, deps, 'paper.said.unlinked', (tx, id, fromId) =>
      removeReference(tx, id, fromId, String(ctx.params.toId)),
    ),
  )
}

/** The paper or finding named by the address. */
async function endOf(ctx: Ctx, deps: Deps, engagementId: string): Promise<ReferenceEnd> {
  const id = String(ctx.params.fromId)
  const found = idPattern.test(id) ? await referenceEnds(deps.db, ctx.state.caller.ability, engagementId, [id]) : []
  const [end] = found
  if (!end || end.kind === 'evidence') throw notFound()
  return end
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await writtenFileOf(ctx, deps, formState)
  const end = await endOf(ctx, deps, engagement.id)
  const ends = await referenceEnds(deps.db, ctx.state.caller.ability, engagement.id)
  const t = translatorFor(ctx)
  const back = hrefOf(end, engagement.id)
  const options = ends
    .filter(({id, replaced}) => id !== end.id && !replaced)
    .map((each) => ({value: each.id, label: endText(each, t)}))
  const page = formPage(
    {
      title: t('paper.link.add'),
      above: [...crumbsTo(engagement, t), {label: endText(end, t), href: back}],
      lead: t('paper.link.lead'),
      verb: t('paper.link.add'),
      action: referencesPath(engagement.id, end.id),
      back,
    },
    [{name: 'toId', kind: 'select', label: 'paper.link.to', options}],
    formState,
    t,
  )
  show(ctx, deps, 'form', page, formState.status)
}

async function change(
  ctx: Ctx,
  deps: Deps,
  flashKey: string,
  act: (tx: Tx, engagementId: string, fromId: string) => Promise<void>,
): Promise<Done> {
  const {engagement} = await paperFileOf(ctx, deps)
  const end = await endOf(ctx, deps, engagement.id)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx, engagement.id, end.id)
    return hrefOf(end, engagement.id)
  })
  return {location, flash: {key: flashKey}}
}
