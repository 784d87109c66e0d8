// The settings that an office may change. Only what the program really uses belongs here.
import type {Role} from '#core'
import type {Day} from '#thai'
import {damrongthamCentreSettings} from './centre-settings.ts'

export const officeSetupPath = '/start'

/** Returns the path of the form for entering a year's holidays. `year` is a Buddhist Era year, such as 2570. */
export const newHolidayYearPath = (year: number): string => `/settings/holidays/years/new?year=${year}`

/** The modules that an office may switch off. Their names are the messages `setting.module.<name>`. */
export const optionalModules = [
  'audit',
  'quality',
  'committee',
  'performance',
  'integrity',
  'damrongtham',
  'duties',
  'development',
  'control',
  'privacy',
] as const
export type OptionalModule = (typeof optionalModules)[number]

type NumberSetting = {kind: 'number'; default: number; min: number; max: number}
type TextSetting = {kind: 'text'; default: string; max: number; isMailAddress?: boolean}
/** Lines of text in order, of at most `max` characters each. */
type ListSetting = {kind: 'list'; default: string[]; max: number}
/**
 * A setting stored as a formatted string. `switch` is `on` or `off`, `time` is `HH:MM`, `day` is a date or empty, and
 * `bands` is comma-separated descending scores or empty.
 */
type FormattedStringSetting = {kind: 'switch' | 'time' | 'day' | 'bands'; default: string}
type RolesSetting = {kind: 'roles'; default: Role[]}
type ModulesSetting = {kind: 'modules'; default: OptionalModule[]}
export type SettingDefinition =
  RolesSetting | ModulesSetting | NumberSetting | TextSetting | ListSetting | FormattedStringSetting

/** All settings by key. Their texts are the messages `setting.known.<key>`: label, help, and a unit for numbers. */
export const knownSettings = {
  'office.name': {kind: 'text', default: 'สำนักงานจังหวัด', max: 120},
  'office.address': {kind: 'text', default: '', max: 200},
  'office.phone': {kind: 'text', default: '', max: 60},
  'office.email': {kind: 'text', default: '', max: 200, isMailAddress: true},
  // Microsoft Word limits font names to 31 characters.
  'office.typeface': {kind: 'text', default: 'TH SarabunPSK', max: 31},
  'office.thaiDigits': {kind: 'switch', default: 'off'},
  'office.paperCode': {kind: 'switch', default: 'on'},
  'office.closesAt': {kind: 'time', default: '16:30'},
  'modules.off': {kind: 'modules', default: []},
  'report.open': {kind: 'switch', default: 'off'},
  ...damrongthamCentreSettings,
  // These targets come from presentation slides on individual development plans and were not checked against the law
  // (DV-02).
  'development.daysPerPerson': {kind: 'number', default: 10, min: 1, max: 60},
  'development.budgetPercent': {kind: 'number', default: 3, min: 1, max: 20},
  // No law prescribes the next two values.
  'development.hoursPerDay': {kind: 'number', default: 6, min: 1, max: 12},
  'development.gapBelow': {kind: 'number', default: 3, min: 1, max: 5},
  // Before this date, compliance rules do not treat missing records as a breach. The per-module dates below override
  // it.
  'records.office': {kind: 'day', default: ''},
  // The dates from which each module's records are complete. Empty means from the first record.
  'records.personnel': {kind: 'day', default: ''},
  'records.audit': {kind: 'day', default: ''},
  'records.committee': {kind: 'day', default: ''},
  'records.complaints': {kind: 'day', default: ''},
  'records.gifts': {kind: 'day', default: ''},
  'records.centre': {kind: 'day', default: ''},
  'records.development': {kind: 'day', default: ''},
  'records.ethics': {kind: 'day', default: ''},
  'records.privacy': {kind: 'day', default: ''},
  'files.megabytes': {kind: 'number', default: 25, min: 1, max: 60},
  'imports.keptDays': {kind: 'number', default: 30, min: 1, max: 365},
  'imports.movedRows': {kind: 'number', default: 50, min: 0, max: 100_000},
  // This default comes from practice and was not checked against the law (PS-10).
  'probation.firstMonths': {kind: 'number', default: 3, min: 1, max: 12},
  // The score bands for rating employees. There is no default, because no official source was checked. If the setting
  // is empty, the bands of the appraisal round apply.
  'appraisal.employeeBands': {kind: 'bands', default: ''},
  // Whether the office has compared Mukda's wording with its official source. Until then, the signer sees a warning.
  'appraisal.sourceChecked': {kind: 'switch', default: 'off'},
  'control.formsChecked': {kind: 'switch', default: 'off'},
  'exports.keptDays': {kind: 'number', default: 7, min: 1, max: 30},
  // The minimum is the retention period that the law requires (LG-01).
  'traffic.keptDays': {kind: 'number', default: 90, min: 90, max: 730},
  'backup.kept': {kind: 'number', default: 7, min: 1, max: 365},
  'backup.keptMonths': {kind: 'number', default: 12, min: 0, max: 120},
  'sessions.idleHours': {kind: 'number', default: 2, min: 1, max: 8},
  'sessions.absoluteHours': {kind: 'number', default: 12, min: 1, max: 24},
  'signOn.passwords': {kind: 'switch', default: 'on'},
  'factor.roles': {kind: 'roles', default: []},
  'audit.secondLookDays': {kind: 'number', default: 3, min: 1, max: 60},
  // The number of days that an agency has to respond to an amended finding. No law prescribes this period.
  'audit.answerAnewDays': {kind: 'number', default: 15, min: 1, max: 90},
  'audit.qualityLevelsChecked': {kind: 'switch', default: 'off'},
  // The procurement threshold for ledger tests, in baht. It is office-defined and was not checked against the law.
  'audit.procurementLimit': {kind: 'number', default: 500_000, min: 1, max: 1_000_000_000},
  // The severity levels, most serious first. A finding of the first level is reported to the governor immediately.
  'audit.severities': {kind: 'list', default: ['ร้ายแรง', 'สูง', 'ปานกลาง', 'ต่ำ'], max: 60},
  // The categories by which findings are counted. The default is only a suggestion, and comes from no regulation.
  'audit.findingCategories': {
    kind: 'list',
    default: [
      'การเงินและบัญชี',
      'การบริหารงบประมาณ',
      'การจัดซื้อจัดจ้างและพัสดุ',
      'การดำเนินโครงการ',
      'ระบบการควบคุมภายใน',
      'ระบบสารสนเทศ',
    ],
    max: 120,
  },
  // The overall ratings of an audit report, best first.
  'audit.ratings': {kind: 'list', default: ['ดี', 'พอใช้', 'ควรปรับปรุง', 'ต้องปรับปรุงโดยเร็ว'], max: 60},
  // The default recipients of each type of audit document, as chosen by the office.
  'audit.distribution.notice': {kind: 'list', default: ['หน่วยรับตรวจ'], max: 240},
  'audit.distribution.draft-report': {kind: 'list', default: ['หน่วยรับตรวจ'], max: 240},
  'audit.distribution.report': {
    kind: 'list',
    default: [
      'หน่วยรับตรวจ',
      'กลุ่มตรวจสอบภายใน สำนักงานปลัดกระทรวงมหาดไทย',
      'กรมบัญชีกลาง',
      'สำนักงานการตรวจเงินแผ่นดิน',
      'สำนักงานคลังจังหวัด',
    ],
    max: 240,
  },
  'audit.distribution.follow-up-report': {kind: 'list', default: ['หน่วยรับตรวจ'], max: 240},
  // The time limits for tort liability cases. None was checked against the law, so pages show them as office-defined.
  'audit.tort.reportDays': {kind: 'number', default: 7, min: 1, max: 730},
  'audit.tort.committeeDays': {kind: 'number', default: 15, min: 1, max: 730},
  'audit.tort.inquiryDays': {kind: 'number', default: 60, min: 1, max: 730},
  'audit.tort.rulingDays': {kind: 'number', default: 15, min: 1, max: 730},
  'audit.tort.sendingDays': {kind: 'number', default: 7, min: 1, max: 730},
  'audit.tort.opinionDays': {kind: 'number', default: 180, min: 1, max: 730},
  'audit.tort.orderDays': {kind: 'number', default: 15, min: 1, max: 730},
  'audit.tort.paymentDays': {kind: 'number', default: 30, min: 1, max: 730},
  'audit.tort.rulingYears': {kind: 'number', default: 2, min: 1, max: 30},
  'audit.tort.opinionYears': {kind: 'number', default: 1, min: 1, max: 30},
  'audit.tort.occurredYears': {kind: 'number', default: 10, min: 1, max: 30},
  // The number of years for which a past tie to the office affects an assessor's independence. No period was found in
  // the law, so the default is one five-year assessment cycle.
  'quality.independenceYears': {kind: 'number', default: 5, min: 1, max: 20},
  // Counts below this number are hidden in statistics. No law prescribes the threshold.
  'integrity.smallestShown': {kind: 'number', default: 5, min: 3, max: 20},
  'integrity.tieMonths': {kind: 'number', default: 12, min: 1, max: 120},
  // The sections of the law that define offences. There is no default, because Mukda's authors did not check that law;
  // each office enters its own list.
  'integrity.offenceSections': {kind: 'list', default: [] as string[], max: 120},
  // This default was not checked against the notices of the National Anti-Corruption Commission (ป.ป.ช.) that list the
  // positions.
  'integrity.declaringPosts': {kind: 'list', default: ['บริหาร', 'อำนวยการ'], max: 120},
  // This default follows common practice rather than a legal requirement (rule EC-03).
  'ethics.ownReport': {kind: 'switch', default: 'on'},
} satisfies Record<string, SettingDefinition>

export type SettingKey = keyof typeof knownSettings
type Kind<K extends SettingKey> = (typeof knownSettings)[K]['kind']
export type SettingValue<K extends SettingKey> =
  Kind<K> extends 'number' ? number : Kind<K> extends 'list' | 'roles' | 'modules' ? string[] : string

export const settingKeys = Object.keys(knownSettings) as SettingKey[]

export const isSettingKey = (key: string): key is SettingKey => Object.hasOwn(knownSettings, key)

export const getSettingDefinition = (key: SettingKey): SettingDefinition => knownSettings[key]

/** The message keys of a field that changes this setting. */
export const settingFieldLabels = (key: SettingKey) => ({
  label: `setting.known.${key}.label`,
  help: `setting.known.${key}.help`,
})

export const onOffSettingValues = ['on', 'off'] as const

/**
 * Validates the period in which a setting's new value applies. It cannot start in the past, or end before it starts.
 * Returns the error, or null if the period is valid.
 */
export function validateSettingPeriod(
  from: Day,
  to: Day | null,
  today: Day,
): {field: 'from' | 'to'; key: string} | null {
  if (from < today) return {field: 'from', key: 'setting.problem.past'}
  if (to !== null && to < from) return {field: 'to', key: 'setting.problem.endsBeforeBegin'}
  return null
}
