import {can, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {directoryFor} from '#modules/personnel'
import {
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
import {readForm} from '#web/fields'
import {visibleAgreement} from '../agreement/agreement.store.ts'
import {agreementsPath} from '../agreement/agreement.ts'
import {coveragePath} from '../dashboard/reading.ts'
import {formatWeight} from '../decimal.ts'
import {visibleIndicator} from '../indicator/indicator.store.ts'
import {agreementsIn} from './coverage.store.ts'
import {handOn} from './hand-on.actions.ts'
import {carriersPath, handOnForm, isBelow} from './hand-on.ts'

export function handOnRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: carriersPath(':id'),
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => submit(ctx, deps),
  })
}

/** The indicator in the address, and the drafts at lower levels that the reader may change. */
async function readIndicator(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const {id = ''} = ctx.params
  const indicator = idPattern.test(id) ? await visibleIndicator(deps.db, ability, id) : undefined
  const above = indicator && (await visibleAgreement(deps.db, ability, indicator.agreementId))
  if (!indicator || !above) throw notFound()
  const below = (await agreementsIn(deps.db, ability, above.fiscalYear)).filter(
    (each) => each.state === 'draft' && isBelow(each.level, above.level) && can(ability, 'draft', 'Agreement', each),
  )
  if (below.length === 0 && !can(ability, 'draft', 'Agreement', above)) throw forbidden()
  return {indicator, above, below}
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {indicator, above, below} = await readIndicator(ctx, deps)
  const t = translatorFor(ctx)
  const directory = await directoryFor(deps.db, ctx.state.caller.ability)
  const back = `${coveragePath}?year=${above.fiscalYear}`
  const options = below.map(({id, unitId, officialId, makerName}) => ({
    value: id,
    label: officialId === null ? (directory.get(unitId)?.label ?? makerName) : makerName,
  }))
  const page = formPage(
    {
      title: t('cascade.handOn.title'),
      lead: t(below.length > 0 ? 'cascade.handOn.lead' : 'cascade.handOn.none', {
        name: indicator.name,
        year: above.fiscalYear,
      }),
      verb: t('cascade.handOn.submit'),
      above: [{label: t('cascade.title'), href: back}],
      action: carriersPath(indicator.id),
      back: below.length > 0 ? back : `${agreementsPath}?year=${above.fiscalYear}`,
    },
    [
      {name: 'agreements', kind: 'checkboxes', label: 'cascade.handOn.agreements', options},
      {name: 'weight', kind: 'text', label: 'cascade.handOn.weight', help: 'cascade.handOn.weightHelp', width: 'short'},
    ],
    formState,
    t,
    {weight: formatWeight(indicator.weight)},
  )
  show(ctx, deps, 'form', page, formState.status)
}

async function submit(ctx: Ctx, deps: Deps): Promise<Done> {
  const {indicator, above, below} = await readIndicator(ctx, deps)
  const input = readForm(handOnForm(below.map(({id}) => id)), ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await handOn(tx, indicator.id, input)
    return `${coveragePath}?year=${above.fiscalYear}`
  })
  return {location, flash: {key: 'cascade.said.handedOn', values: {count: input.agreements.length}}}
}
