import type {Deps} from '#core'
import {receiving, sendExample, tableUpload} from '#services/imports'
import {formGroup, type Routes} from '#web'
import {deskPath} from '../matter/matter.ts'
import {requireEditableProvince} from '../outside/outside.ts'
import {mostRows} from '../outside/outside-form.ts'
import {thai} from '../telling/telling.ts'
import {openingIntake} from './opening.actions.ts'
import {openingPath} from './opening.ts'

export function openingRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'openMatters',
    keyOf: () => 'openMatters',
    above: (_, t) => [{label: t('desk.title'), href: deskPath}],
  })('import', {
    path: openingPath,
    load: ({state}) => requireEditableProvince(state.caller.ability),
    fields: {file: tableUpload('openMatters.file', mostRows)},
    lead: () => ({secret: thai('matter.petitionerKind.secret')}),
    view: 'table-upload',
    ...receiving(deps, 'open-matters'),
  })
  router.get(`${openingPath}/example.xlsx`, async (ctx) => {
    const {form} = await openingIntake(deps, ctx.state.caller)
    await sendExample(ctx, 'openMatters.file', form.columns)
  })
}
