import {z} from 'zod'
import type {Deps} from '#core'
import {idPattern, notFound} from '#lib'
import {type Ctx, field, formGroup, type Routes} from '#web'
import {engagementsPath} from '../engagement/engagement.ts'
import {addReference, removeReference} from './cross-reference.actions.ts'
import {endText, hrefOf} from './cross-reference.page.ts'
import {type ReferenceEnd, referenceEnds} from './cross-reference.store.ts'
import {crumbsTo} from './paper-index.page.ts'
import {paperFileOf, requireWrites} from './read-paper.ts'

const all = `${engagementsPath}/:id/references/:fromId`

/** The action refuses whatever is no end, an empty text too. */
const anyText = z.unknown().transform((sent) => String(sent ?? ''))

/** Cross references between papers, findings and evidence. */
export function crossReferenceRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'paper',
    flashOf: (name) => `paper.said.${name}`,
    async load(ctx) {
      const file = await paperFileOf(ctx, deps)
      return {...file, end: await endOf(ctx, deps, file.engagement.id)}
    },
    above: ({engagement, end}, t) => [
      ...crumbsTo(engagement, t),
      {label: endText(end, t), href: hrefOf(end, engagement.id)},
    ],
  })
  form('linked', {
    path: `${all}/new`,
    postTo: all,
    requireOpen: requireWrites,
    fields: {toId: field.custom({kind: 'select', label: 'paper.link.to'}, anyText)},
    async widgets({engagement, end}, t, ctx) {
      const ends = await referenceEnds(deps.db, ctx.state.caller.ability, engagement.id)
      const others = ends.filter(({id, replaced}) => id !== end.id && !replaced)
      return {toId: {options: others.map((each) => ({value: each.id, label: endText(each, t)}))}}
    },
    page: (_, t) => ({title: t('paper.link.add'), lead: t('paper.link.lead'), verb: t('paper.link.add')}),
    run: (tx, {engagement, end}, {toId}) => addReference(tx, engagement.id, end.id, toId),
  })
  form('unlinked', {
    postTo: `${all}/:toId/removal`,
    run: (tx, {engagement, end}, _, {param}) => removeReference(tx, engagement.id, end.id, param('toId')),
  })
}

/** The paper or finding named by the address. */
async function endOf(ctx: Ctx, deps: Deps, engagementId: string): Promise<ReferenceEnd> {
  const id = String(ctx.params.fromId)
  const found = idPattern.test(id) ? await referenceEnds(deps.db, ctx.state.caller.ability, engagementId, [id]) : []
  const [end] = found
  if (!end || end.kind === 'evidence') throw notFound()
  return end
}
