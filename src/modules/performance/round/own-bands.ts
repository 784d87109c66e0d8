import type {Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {schemeOn} from './scheme.ts'

/** The bands that the office has set, as JSON by kind of staff. Those of an announced round count before them. */
export async function ownBands(db: Reader, today: Day): Promise<Record<string, string>> {
  const staffKind = 'พนักงานราชการ'
  const setting = await readSetting(db, 'appraisal.employeeBands', today)
  if (setting === '') return {}
  const limits = setting.split(',').map((score) => Math.round(Number(score) * 100))
  const bands = schemeOn(staffKind, today).bands.map(({grade}, at) => ({grade, from: limits[at] ?? 0}))
  return {[staffKind]: JSON.stringify(bands)}
}
