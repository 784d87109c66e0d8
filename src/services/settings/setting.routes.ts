import {can, type Deps, langs, type Translate, translator} from '#core'
import {forbidden, notFound} from '#lib'
import {buildNormalisedSearchText, cleanText, type Day} from '#thai'
import {type Ctx, formGroup, pageHead, parseQueryParams, type Routes, show, translatorFor} from '#web'
import {changeSetting} from './setting.actions.ts'
import {settingFields, settingValueField} from './setting.fields.ts'
import {listSettingProblems} from './setting.invariants.ts'
import {buildSettingSummary, settingLabel, settingMessageKey, settingPage} from './setting.page.ts'
import {listSettingVersions} from './setting.store.ts'
import {getSettingDefinition, isSettingKey, type SettingKey, settingKeys} from './setting.ts'
import type {SettingTable} from './tables.ts'

const maxSearchLength = 200

/** `/settings` and `/settings/<key>`, for the administrator. */
export function settingRoutes(router: Routes, deps: Deps): void {
  router.get('/settings', async (ctx) => show(ctx, deps, 'settings/setting/index', await loadSettings(ctx, deps)))
  formGroup(router, deps, {messages: 'setting'})('change', {
    path: '/settings/:key',
    async load(ctx) {
      assertCanReadSettings(ctx)
      const key = String(ctx.params.key)
      if (!isSettingKey(key)) throw notFound()
      return {key, label: settingLabel(key, translatorFor(ctx)), rows: await listSettingVersions(deps.db, key)}
    },
    fields: settingFields,
    adapt: ({key}) => ({value: settingValueField(key)}),
    values({key, rows}, ctx) {
      const {plain} = buildSettingSummary(key, rows, deps.clock.today(), translatorFor(ctx))
      return {value: ['roles', 'modules'].includes(getSettingDefinition(key).kind) ? plain.split('\n') : plain}
    },
    version: ({rows}) => rows[0]?.version ?? 0,
    view: 'settings/setting/show',
    model: ({key, rows}, shown, ctx) => settingPage(key, rows, deps.clock.today(), shown, translatorFor(ctx)),
    check: async ({value, from, to}, {key}) =>
      listSettingProblems(deps.clock.today(), key, {value, from, to}, await listSettingVersions(deps.db)),
    run: (tx, {key}, change) => changeSetting(tx, key, change),
    redirect: (_, {key}) => `/settings/${key}`,
    flash: (_, {label}) => ({key: 'setting.changed', values: {label}}),
  })
}

function assertCanReadSettings(ctx: Ctx): void {
  if (!can(ctx.state.caller.ability, 'read', 'Setting', {})) throw forbidden()
}

async function loadSettings(ctx: Ctx, deps: Deps) {
  assertCanReadSettings(ctx)
  const q = cleanText(parseQueryParams(ctx).q ?? '').slice(0, maxSearchLength)
  return settingsPage(await listSettingVersions(deps.db), q, deps.clock.today(), translatorFor(ctx))
}

/** The groups of the settings page, in display order. The labels are the messages `setting.group.<group>`. */
const groups = ['office', 'security', 'people', 'audit', 'tort', 'complaints', 'centre', 'records'] as const
type Group = (typeof groups)[number]

type Area<Key> = Key extends `${infer First}.${string}` ? First : never

/**
 * Maps the first segment of a setting key to its group. The type makes a new key prefix without a group a compile
 * error.
 */
const groupOfArea: Record<Area<SettingKey>, Group> = {
  office: 'office',
  modules: 'office',
  files: 'office',
  exports: 'office',
  backup: 'office',
  sessions: 'security',
  signOn: 'security',
  factor: 'security',
  traffic: 'security',
  imports: 'people',
  appraisal: 'people',
  probation: 'people',
  development: 'people',
  audit: 'audit',
  quality: 'audit',
  control: 'audit',
  report: 'complaints',
  integrity: 'complaints',
  ethics: 'complaints',
  centre: 'centre',
  records: 'records',
}

const groupOf = (key: SettingKey): Group =>
  key.startsWith('audit.tort.') ? 'tort' : groupOfArea[key.split('.')[0] as Area<SettingKey>]

/** A setting is found by its key, its value, and its name, help and group in either language. */
function searchedText({key, value}: {key: SettingKey; value: string}): string {
  const messages = [settingMessageKey(key, 'label'), settingMessageKey(key, 'help'), `setting.group.${groupOf(key)}`]
  const texts = langs.flatMap((lang) => messages.map((message) => translator(lang)(message)))
  return [key, value, ...texts].map((text) => buildNormalisedSearchText(text)).join(' ')
}

function settingsPage(rows: SettingTable[], q: string, today: Day, t: Translate) {
  const words = q.split(/\s+/).flatMap((word) => buildNormalisedSearchText(word) || [])
  const isSearch = words.length > 0
  const rowsByKey = Map.groupBy(rows, (row) => row.settingKey)
  const all = settingKeys.map((key) => buildSettingSummary(key, rowsByKey.get(key) ?? [], today, t))
  const items = all.filter((item) => {
    const text = isSearch ? searchedText(item) : ''
    return words.every((word) => text.includes(word))
  })
  const byGroup = Map.groupBy(items, ({key}) => groupOf(key))
  return {
    ...pageHead(t('setting.title')),
    lead: isSearch ? t('setting.found', {count: items.length, q}) : t('setting.lead'),
    search: {action: '/settings', q, label: t('setting.search'), placeholder: t('setting.search'), keep: []},
    items,
    groups: groups.flatMap((group) => {
      const own = byGroup.get(group)
      if (!own) return []
      const changed = own.filter(({shipped}) => !shipped).length
      return {group, label: t(`setting.group.${group}`), count: own.length, changed, isOpen: isSearch, items: own}
    }),
    empty: {why: t('setting.none'), todo: null, action: {label: t('setting.showAll'), href: '/settings'}},
    next: null,
    total: items.length,
  }
}
