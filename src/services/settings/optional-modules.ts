// The modules that an office may do without.
import type {Module, Reader} from '#core'
import type {Day} from '#thai'
import {readSetting} from './setting.store.ts'
import {type OptionalModule, optionalModules} from './setting.ts'

/** What a module cannot work without. The centre hands complaints against officials over to `integrity`. */
export const moduleNeeds: Partial<Record<OptionalModule, OptionalModule>> = {
  quality: 'audit',
  damrongtham: 'integrity',
  development: 'duties',
  control: 'duties',
  privacy: 'duties',
}

/** The modules that are switched off on a day, with those that need them. */
export async function modulesOff(db: Reader, day: Day): Promise<Module['name'][]> {
  const off = await readSetting(db, 'modules.off', day)
  return optionalModules.filter((name) => off.includes(name) || off.includes(moduleNeeds[name] ?? ''))
}
