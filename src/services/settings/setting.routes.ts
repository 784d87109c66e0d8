import {can, type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {changeSetting} from './setting.actions.ts'
import {settingLabel, settingPage, settingsPage} from './setting.page.ts'
import {settingRows} from './setting.store.ts'
import {changeOf, definitionOf, isSettingKey, type SettingKey} from './setting.ts'

/** `/settings` and `/settings/<key>`, for the administrator. */
export function settingRoutes(router: Routes, deps: Deps): void {
  router.get('/settings', (ctx) => listSettings(ctx as Ctx, deps))
  formRoute(router, {
    path: '/settings/:key',
    show: (ctx, formState) => showSetting(ctx, deps, formState),
    submit: (ctx) => submitSetting(ctx, deps),
  })
}

function mayRead(ctx: Ctx): void {
  if (!can(ctx.state.caller.ability, 'read', 'Setting', {})) throw forbidden()
}

async function listSettings(ctx: Ctx, deps: Deps): Promise<void> {
  mayRead(ctx)
  const model = settingsPage(await settingRows(deps.db), deps.clock.today(), translatorFor(ctx))
  show(ctx, deps, 'settings/setting/index', model)
}

function keyOf(ctx: Ctx): SettingKey {
  mayRead(ctx)
  const key = String(ctx.params.key)
  if (!isSettingKey(key)) throw notFound()
  return key
}

async function showSetting(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const key = keyOf(ctx)
  const rows = await settingRows(deps.db, key)
  const model = settingPage(key, rows, deps.clock.today(), formState, translatorFor(ctx))
  show(ctx, deps, 'settings/setting/show', model, formState.status)
}

async function submitSetting(ctx: Ctx, deps: Deps): Promise<Done> {
  const key = keyOf(ctx)
  const change = readForm(changeOf(definitionOf(key)), ctx.state.body)
  const location = `/settings/${key}`
  await transact(deps, callerOf(ctx), async (tx) => {
    await changeSetting(tx, key, change)
    return location
  })
  return {location, flash: {key: 'setting.changed', values: {label: settingLabel(key, translatorFor(ctx))}}}
}
