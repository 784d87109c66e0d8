import {can, type Deps} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {type Ctx, changing, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {lineById, officialsByIds, orders} from '../order.store.ts'
import {linePath, orderPath} from '../order.ts'
import {recordLineFacts} from './facts.actions.ts'
import {type LineRead, lineFactsPage} from './facts.page.ts'
import {askedOf, lineFactsForm} from './facts.ts'

const one = linePath(':line')

/** The results of rules link to a line of an order. This address leads on to the page of its order. */
export function factsRoutes(router: Routes, deps: Deps): void {
  router.get(one, async (ctx) => ctx.redirect(orderPath((await lineOf(ctx as Ctx, deps)).order.id)))
  formRoute(router, {
    path: `${one}/facts`,
    show: (ctx, formState) => showFacts(ctx, deps, formState),
    async submit(ctx) {
      const {asked, line, order} = await lineOf(ctx, deps)
      const input = readForm(lineFactsForm(asked, order), ctx.state.body)
      return change(ctx, deps, 'factsRecorded', (tx) => recordLineFacts(tx, line.id, input))
    },
  })
}

const change = changing(async (ctx, deps) => (await lineOf(ctx, deps)).order, orderPath, 'order.said.')

/** The line with this address, if rules judge it and this reader may see its order. */
async function lineOf(ctx: Ctx, deps: Deps): Promise<LineRead> {
  const {line: id = ''} = ctx.params
  const line = idPattern.test(id) ? await lineById(deps.db, id) : undefined
  const order = line && (await orders.one(deps.db, ctx.state.caller.ability, line.orderId))
  const asked = line && askedOf(line)
  if (!line || !order || !asked) throw notFound()
  return {asked, line, order, official: (await officialsByIds(deps.db, [line.officialId])).get(line.officialId)}
}

async function showFacts(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await lineOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'correct', 'OrderLine', read.order)) throw forbidden()
  show(ctx, deps, 'form', lineFactsPage(read, formState, translatorFor(ctx)), formState.status)
}
