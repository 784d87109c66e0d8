// The office's settings, each valid from a day on, and its calendar of holidays.
import {canSome, hasRole, type Module, translator} from '#core'
import {audienceWithPermission, defineTaskSource} from '#services/tasks'
import {formatDay, isDay} from '#thai'
import {holidayTasks} from './holiday.tasks.ts'
import {settingConsistency} from './setting.invariants.ts'
import {settingLabel} from './setting.page.ts'
import {isSettingKey, officeSetupPath} from './setting.ts'

declare module '#core' {
  interface Permissions {
    Setting: 'read' | 'change'
    Holiday: 'read' | 'change'
  }
}

export {holidayCalendar} from './holiday.store.ts'
export {listDisabledModules, moduleDependencies} from './optional-modules.ts'
export {
  createStartDateFinder,
  findUnrecordedPeriod,
  type RecordKeepingStartSource,
  type UnrecordedPeriod,
} from './records-begin.ts'
export {changeSetting, changeSettings, rewriteLetterhead} from './setting.actions.ts'
export {listSettingProblems} from './setting.invariants.ts'
export {buildRejectedChangeCallout} from './setting.page.ts'
export {
  isBuiltInTextVerified,
  isSettingStored,
  listEarliestDates,
  listSettingVersions,
  parseSettingValue,
  readSetting,
  readSettings,
  requireLetterNumberPrefix,
  selectSettingValue,
} from './setting.store.ts'
export {
  newHolidayYearPath,
  officeSetupPath,
  optionalModules,
  type SettingKey,
  settingFieldLabels,
  settingKeys,
  validateSettingPeriod,
} from './setting.ts'

export const settings: Module = {
  name: 'settings',
  pages: {under: ['settings'], read: async () => (await import('./routes.ts')).routes},
  lists: async () => [(await import('./holiday.list.ts')).holidayList],
  abilities({actor, allow}) {
    allow('read', 'Holiday')
    if (hasRole(actor, 'administrator', 'hr-head')) allow('change', 'Holiday')
    if (hasRole(actor, 'administrator') || actor.kind === 'console') allow(['read', 'change'], 'Setting')
  },
  invariants: [settingConsistency],
  tasks: [defineTaskSource(audienceWithPermission('change', 'Holiday'), holidayTasks)],
  nav: [
    {
      label: 'setting.holiday.title',
      href: '/settings/holidays',
      group: 'office',
      order: 3,
      isForOffice: true,
      shows: () => true,
    },
    {
      label: 'setting.title',
      href: '/settings',
      group: 'office',
      order: 7,
      under: [officeSetupPath],
      shows: (ability) => canSome(ability, 'read', 'Setting'),
    },
  ],
  records: {
    Setting: {
      label: 'setting.title',
      readable: (db, ability) =>
        canSome(ability, 'read', 'Setting') ? db.selectFrom('setting').select('settingKey as id').distinct() : null,
      href: (key) => `/settings/${key}`,
      names: async (_, keys, lang) =>
        new Map(keys.map((key) => [key, isSettingKey(key) ? settingLabel(key, translator(lang)) : key])),
    },
    Holiday: {
      label: 'setting.holiday.recordKind',
      readable: (db) => db.selectFrom('event').select('subjectId as id').where('subject', '=', 'Holiday').distinct(),
      href: (day) => (isDay(day) ? `/settings/holidays/${day}` : `/settings/holidays?year=${day}`),
      names: async (_, days, lang) =>
        new Map(days.map((day) => [day, isDay(day) ? formatDay(day, lang, 'short') : day])),
    },
  },
}
