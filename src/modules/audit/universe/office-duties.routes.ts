import {type Deps, type Translate, transact} from '#core'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callerOf,
  type Done,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {agencies} from '../agencies.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {assertYearOpen} from './auditable.routes.ts'
import {auditablesOfYear} from './auditable.store.ts'
import {pathWith, readUniverseFilter, universePath, yearForm} from './auditable.ts'
import {addOfficeDuties} from './office-duties.actions.ts'
import {type DutyGroup, officeDuties} from './office-duties.ts'

const dutiesPath = `${universePath}/duties`

/**
 * Adds several duties of the Provincial Office in one step. Register before the routes of a single item, whose `:id`
 * would match this address too.
 */
export function officeDutyRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: dutiesPath,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => submit(ctx, deps),
  })
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const asks = {...(ctx.query as Record<string, string>), ...ctx.state.body} as Record<string, string>
  const {year} = readUniverseFilter(asks, fiscalYearOf(deps.clock.today()))
  const unit = await ownAuditUnit(db, ability, 'draft', 'Auditable')
  await assertYearOpen(deps, {unitId: unit.id, fiscalYear: year}, formState)
  const groups = officeDuties(await agencies(db, ability), await auditablesOfYear(db, unit.id, year))
  const back = `${universePath}?year=${year}`
  const place = {
    title: t('audit.officeDuties.title'),
    lead: t(groups.length > 0 ? 'audit.officeDuties.lead' : 'audit.officeDuties.noOffice', {year}),
    verb: t('audit.officeDuties.submit'),
    above: [{label: t('audit.universe.title'), href: back}],
    action: dutiesPath,
    back,
    hidden: [{name: 'year', value: String(year)}],
  }
  const fields = groups.map((group) => fieldOf(group, t))
  show(ctx, deps, 'form', formPage(place, fields, formState, t), formState.status)
}

/** The duties of one group, to be ticked. Those that are in the universe already are ticked and fixed. */
const fieldOf = ({key, agency, duties}: DutyGroup, t: Translate): FieldDefinition => ({
  name: key,
  kind: 'checkboxes',
  label: 'audit.officeDuties.of',
  values: {name: agency.plainName},
  optional: true,
  options: duties.map((duty) => ({
    value: duty.key,
    label: duty.name,
    ...(duty.there ? {help: t('audit.officeDuties.there'), fixed: true} : {}),
  })),
})

async function submit(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'Auditable')
  const {body} = ctx.state
  let count = 0
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const {year} = readForm(yearForm, body)
    count = await addOfficeDuties(tx, unit.id, year, new Set(Object.values(body).flat()))
    return pathWith(universePath, [
      ['year', String(year)],
      ['kind', 'duty'],
    ])
  })
  return {location, flash: {key: 'audit.said.dutiesAdded', values: {count}}}
}
