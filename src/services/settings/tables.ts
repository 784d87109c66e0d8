import type {Json} from '#lib'

declare module '#core' {
  interface Database {
    setting: SettingTable
    holidayChange: HolidayChangeTable
    holidayYear: SetBy & {id: string; year: number}
  }
}

/** Who made the change, when and why. */
type SetBy = {setBy: string | null; setByName: string; setAt: string; reason: string | null}

/**
 * One version of a setting. `value` is JSON and applies from `fromDay` to `toDay` inclusive. Rows are never updated; a
 * change adds a new version.
 */
export type SettingTable = SetBy & {
  id: string
  settingKey: string
  value: Json<string | number | string[]>
  fromDay: string
  toDay: string | null
  version: number
}

export type HolidayChangeKind = 'added' | 'removed' | 'restored'

/**
 * An office's change to one date in the built-in holiday table. If a date has several changes, the one with the highest
 * version applies.
 */
export type HolidayChangeTable = SetBy & {
  id: string
  day: string
  verb: HolidayChangeKind
  name: string | null
  version: number
}
