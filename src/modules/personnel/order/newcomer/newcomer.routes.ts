import {canSome, type Deps, type Translate} from '#core'
import {conflict, forbidden} from '#lib'
import {type Ctx, type FormViewContext, formGroup, parseQueryParams, type Routes, translatorFor} from '#web'
import {buildExistingFilesNotice} from '../../duplicate/namesake.ts'
import {readOfficialForm} from '../../official/change/index.ts'
import {hideUnusedConfirmationCheckbox, unusualValueConfirmationFields} from '../../official/unusual.ts'
import {listTypesOfLevel} from '../../position/level-options.ts'
import {positionPath} from '../../position/position.ts'
import {positionLevels} from '../../position/position-level.ts'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {findProvinceForDraftingOrders, resolveOrderAction} from '../order.store.ts'
import {addNewcomerPath, appointNewcomerPath, orderPath, ordersPath} from '../order.ts'
import {orderCrumbs, orderForms, requireDraftOrder} from '../order-forms.ts'
import {addNewcomer, draftAppointment} from './newcomer.actions.ts'
import {appointmentHeadingFields, newcomerFields, newcomerPersonFields} from './newcomer.fields.ts'
import {listPositionsForNewcomer} from './newcomer.store.ts'

/** The forms that draft a newcomer's appointment order, and that add a newcomer to an existing draft. */
export function newcomerRoutes(router: Routes, deps: Deps): void {
  async function widgets(t: Translate, {state}: Ctx, orderId?: string) {
    const units = await unitDirectory(deps.db)
    const posts = await listPositionsForNewcomer(deps.db, state.caller.ability, deps.clock.today(), orderId)
    const options = posts.map(({id, number, title, kind, unitId, vacantOn}) => ({
      value: id,
      label: [`${number} ${title}`, kind, units.get(unitId)?.label, vacantOn && t('newcomer.vacantOn', {day: vacantOn})]
        .filter(Boolean)
        .join(' · '),
    }))
    const levels = positionLevels.map((level) => {
      const fitting = posts.filter(({positionType}) => listTypesOfLevel(level).includes(positionType ?? ''))
      return {value: level, label: level, onlyIf: {field: 'positionId', is: ['', ...fitting.map(({id}) => id)]}}
    })
    return {positionId: {options}, toPositionLevel: {options: levels}}
  }
  const checkPerson = (_: unknown, __: unknown, {state}: Ctx) =>
    readOfficialForm(state.body, deps.clock.today(), true).problems.filter(({field}) => field in newcomerPersonFields)
  async function model(_: unknown, {page, state}: FormViewContext, ctx: Ctx) {
    const shown = await page()
    const t = translatorFor(ctx)
    const {values} = readOfficialForm(state.values ?? {}, deps.clock.today(), true)
    const known = await buildExistingFilesNotice(deps, ctx.state.caller.ability, values, t)
    const noVacancy = shown.form.fields.positionId?.options.every(({value}) => value === '') && {
      tone: 'info',
      title: t('newcomer.noVacancy'),
      text: null,
      items: [{text: t('newcomer.addPosition'), href: positionPath('new')}],
    }
    return {...shown, form: hideUnusedConfirmationCheckbox(shown.form, state), callout: known ?? (noVacancy || null)}
  }

  formGroup<{id: string; name: string}>(router, deps, {
    messages: 'official',
    keyOf: (name) => `newcomer.form.${name}`,
    async load({state: {caller}}) {
      const province =
        canSome(caller.ability, 'draft', 'Order') && (await findProvinceForDraftingOrders(deps.db, caller.ability))
      if (!province) throw forbidden()
      return province
    },
    above: (_, t) => orderCrumbs(t),
  })('draft', {
    path: appointNewcomerPath,
    postTo: `${ordersPath}/newcomer`,
    fields: {...newcomerFields, ...appointmentHeadingFields, ...unusualValueConfirmationFields},
    widgets: async (_, t, ctx) => ({...(await widgets(t, ctx)), cites: {help: 'newcomer.help.cites'}}),
    values: (_, ctx) => ({positionId: parseQueryParams(ctx).position}),
    model,
    check: checkPerson,
    run: (tx, province, input, {ctx}) => draftAppointment(tx, deps.keys, province, {input, body: ctx.state.body}),
    redirect: orderPath,
    created: true,
  })
  orderForms(router, deps)('newcomer', {
    path: addNewcomerPath(':id'),
    postTo: `${orderPath(':id')}/newcomers`,
    messages: 'official',
    wording: 'newcomer.form.add',
    async requireOpen(order) {
      if ((await resolveOrderAction(deps.db, requireDraftOrder(order))) !== 'instate')
        throw conflict('newcomer.problem.otherKind')
    },
    fields: {...newcomerFields, ...unusualValueConfirmationFields},
    widgets: ({id}, t, ctx) => widgets(t, ctx, id),
    model,
    check: checkPerson,
    run: (tx, {id}, input, {ctx}) => addNewcomer(tx, deps.keys, id, {input, body: ctx.state.body}),
    flash: 'order.said.lineAdded',
  })
}
