import type {Deps, Translate} from '#core'
import {type Ctx, field, type Routes} from '#web'
import {anyTicked} from '#web/fields'
import {agencies} from '../../agencies.ts'
import {hiddenYear, yearField} from './auditable.fields.ts'
import {auditablesOfYear} from './auditable.store.ts'
import {universeOf, universePath} from './auditable.ts'
import {addOfficeDuties} from './office-duties.actions.ts'
import {type DutyGroup, dutyGroupKeys, officeDuties} from './office-duties.ts'
import {assertYearOpen, yearForms} from './universe-forms.ts'

const dutiesField = field.custom({kind: 'checkboxes', label: 'audit.officeDuties.of', optional: true}, anyTicked())

/** The duties of one group, to be ticked. Those that are in the universe already are ticked and fixed. */
const widgetOf = ({agency, duties}: DutyGroup, t: Translate) => ({
  values: {name: agency.plainName},
  options: duties.map((duty) => ({
    value: duty.key,
    label: duty.name,
    ...(duty.there ? {help: t('audit.officeDuties.there'), fixed: true} : {}),
  })),
})

/**
 * Adds several duties of the Provincial Office in one step. Register before the routes of a single item, whose `:id`
 * would match this address too.
 */
export function officeDutyRoutes(router: Routes, deps: Deps): void {
  const agenciesOf = (ctx: Ctx) => agencies(deps.db, ctx.state.caller.ability)
  yearForms(router, deps)('officeDuties', {
    path: `${universePath}/duties`,
    requireOpen: (year) => assertYearOpen(deps, year),
    fields: {...yearField, ...Object.fromEntries(dutyGroupKeys.map((key) => [key, dutiesField]))},
    async widgets({unitId, fiscalYear}, t, ctx) {
      const groups = officeDuties(await agenciesOf(ctx), await auditablesOfYear(deps.db, unitId, fiscalYear))
      const widgets = new Map(groups.map((group) => [group.key, widgetOf(group, t)]))
      return Object.fromEntries(dutyGroupKeys.map((key) => [key, widgets.get(key) ?? null]))
    },
    async page({fiscalYear: year}, t, ctx) {
      const hasOffice = officeDuties(await agenciesOf(ctx), []).length > 0
      return {
        lead: t(hasOffice ? 'audit.officeDuties.lead' : 'audit.officeDuties.noOffice', {year}),
        hidden: hiddenYear(year),
      }
    },
    async run(tx, {unitId}, {year, ...groups}) {
      return {year, count: await addOfficeDuties(tx, unitId, year, new Set(Object.values<string[]>(groups).flat()))}
    },
    redirect: ({year}) => `${universeOf(year)}&kind=duty`,
    flash: ({count}) => ({key: 'audit.said.dutiesAdded', values: {count}}),
  })
}
