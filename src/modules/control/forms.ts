// What the forms of this module share.
import {can, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {findDutyProvinceId} from '#modules/duties'
import {buildSubmitForApprovalForm} from '#services/approvals'
import {type Crumb, type Ctx, formGroup, type Routes} from '#web'
import {controlPath, governorApprovalRoutes} from './control.ts'

export const controlHomeCrumb = (t: Translate): Crumb => ({label: t('control.nav'), href: controlPath})

/**
 * Creates a form group for the internal control module.
 * @param crumbOf builds the breadcrumb of the form's record, and is omitted for forms that create a record
 */
export const createControlFormGroup = <Base>(
  router: Routes,
  deps: Deps,
  crumbOf?: (record: Base, t: Translate) => Crumb,
) =>
  formGroup<Base>(router, deps, {
    messages: 'control',
    keyOf: (name) => `control.step.${name}`,
    above: (record, t) => [controlHomeCrumb(t), ...(crumbOf ? [crumbOf(record, t)] : [])],
  })

export const createEditableProvinceIdLoader =
  ({db}: Deps, subject: 'ControlReport' | 'RiskPlan') =>
  async (ctx: Ctx): Promise<string> => {
    const unitId = await findDutyProvinceId(db, ctx.state.caller.ability)
    if (!unitId || !can(ctx.state.caller.ability, 'edit', subject, {unitId})) throw notFound()
    return unitId
  }

/** The form options for submitting a record for approval. The route through the chain of command is preselected. */
export const controlApprovalRequestForm = {
  ...buildSubmitForApprovalForm(governorApprovalRoutes('decision'), 'control.field', {rows: 3}),
  values: () => ({route: 'line'}),
}
