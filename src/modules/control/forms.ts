// What the forms of this module share.
import {can, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {provinceFor} from '#modules/duties'
import {proposalFor} from '#services/approvals'
import {type Crumb, type Ctx, formGroup, type Routes} from '#web'
import {controlPath, routesTo} from './control.ts'

export const firstCrumb = (t: Translate): Crumb => ({label: t('control.nav'), href: controlPath})

/** @param crumbOf the record that a form belongs to; left out for the forms that begin one */
export const controlForms = <Base>(router: Routes, deps: Deps, crumbOf?: (record: Base, t: Translate) => Crumb) =>
  formGroup<Base>(router, deps, {
    messages: 'control',
    keyOf: (name) => `control.step.${name}`,
    above: (record, t) => [firstCrumb(t), ...(crumbOf ? [crumbOf(record, t)] : [])],
  })

export const editableProvince =
  ({db}: Deps, subject: 'ControlReport' | 'RiskPlan') =>
  async (ctx: Ctx): Promise<string> => {
    const unitId = await provinceFor(db, ctx.state.caller.ability)
    if (!unitId || !can(ctx.state.caller.ability, 'edit', subject, {unitId})) throw notFound()
    return unitId
  }

/** The part of a form that sends a record up for approval. The longer route is chosen at first. */
export const proposal = {
  ...proposalFor(routesTo('decision'), 'control.field', {rows: 3}),
  values: () => ({route: 'line'}),
}
