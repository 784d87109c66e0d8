import {can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {listRoutes} from '#services/lists'
import {cleanText} from '#thai'
import {type Ctx, formGroup, queryOf, type Routes, translatorFor} from '#web'
import {changeSetting} from './setting.actions.ts'
import {settingFields, valueField} from './setting.fields.ts'
import {settingLabel, settingPage, standing} from './setting.page.ts'
import {settingRows} from './setting.store.ts'
import {definitionOf, isSettingKey} from './setting.ts'
import {settingsPage} from './setting-list.page.ts'

const longestSearch = 200

/** `/settings` and `/settings/<key>`, for the administrator. */
export function settingRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: '/settings', view: 'settings/setting/index', page: (ctx) => loadSettings(ctx, deps)})
  formGroup(router, deps, {messages: 'setting'})('change', {
    path: '/settings/:key',
    async load(ctx) {
      mayRead(ctx)
      const key = String(ctx.params.key)
      if (!isSettingKey(key)) throw notFound()
      return {key, label: settingLabel(key, translatorFor(ctx)), rows: await settingRows(deps.db, key)}
    },
    fields: settingFields,
    adapt: ({key}) => ({value: valueField(key)}),
    values({key, rows}, ctx) {
      const {plain} = standing(key, rows, deps.clock.today(), translatorFor(ctx))
      return {value: ['roles', 'modules'].includes(definitionOf(key).kind) ? plain.split('\n') : plain}
    },
    version: ({rows}) => rows[0]?.version ?? 0,
    view: 'settings/setting/show',
    model: ({key, rows}, shown, ctx) => settingPage(key, rows, deps.clock.today(), shown, translatorFor(ctx)),
    run: (tx, {key}, change) => changeSetting(tx, key, change),
    redirect: (_, {key}) => `/settings/${key}`,
    flash: (_, {label}) => ({key: 'setting.changed', values: {label}}),
  })
}

function mayRead(ctx: Ctx): void {
  if (!can(ctx.state.caller.ability, 'read', 'Setting', {})) throw forbidden()
}

async function loadSettings(ctx: Ctx, deps: Deps) {
  mayRead(ctx)
  const q = cleanText(queryOf(ctx).q ?? '').slice(0, longestSearch)
  return settingsPage(await settingRows(deps.db), q, deps.clock.today(), translatorFor(ctx))
}
