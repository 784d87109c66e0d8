// `/settings`: all settings as of today, in groups, and those that a search finds.

import {langs, type Translate, translator} from '#core'
import {type Day, searchText} from '#thai'
import {pageHead} from '#web'
import {standing, textOf} from './setting.page.ts'
import {type SettingKey, settingKeys} from './setting.ts'
import type {SettingTable} from './tables.ts'

/** In the order in which they are shown. The labels are the messages `setting.group.<group>`. */
const groups = ['office', 'security', 'people', 'audit', 'tort', 'complaints', 'centre', 'records'] as const
type Group = (typeof groups)[number]

type Area<Key> = Key extends `${infer First}.${string}` ? First : never

/** By the first word of a key, so that a setting of a new area does not compile without a group. */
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
  const messages = [textOf(key, 'label'), textOf(key, 'help'), `setting.group.${groupOf(key)}`]
  const texts = langs.flatMap((lang) => messages.map((message) => translator(lang)(message)))
  return [key, value, ...texts].map((text) => searchText(text)).join(' ')
}

export function settingsPage(rows: SettingTable[], q: string, today: Day, t: Translate) {
  const words = q.split(/\s+/).flatMap((word) => searchText(word) || [])
  const isSearch = words.length > 0
  const rowsByKey = Map.groupBy(rows, (row) => row.settingKey)
  const all = settingKeys.map((key) => standing(key, rowsByKey.get(key) ?? [], today, t))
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
